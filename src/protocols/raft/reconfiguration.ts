import { isLaterEpoch } from '../../room/founding.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { isSameConfiguration } from './configuration.ts';
import { type RaftContext, SHORT_SILENCE_MS } from './context.ts';
import { RECONFIGURE_AT_LENGTH, MAX_LOG_LENGTH, type RaftMember } from './member.ts';
import { type Configuration, memberName, nodeIdIn } from './messages.ts';
import { majorityOf } from './roles.ts';

/** A new leader waits this long for the first answers, before it decides who is there. */
const PROBE_MS: Milliseconds = 100;

/** A member that is silent for this long is left out, even if the majority isn't at risk. */
const LONG_SILENCE_MS: Milliseconds = 5_000;

/** A configuration of three or more only grows once it's this old, because nodes keep joining as a class gathers. */
const GROW_AFTER_MS: Milliseconds = 2_000;

/**
 * Changes Raft's members, at the leader. A configuration is a fixed set of members with a log of its own. The leader
 * ends it with a stop sign: a log entry that names the next configuration. This class decides when, and with whom.
 * `context.member` is this node's running Raft, and `timeoutFactor` stretches all timeouts.
 *
 *     not leading ── elected ──► probing ──── the members are the nodes that answer ──► serving
 *                                    │                                                    │
 *                                    └──── something must change ────► stopping ◄─────────┘
 *
 * In `stopping`, the stop sign is in the log. Once that's committed, the node enters the next configuration, and is not
 * leading. A node that's named to lead the next one doesn't probe, because its members have only just been chosen.
 *
 * Invariant: commands are only taken while serving. So none follows a stop sign of this leader, and none is confirmed
 * on a single disk while other nodes are there.
 */
export class Reconfiguration {
  /** Since when this node has led without a gap, even across configurations. */
  leadingSince: Milliseconds = 0;
  /** Whether this node led when the last configuration stopped. */
  wasPreviousLeader = false;
  readonly #context: RaftContext;
  #state: 'not leading' | 'probing' | 'serving' | 'stopping' = 'not leading';

  constructor(context: RaftContext) {
    this.#context = context;
  }

  get takesCommands(): boolean {
    return this.#state === 'serving' && this.#context.member!.isLeaderWithQuorum;
  }

  stopLeading(): void {
    this.#state = 'not leading';
  }

  /** @param wasNamed whether the configuration named this node as its first leader */
  startLeading(wasNamed: boolean): void {
    const { host } = this.#context;
    const member = this.#context.member!;
    const configuration = this.#context.configuration!;
    const nobodyLedInBetween = this.wasPreviousLeader && member.term === configuration.term + 1;
    if (!nobodyLedInBetween) this.leadingSince = host.monotonic();
    const isAloneAmongOthers = configuration.members.length === 1 && host.neighbours().length > 0;
    if (wasNamed && member.logLength === 0 && !isAloneAmongOthers) {
      this.#state = 'serving';
      return;
    }
    this.#state = 'probing';
    for (const id of host.neighbours()) this.#context.askWhoLeads(id);
    this.#endProbingSoon(member);
  }

  #endProbingSoon(member: RaftMember): void {
    const { host, timeoutFactor } = this.#context;
    host.after(PROBE_MS * timeoutFactor, () => {
      if (member !== this.#context.member || member.role !== 'leader') return;
      // No majority has answered lately, but the members may only be slow.
      if (!member.isLeaderWithQuorum) return this.#endProbingSoon(member);
      const waitedMs = (host.monotonic() - this.leadingSince) / timeoutFactor;
      const maxSilenceMs = waitedMs + PROBE_MS;
      // With two members, losing either one would cost the majority. So the leader waits a little for a third.
      const minMembers = Math.min(3, 1 + host.neighbours().length);
      const shouldWaitForMore = waitedMs < SHORT_SILENCE_MS && this.chooseMembers(maxSilenceMs).length < minMembers;
      if (shouldWaitForMore) return this.#endProbingSoon(member);
      if (this.proposeStopSignIfNeeded(maxSilenceMs)) return;
      this.#state = 'serving';
      // An empty entry of this term commits those of earlier terms.
      member.propose(null);
    });
  }

  /**
   * Proposes a stop sign if the members or the leader should change, if the class has grown or shrunk so that timeouts
   * need another factor (`slowdown`), or if the log is long.
   *
   * @param maxSilenceMs only given while probing: nodes that have been silent for longer are left out
   * @param successor a node that has asked to lead. The stop sign names the next leader as `by`
   * @returns whether the configuration is stopping
   */
  proposeStopSignIfNeeded(maxSilenceMs?: Milliseconds, successor?: Configuration['by']): boolean {
    const context = this.#context;
    const { host } = context;
    const member = context.member!;
    const { members, slowdown } = context.configuration!;
    const nextMembers = this.chooseMembers(maxSilenceMs, successor?.id);
    const isYoung = host.monotonic() - context.configurationEnteredAt < GROW_AFTER_MS * context.timeoutFactor;

    const losesMember = members.some((name) => !nextMembers.includes(name));
    const mayGrow = maxSilenceMs !== undefined || members.length < 3 || !isYoung;
    const grows = mayGrow && (nextMembers.length > members.length || slowdown !== context.slowdownForClassSize());
    const needsNewLineage = !isYoung && context.members.some((id) => this.#isInRivalSuccessor(id));
    if (
      !losesMember &&
      !grows &&
      !needsNewLineage &&
      successor === undefined &&
      member.logLength < RECONFIGURE_AT_LENGTH
    )
      return false;

    this.#state = 'stopping';
    const by = successor ?? { id: host.self, incarnation: host.incarnation };
    // Only a Byzantine node or a faulty Raft fills the log so that no stop sign fits. Then this node creates the next
    // configuration by itself, from its own copy of the store.
    if (member.logLength >= MAX_LOG_LENGTH) context.foundConfiguration();
    else
      member.propose({ next: nextMembers, by, slowdown: context.slowdownForClassSize(), newLineage: needsNewLineage });
    return true;
  }

  /**
   * A Byzantine node or a faulty Raft can give one configuration two successors. Both have the same `lineage`, which
   * names a chain of configurations. A node in the other successor takes this leader's configuration for an older one,
   * and ignores it. It will only follow to a new lineage.
   */
  #isInRivalSuccessor(id: NodeId): boolean {
    const current = this.#context.configuration!;
    const peerConfiguration = this.#context.rpc.statusOf(id)?.configuration;
    if (peerConfiguration?.lineage !== current.lineage || isSameConfiguration(peerConfiguration, current)) return false;
    return peerConfiguration.epoch === current.epoch || isLaterEpoch(peerConfiguration.epoch, current.epoch);
  }

  /**
   * Chooses the next configuration's members, as member names (`id.diskIncarnation`). From three on, their number is
   * odd, so that a class that's split in two has a majority on one side.
   *
   * @param maxSilenceMs nodes that have been silent for longer are left out
   * @param successor the node that is to lead next, which is chosen first
   */
  chooseMembers(maxSilenceMs?: Milliseconds, successor?: NodeId): string[] {
    const { rpc, configuration } = this.#context;
    const members = configuration?.members ?? [];
    const responsive = this.#responsiveNodes(maxSilenceMs ?? this.#allowedSilenceMs());
    // A phone whose page is hidden may be suspended soon, so it's only chosen if fewer than three nodes are awake.
    const awake = responsive.filter((id) => !rpc.statusOf(id)!.mayStop);
    const chosen = (awake.length >= 3 ? awake : responsive).map((id) =>
      memberName(id, rpc.statusOf(id)!.diskIncarnation),
    );
    // Two members need each other. If the silent third one stays, either of them can go on once it's back.
    if (members.length === 3 && chosen.length === 2 && chosen.every((name) => members.includes(name))) return members;
    chosen.push(...this.#membersWorthWaitingFor().filter((name) => !responsive.includes(nodeIdIn(name))));

    const rank = (name: string) => {
      if (nodeIdIn(name) === successor) return 0;
      return members.includes(name) ? 1 : 2;
    };
    const ranked = chosen.sort((a, b) => rank(a) - rank(b)).slice(0, this.#context.maxMembers());
    return ranked.length > 2 && ranked.length % 2 === 0 ? ranked.slice(0, -1) : ranked;
  }

  /** A silent member is left out sooner if one or two more losses would cost the majority. */
  #allowedSilenceMs(): Milliseconds {
    const { members } = this.#context;
    const answering = members.filter((id) => this.#wasHeardWithin(SHORT_SILENCE_MS, id));
    return answering.length - majorityOf(members.length) <= 1 ? SHORT_SILENCE_MS : LONG_SILENCE_MS;
  }

  #responsiveNodes(maxSilenceMs: Milliseconds): NodeId[] {
    const context = this.#context;
    // In a large class, only a few nodes, the founders, may be in the first configuration.
    const founders = context.configuration === null ? context.founders() : null;
    const eligible = founders ?? [context.host.self, ...context.host.neighbours()];
    return eligible.filter((id) =>
      this.#wasHeardWithin(context.isDead(id) ? Math.min(maxSilenceMs, SHORT_SILENCE_MS) : maxSilenceMs, id),
    );
  }

  #wasHeardWithin(ms: Milliseconds, id: NodeId): boolean {
    // `graceMs` is extra time for a busy machine.
    const { rpc, timeoutFactor, graceMs } = this.#context;
    return rpc.silentMs(id) < ms * timeoutFactor + graceMs;
  }

  /**
   * The present members that stay although they haven't answered yet. In a large class (`slowdown` above 1), each new
   * member needs a dozen new links, so a new leader gives the old members more time.
   */
  #membersWorthWaitingFor(): readonly string[] {
    const context = this.#context;
    const { configuration, member, host, timeoutFactor, rpc } = context;
    if (!member?.isLeaderWithQuorum || configuration!.slowdown === 1) return [];
    return configuration!.members.filter((name) => {
      const id = nodeIdIn(name);
      const silentMs = Math.min(rpc.silentMs(id), host.monotonic() - this.leadingSince);
      return !context.isDead(id) && !rpc.statusOf(id)?.mayStop && silentMs < LONG_SILENCE_MS * timeoutFactor;
    });
  }
}

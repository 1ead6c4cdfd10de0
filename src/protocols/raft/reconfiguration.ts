import { isLaterEpoch } from '../../room/versioned-choice.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { isSame } from './configuration.ts';
import { type RaftContext, SHORT_SILENCE_MS } from './context.ts';
import { LONG_LOG, MAX_LOG_LENGTH, type RaftMember } from './member.ts';
import { type Configuration, memberOf, nodeOf } from './messages.ts';
import { majorityOf } from './roles.ts';

/** A new leader waits this long for the first answers, before it decides who is there. */
const PROBE_MS: Milliseconds = 100;

/** A member that is silent for this long is left out, even if the majority isn't at risk. */
const LONG_SILENCE_MS: Milliseconds = 5_000;

/** A configuration of three or more only grows once it's this old. While a class gathers, somebody joins all the time. */
const GROW_AFTER_MS: Milliseconds = 2_000;

/**
 * The leader's part: it decides when the next configuration begins, and who is in it (CONFIG-1 to CONFIG-4).
 *
 *     not leading ── elected ──► probing ──── the members are those who are here ──► serving
 *                                    │                                                  │
 *                                    └──── something must change ────► stopping ◄───────┘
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
  ledPredecessor = false;
  private readonly context: RaftContext;
  private state: 'not leading' | 'probing' | 'serving' | 'stopping' = 'not leading';

  constructor(context: RaftContext) {
    this.context = context;
  }

  get takesCommands(): boolean {
    return this.state === 'serving' && this.context.member!.isLeader;
  }

  stopLeading(): void {
    this.state = 'not leading';
  }

  /** @param wasNamed whether the configuration named this node as its first leader */
  startLeading(wasNamed: boolean): void {
    const { host } = this.context;
    const member = this.context.member!;
    const configuration = this.context.configuration!;
    const nobodyLedInBetween = this.ledPredecessor && member.term === configuration.term + 1;
    if (!nobodyLedInBetween) this.leadingSince = host.monotonic();
    const isAloneAmongOthers = configuration.members.length === 1 && host.neighbours().length > 0;
    if (wasNamed && member.length === 0 && !isAloneAmongOthers) {
      this.state = 'serving';
      return;
    }
    this.state = 'probing';
    for (const id of host.neighbours()) this.context.askWho(id);
    this.endProbingSoon(member);
  }

  private endProbingSoon(member: RaftMember): void {
    const { host, slowness } = this.context;
    host.after(PROBE_MS * slowness, () => {
      if (member !== this.context.member || member.role !== 'leader') return;
      // No majority has answered lately, but the members may only be slow.
      if (!member.isLeader) return this.endProbingSoon(member);
      const waitedMs = (host.monotonic() - this.leadingSince) / slowness;
      const maxSilenceMs = waitedMs + PROBE_MS;
      // With two members, losing either one would cost the majority. So the leader waits a little for a third.
      const wanted = Math.min(3, 1 + host.neighbours().length);
      const isTooFew = waitedMs < SHORT_SILENCE_MS && this.chooseMembers(maxSilenceMs).length < wanted;
      if (isTooFew) return this.endProbingSoon(member);
      if (this.stopIfNeeded(maxSilenceMs)) return;
      this.state = 'serving';
      // An entry of this term commits those of earlier terms.
      member.propose(null);
    });
  }

  /**
   * Proposes a stop sign if the members, the slowdown or the leader should change, or if the log is long.
   *
   * @param maxSilenceMs while probing, how long a node may have been silent and still count as being here
   * @param successor a node that has asked to lead
   * @returns whether the configuration is stopping
   */
  stopIfNeeded(maxSilenceMs?: Milliseconds, successor?: Configuration['by']): boolean {
    const { context } = this;
    const { host } = context;
    const member = context.member!;
    const { members, slowdown } = context.configuration!;
    const next = this.chooseMembers(maxSilenceMs, successor?.id);
    const isYoung = host.monotonic() - context.enteredAt < GROW_AFTER_MS * context.slowness;

    const losesMember = members.some((each) => !next.includes(each));
    const mayGrow = maxSilenceMs !== undefined || members.length < 3 || !isYoung;
    const grows = mayGrow && (next.length > members.length || slowdown !== context.slowdown());
    const needsNewLineage = !isYoung && context.members.some((id) => this.isInRivalSuccessor(id));
    if (!losesMember && !grows && !needsNewLineage && successor === undefined && member.length < LONG_LOG) return false;

    this.state = 'stopping';
    const by = successor ?? { id: host.self, incarnation: host.incarnation };
    // Only a liar or a wrong Raft leaves a log without room for a stop sign.
    if (member.length >= MAX_LOG_LENGTH) context.found();
    else member.propose({ next, by, slowdown: context.slowdown(), newLineage: needsNewLineage });
    return true;
  }

  /**
   * A liar or a wrong Raft can give one configuration two successors. A node in the other one takes this leader's
   * configuration for an older one, and ignores it. It will only follow to a new lineage.
   */
  private isInRivalSuccessor(id: NodeId): boolean {
    const own = this.context.configuration!;
    const theirs = this.context.questions.statusOf(id)?.configuration;
    if (theirs?.lineage !== own.lineage || isSame(theirs, own)) return false;
    return theirs.epoch === own.epoch || isLaterEpoch(theirs.epoch, own.epoch);
  }

  /**
   * Chooses the next configuration's members. Their number is odd, so that a class that's split in two has a majority
   * on one side.
   *
   * @param maxSilenceMs nodes that have been silent for longer are left out
   * @param successor the node that is to lead next, which is chosen first
   */
  chooseMembers(maxSilenceMs?: Milliseconds, successor?: NodeId): string[] {
    const { questions, configuration } = this.context;
    const members = configuration?.members ?? [];
    const here = this.nodesThatAreHere(maxSilenceMs ?? this.patienceMs());
    const awake = here.filter((id) => !questions.statusOf(id)!.mayStop);
    const chosen = (awake.length >= 3 ? awake : here).map((id) =>
      memberOf(id, questions.statusOf(id)!.diskIncarnation),
    );
    // Two members need each other. If the silent third one stays, either of them can go on once it's back.
    if (members.length === 3 && chosen.length === 2 && chosen.every((each) => members.includes(each))) return members;
    chosen.push(...this.membersWorthWaitingFor().filter((each) => !here.includes(nodeOf(each))));

    const rank = (each: string) => {
      if (nodeOf(each) === successor) return 0;
      return members.includes(each) ? 1 : 2;
    };
    const best = chosen.sort((a, b) => rank(a) - rank(b)).slice(0, this.context.maxMembers());
    return best.length > 2 && best.length % 2 === 0 ? best.slice(0, -1) : best;
  }

  /** If losing one or two more members would cost the majority, a silent one is left out sooner. */
  private patienceMs(): Milliseconds {
    const { members } = this.context;
    const answering = members.filter((id) => this.wasHeardWithin(SHORT_SILENCE_MS, id));
    return answering.length - majorityOf(members.length) <= 1 ? SHORT_SILENCE_MS : LONG_SILENCE_MS;
  }

  private nodesThatAreHere(patienceMs: Milliseconds): NodeId[] {
    const { context } = this;
    const founders = context.configuration === null ? context.founders() : null;
    const candidates = founders ?? [context.host.self, ...context.host.neighbours()];
    return candidates.filter((id) =>
      this.wasHeardWithin(context.isDead(id) ? Math.min(patienceMs, SHORT_SILENCE_MS) : patienceMs, id),
    );
  }

  private wasHeardWithin(ms: Milliseconds, id: NodeId): boolean {
    const { questions, slowness, graceMs } = this.context;
    return questions.silentMs(id) < ms * slowness + graceMs;
  }

  /** In a large class, each new member needs a dozen new links. So a new leader gives the old members more time. */
  private membersWorthWaitingFor(): readonly string[] {
    const { context } = this;
    const { configuration, member, host, slowness, questions } = context;
    if (!member?.isLeader || configuration!.slowdown === 1) return [];
    return configuration!.members.filter((each) => {
      const id = nodeOf(each);
      const silentMs = Math.min(questions.silentMs(id), host.monotonic() - this.leadingSince);
      return !context.isDead(id) && !questions.statusOf(id)?.mayStop && silentMs < LONG_SILENCE_MS * slowness;
    });
  }
}

import { isLaterEpoch, isNewer } from '../../room/founding.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { configurationHash, isSameConfiguration } from './configuration.ts';
import { type RaftContext, STATUS_TTL_MS } from './context.ts';
import { type Configuration, type ConfigurationId, nodeIdIn } from './messages.ts';
import { majorityOf } from './roles.ts';
import type { Takeover } from './takeover.ts';

/** Without a leader for this long, a node follows anybody who has a newer configuration. */
export const FOLLOW_ANYBODY_AFTER_MS: Milliseconds = 10_000;

/** A configuration contains the whole store, so two nodes exchange one this often at most. */
const EXCHANGE_EVERY_MS: Milliseconds = 200;

/**
 * The leader usually announces a new configuration soon. If it doesn't, a node asks its neighbours after this long, and
 * backs off exponentially.
 */
const FIRST_VERIFY_MS: Milliseconds = 300;
const MAX_VERIFY_MS: Milliseconds = 2_400;

/**
 * Decides whether to follow other nodes into another Raft configuration (a fixed set of members, with a log). Anybody
 * can claim that there's a newer one, so the claim alone isn't enough. A lineage is a chain of configurations that each
 * began the next through its log, and `epoch` counts them. A configuration's `by` is the node that is to lead it first,
 * and its `slowdown` stretches its timeouts in a large class.
 *
 *     settled ── a claim that it can't believe yet ──► verifying ── it asks its neighbours ──► settled
 *
 * Invariant: as long as a node has a leader, it only moves within its lineage if that leader or a majority of the
 * members has moved. It only moves to another lineage for the same reasons, or if more of its neighbours are there.
 */
export class CatchUp {
  readonly #context: RaftContext;
  readonly #takeover: Takeover;
  #state: 'settled' | 'verifying' = 'settled';
  #verifyAfterMs = FIRST_VERIFY_MS;
  /** When this node last compared configurations with each other node. */
  readonly #exchangedAt = new Map<NodeId, Milliseconds>();

  constructor(context: RaftContext, takeover: Takeover) {
    this.#context = context;
    this.#takeover = takeover;
  }

  resetBackoff(): void {
    this.#verifyAfterMs = FIRST_VERIFY_MS;
  }

  /** A message has shown that its sender is in another configuration. The node that is behind gets the newer one. */
  compareWith(from: NodeId, peerConfiguration: ConfigurationId | null): void {
    const { configuration, host, rpc, replyTimeoutMs } = this.#context;
    const now = host.monotonic();
    const sinceExchangeMs = now - (this.#exchangedAt.get(from) ?? -Infinity);
    if (peerConfiguration === null || sinceExchangeMs < EXCHANGE_EVERY_MS * (configuration?.slowdown ?? 1)) return;
    this.#exchangedAt.set(from, now);
    if (this.#mayFollow(from, peerConfiguration))
      rpc.ask(
        from,
        { what: 'configuration' },
        ({ configuration }) => configuration && this.consider(from, configuration),
        replyTimeoutMs,
      );
    else if (configuration !== null && isNewer(configuration, peerConfiguration))
      rpc.announceConfiguration(from, configuration);
    else this.#verifyNewConfiguration();
  }

  /** Another node has sent a whole configuration. This node adopts it if it may, and otherwise asks its neighbours. */
  consider(from: NodeId, next: Configuration): void {
    // All neighbours send the same configuration, and hashing it takes a while. So the cheap check comes first.
    if (isSameConfiguration(next, this.#context.configuration) || next.hash !== configurationHash(next)) return;
    if (this.#mayFollow(from, next)) this.#context.adopt(next);
    else this.#verifyNewConfiguration();
  }

  /**
   * The members whose move to a new configuration convinces this node, if most of them have moved. A non-voting node of
   * a large class has links to only a few members, so it goes by those.
   */
  get trustedMembers(): readonly NodeId[] {
    const { configuration, member, host } = this.#context;
    const members = configuration?.members.map(nodeIdIn) ?? [];
    const linked = members.filter((id) => host.neighbours().includes(id));
    const isNonVoting = member === null;
    return isNonVoting && linked.length >= 2 ? linked : members;
  }

  #verifyNewConfiguration(): void {
    if (this.#state === 'verifying') return;
    this.#state = 'verifying';
    const context = this.#context;
    const { configuration } = context;
    context.host.after(this.#verifyAfterMs * context.timeoutFactor, () => {
      this.#state = 'settled';
      if (configuration !== context.configuration) return;
      this.#verifyAfterMs = Math.min(MAX_VERIFY_MS, 2 * this.#verifyAfterMs);
      context.askAllWhoLeads();
    });
  }

  #mayFollow(from: NodeId, next: ConfigurationId): boolean {
    const context = this.#context;
    const takeover = this.#takeover;
    const current = context.configuration;
    if (current === null) return true;
    const isLater = isNewer(next, current);
    if (isLater) {
      // A node without a leader needs no proof if somebody has asked for a takeover by that configuration's
      // first leader, if nobody has led since the teacher removed a node, or if it has waited very long.
      const isRequestedLeader = next.by.id === takeover.lastReElect?.by.id && context.leader === null;
      if (isRequestedLeader || takeover.isLeaderlessAfterRemoval || context.leaderlessMs >= FOLLOW_ANYBODY_AFTER_MS)
        return true;
      if (from === context.state().leader || this.#hasMajorityMovedTo(next.lineage, current)) return true;
    }
    if (next.lineage === current.lineage) return false;
    const { self, neighbours } = context.host;
    const lineages = [self, ...neighbours()].map((id) => this.#reportedConfiguration(id)?.lineage ?? current.lineage);
    const countThere = lineages.filter((lineage) => lineage === next.lineage).length;
    const countHere = lineages.filter((lineage) => lineage === current.lineage).length;
    return countThere > countHere || (countThere === countHere && isLater);
  }

  #hasMajorityMovedTo(lineage: string, current: ConfigurationId): boolean {
    const { trustedMembers } = this;
    const moved = trustedMembers.filter((id) => {
      const peerConfiguration = this.#reportedConfiguration(id);
      return peerConfiguration?.lineage === lineage && isLaterEpoch(peerConfiguration.epoch, current.epoch);
    });
    return moved.length >= majorityOf(trustedMembers.length);
  }

  /** Null if that node has no configuration, or hasn't been heard from lately. */
  #reportedConfiguration(id: NodeId): ConfigurationId | null {
    const { rpc, timeoutFactor } = this.#context;
    return rpc.silentMs(id) < STATUS_TTL_MS * timeoutFactor ? rpc.statusOf(id)!.configuration : null;
  }
}

import { isLaterEpoch, isNewer } from '../../room/versioned-choice.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { hashOf, isSame } from './configuration.ts';
import { type RaftContext, FRESH_MS } from './context.ts';
import { type Configuration, type ConfigurationId, nodeOf } from './messages.ts';
import { majorityOf } from './roles.ts';
import type { Takeover } from './takeover.ts';

/** Without a leader for this long, a node follows anybody who has a newer configuration. */
export const LEADERLESS_MS: Milliseconds = 10_000;

/** A configuration contains the whole store, so two nodes exchange one this often at most. */
const EXCHANGE_EVERY_MS: Milliseconds = 200;

/** The leader usually announces a new configuration soon. If it doesn't, a node asks around, backing off exponentially. */
const FIRST_VERIFY_MS: Milliseconds = 300;
const MAX_VERIFY_MS: Milliseconds = 2_400;

/**
 * Decides whether to follow others into another configuration (CONFIG-5). Anybody can claim that there's a newer one.
 *
 *     settled ── a claim that it can't believe yet ──► verifying ── it asks around ──► settled
 *
 * Invariant: as long as a node has a leader, it only moves within its lineage if that leader or a majority of the
 * members has moved. It only moves to another lineage for the same reasons, or if more of its neighbours are there.
 */
export class CatchUp {
  private readonly context: RaftContext;
  private readonly takeover: Takeover;
  private state: 'settled' | 'verifying' = 'settled';
  private verifyAfterMs = FIRST_VERIFY_MS;
  private readonly exchangedAt = new Map<NodeId, Milliseconds>();

  constructor(context: RaftContext, takeover: Takeover) {
    this.context = context;
    this.takeover = takeover;
  }

  resetBackoff(): void {
    this.verifyAfterMs = FIRST_VERIFY_MS;
  }

  /** A message has shown that its sender is in another configuration. The one who is behind gets the other's. */
  compareWith(from: NodeId, theirs: ConfigurationId | null): void {
    const { configuration, host, questions, answerWithinMs } = this.context;
    const now = host.monotonic();
    const sinceExchangeMs = now - (this.exchangedAt.get(from) ?? -Infinity);
    if (theirs === null || sinceExchangeMs < EXCHANGE_EVERY_MS * (configuration?.slowdown ?? 1)) return;
    this.exchangedAt.set(from, now);
    if (this.mayFollow(from, theirs))
      questions.ask(
        from,
        { what: 'configuration' },
        ({ configuration }) => configuration && this.consider(from, configuration),
        answerWithinMs,
      );
    else if (configuration !== null && isNewer(configuration, theirs)) questions.announce(from, configuration);
    else this.verifyNewConfiguration();
  }

  /** A node has sent a whole configuration. */
  consider(from: NodeId, next: Configuration): void {
    // All neighbours send the same one, and hashing it takes a while. So the cheap check comes first.
    if (isSame(next, this.context.configuration) || next.hash !== hashOf(next)) return;
    if (this.mayFollow(from, next)) this.context.adopt(next);
    else this.verifyNewConfiguration();
  }

  /**
   * The members that this node follows into a new configuration. In a large class, a learner only has links to a few
   * members.
   */
  get witnesses(): readonly NodeId[] {
    const { configuration, member, host } = this.context;
    const members = configuration?.members.map(nodeOf) ?? [];
    const linked = members.filter((id) => host.neighbours().includes(id));
    return member === null && linked.length >= 2 ? linked : members;
  }

  private verifyNewConfiguration(): void {
    if (this.state === 'verifying') return;
    this.state = 'verifying';
    const { context } = this;
    const { configuration } = context;
    context.host.after(this.verifyAfterMs * context.slowness, () => {
      this.state = 'settled';
      if (configuration !== context.configuration) return;
      this.verifyAfterMs = Math.min(MAX_VERIFY_MS, 2 * this.verifyAfterMs);
      context.askAround();
    });
  }

  private mayFollow(from: NodeId, next: ConfigurationId): boolean {
    const { context, takeover } = this;
    const own = context.configuration;
    if (own === null) return true;
    const isLater = isNewer(next, own);
    if (isLater) {
      const wasOrdered = next.by.id === takeover.order?.by.id && context.leader === null;
      if (wasOrdered || takeover.expectsRepair || context.leaderlessMs >= LEADERLESS_MS) return true;
      if (from === context.state().leader || this.haveWitnessesMovedTo(next.lineage, own)) return true;
    }
    if (next.lineage === own.lineage) return false;
    const { self, neighbours } = context.host;
    const lineages = [self, ...neighbours()].map((id) => this.configurationOf(id)?.lineage ?? own.lineage);
    const there = lineages.filter((lineage) => lineage === next.lineage).length;
    const here = lineages.filter((lineage) => lineage === own.lineage).length;
    return there > here || (there === here && isLater);
  }

  private haveWitnessesMovedTo(lineage: string, own: ConfigurationId): boolean {
    const { witnesses } = this;
    const moved = witnesses.filter((id) => {
      const theirs = this.configurationOf(id);
      return theirs?.lineage === lineage && isLaterEpoch(theirs.epoch, own.epoch);
    });
    return moved.length >= majorityOf(witnesses.length);
  }

  /** Null if that node has none, or hasn't said so lately. */
  private configurationOf(id: NodeId): ConfigurationId | null {
    const { questions, slowness } = this.context;
    return questions.silentMs(id) < FRESH_MS * slowness ? questions.statusOf(id)!.configuration : null;
  }
}

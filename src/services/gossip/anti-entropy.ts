import type { Cancel, Host } from '../../runtime/host.ts';
import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import {
  inParts,
  MAX_RUNS,
  type GossipMessage,
  type Kind,
  type Past,
  type Source,
  type SourceRun,
} from './messages.ts';
import { Rounds } from './rounds.ts';
import { runsOf, textOf, toldOf, type Broadcast, type BroadcastStore } from './store.ts';

/**
 * Anti-entropy: from time to time a node compares its broadcasts with those of one neighbour, and each asks the other
 * for what it lacks. So it repairs whatever the trees missed. ENTROPY-1 to ENTROPY-8 are in README.md.
 *
 *     a                                    b
 *     | ------- summary: a hash ---------> |  silence, if b has the same. Otherwise
 *     | <------ digest: what b has ------- |
 *     | ------- digest: what a has ------> |  if a has something that b lacks
 *     | ------- want: some runs ---------> |  if b has something that a lacks; b likewise
 *     | <------ repair ------------------- |  a asks again while there is more
 */

/** While there are new broadcasts: what a link lost is found within a few of these. */
export const PERIOD_MS: Milliseconds = 1_000;

/** While nothing is new, the period doubles up to this. */
export const SLOWEST_PERIOD_MS: Milliseconds = 4_000;

/** Others lack what was repaired here: comparing again soon passes it on. */
const SOON_MS: Milliseconds = 150;

/** A broadcast that seems to be missing may be on its way over an eager link. */
const SETTLE_MS: Milliseconds = 100;

/** A broken link may lose this many comparisons in a row. */
const TRIES = 8;

/** Then others are asked for the same. */
const ANSWER_MS: Milliseconds = 3_000;

export class AntiEntropy {
  private readonly host: Host<GossipMessage>;
  private readonly store: BroadcastStore;
  private readonly onGivenUp: (lost: Source & { readonly count: number }) => void;
  private period: Milliseconds = PERIOD_MS;
  private isStirred = false;
  private readonly rounds: Rounds;
  /** The broadcasts that this node lacks, by the neighbour that has them. */
  private readonly offers = new Map<NodeId, readonly SourceRun[]>();
  private cancelPulling: Cancel | null = null;
  /** One question at a time. */
  private readonly asked = new Map<NodeId, { readonly runs: readonly SourceRun[]; readonly until: Milliseconds }>();
  /** By neighbour, the last two states that differed, and how often they have been compared. */
  private readonly differences = new Map<NodeId, { readonly states: string; readonly times: number }>();

  /** @param onGivenUp nobody who was asked has these any more */
  constructor(host: Host<GossipMessage>, store: BroadcastStore, onGivenUp: AntiEntropy['onGivenUp']) {
    this.host = host;
    this.store = store;
    this.onGivenUp = onGivenUp;
    this.rounds = new Rounds(host, () => this.compare());
  }

  get isRunning(): boolean {
    return this.rounds.isRunning;
  }

  start(): void {
    this.period = PERIOD_MS;
    this.rounds.start(this.period);
  }

  stop(): void {
    this.rounds.stop();
    this.cancelPulling?.();
    this.cancelPulling = null;
    this.offers.clear();
  }

  stir(): void {
    this.isStirred = true;
    this.rounds.quicken(PERIOD_MS);
  }

  /** At once: behind a link that opens there may be a whole part of the room. One end begins. */
  neighbourUp(id: NodeId): void {
    this.stir();
    if (this.isRunning && this.host.self < id) this.compareWith(id);
  }

  neighbourDown(id: NodeId): void {
    this.differences.delete(id);
    this.offers.delete(id);
    this.asked.delete(id);
  }

  /** It has missed what was broadcast in the meantime. */
  resumed(): void {
    this.rounds.quicken(SOON_MS);
  }

  compared(from: NodeId, message: Kind<'summary' | 'digest'>): void {
    const { store, host } = this;
    if (!this.isRunning) return;
    if (message.type === 'summary') {
      const { hash, count } = store.summary();
      // After a split, both sides may have as many broadcasts, but others.
      if (message.hash === hash && message.count === count) return;
      if (this.isInVain(from, `${hash} ${message.hash}`)) return;
    }
    this.stir();
    if (message.type === 'digest') {
      this.offered(from, message);
      if (message.answer || !store.isAheadOf(message.heard)) return;
    }
    host.send(from, { type: 'digest', heard: store.digest(), answer: message.type === 'digest' });
  }

  /** It gets what fits into one message, and hears what is no longer kept. */
  wanted(by: NodeId, runs: readonly SourceRun[]): void {
    let parts = inParts(this.store.keptOf(runs), ({ bytes }) => bytes);
    // It would refuse one without a signature, ask for it again and again, and never get those after it.
    while (parts[0]?.every((broadcast) => this.checkSignature(broadcast)) === false)
      parts = inParts(this.store.keptOf(runs), ({ bytes }) => bytes);
    const broadcasts = (parts[0] ?? []).map((broadcast) => toldOf(broadcast));
    const lost = runs.flatMap((run) => this.noLongerKept(run));
    this.host.send(by, { type: 'repair', broadcasts, more: parts.length > 1, lost });
  }

  /** If it's wrong, this broadcast is no longer kept, and neither are the others that its source may have forged. */
  private checkSignature(broadcast: Broadcast): boolean {
    broadcast.isChecked ||= this.host.hasSigned(broadcast.origin, textOf(broadcast), broadcast.proof);
    if (!broadcast.isChecked) this.store.dropUnchecked(broadcast);
    return broadcast.isChecked;
  }

  /**
   * Some differences stay, since nobody remembers more than 256 sources. So if comparing has changed nothing at either
   * end for a while, it's done half as often each time.
   */
  private isInVain(by: NodeId, states: string): boolean {
    const before = this.differences.get(by);
    const times = before?.states === states ? before.times + 1 : 1;
    this.differences.set(by, { states, times });
    const isPowerOfTwo = (times & (times - 1)) === 0;
    return times > TRIES && !isPowerOfTwo;
  }

  /** @param news how many of the broadcasts were missing here */
  repaired(by: NodeId, { more, lost }: Kind<'repair'>, news: number): void {
    for (const past of lost) this.store.saidLost(past, this.host.monotonic());
    const runs = this.asked.get(by)?.runs ?? [];
    this.asked.delete(by);
    if (news === 0) return;
    this.host.record('repair', { peer: by, broadcasts: news });
    if (more) this.pull(by, runs);
    else this.rounds.quicken(SOON_MS);
  }

  /** It is asked for what is still missing a moment later. */
  private offered(by: NodeId, { heard }: Kind<'digest'>): void {
    const runs = heard.flatMap(({ origin, life, ...theirs }) =>
      runsOf(theirs).flatMap((run) => this.store.lacking({ origin, life, ...run })),
    );
    if (runs.length === 0) return;
    this.offers.set(by, runs);
    this.cancelPulling ??= this.host.after(SETTLE_MS, () => {
      this.cancelPulling = null;
      for (const [from, offer] of this.offers) this.pull(from, offer);
      this.offers.clear();
    });
  }

  /** Asks for what is still missing and no other neighbour was asked for. */
  private pull(from: NodeId, offer: readonly SourceRun[]): void {
    const now = this.host.monotonic();
    const open = [...this.asked].filter(([, { until }]) => until > now);
    if (open.some(([id]) => id === from)) return;
    const underWay = open.flatMap(([, { runs }]) => runs);
    const runs = offer
      .flatMap((run) => this.store.lacking(run))
      .filter((run) => !underWay.some((other) => overlap(run, other)))
      .slice(0, MAX_RUNS);
    if (runs.length === 0) return;
    this.asked.set(from, { runs, until: now + ANSWER_MS });
    this.host.send(from, { type: 'want', runs });
  }

  /** The oldest are dropped first, so one number says which are gone. */
  private noLongerKept({ origin, life, first, last }: SourceRun): Past[] {
    const source = this.store.source({ origin, life });
    if (source === undefined) return [];
    // Run by run, because a gap between two of them can be a billion numbers wide.
    for (const heard of runsOf(source.heard).toReversed())
      for (let upTo = Math.min(last, heard.last); upTo >= Math.max(first, heard.first); upTo--)
        if (!source.kept.has(upTo)) return [{ origin, life, upTo }];
    return [];
  }

  private compareWith(id: NodeId): void {
    this.host.send(id, { type: 'summary', ...this.store.summary() });
  }

  /** Returns the time until the next comparison. */
  private compare(): Milliseconds {
    const { rounds, store, host } = this;
    const partner = rounds.partner();
    if (partner !== undefined) {
      rounds.last = partner;
      this.compareWith(partner);
    }
    for (const lost of store.giveUp(host.monotonic())) this.onGivenUp(lost);
    this.period = this.isStirred ? PERIOD_MS : Math.min(2 * this.period, SLOWEST_PERIOD_MS);
    this.isStirred = false;
    return this.period;
  }
}

function overlap(a: SourceRun, b: SourceRun): boolean {
  return a.origin === b.origin && a.life === b.life && a.first <= b.last && b.first <= a.last;
}

import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import {
  inParts,
  MAX_RUNS,
  type GossipMessage,
  type Kind,
  type Past,
  type Source,
  type SourceRun,
} from './messages.ts';
import { SyncSchedule } from './sync-schedule.ts';
import { runsOf, signedTextOf, toWire, type Broadcast, type BroadcastStore } from './store.ts';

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

/** The time between comparisons while there are new broadcasts. A lost broadcast is found within a few periods. */
export const PERIOD_MS: Milliseconds = 1_000;

/** While nothing is new, the period doubles up to this. */
export const SLOWEST_PERIOD_MS: Milliseconds = 4_000;

/** After a repair, a node compares again this soon, because its neighbours probably lack the same broadcasts. */
const SOON_MS: Milliseconds = 150;

/** How long a node waits before it pulls. A broadcast that seems to be missing may be on its way over an eager link. */
const SETTLE_MS: Milliseconds = 100;

/**
 * After this many comparisons that change nothing, the node compares less often. A lossy link may drop this many in a
 * row.
 */
const MAX_FUTILE_COMPARISONS = 8;

/** If a neighbour hasn't answered after this long, others are asked for the same broadcasts. */
const REPAIR_TIMEOUT_MS: Milliseconds = 3_000;

export class AntiEntropy {
  private readonly host: Host<GossipMessage>;
  private readonly store: BroadcastStore;
  private readonly onGivenUp: (lost: Source & { readonly count: number }) => void;
  private period: Milliseconds = PERIOD_MS;
  private hasNewActivity = false;
  private readonly rounds: SyncSchedule;
  /** The broadcasts that this node lacks, by the neighbour that has them. */
  private readonly offers = new Map<NodeId, readonly SourceRun[]>();
  private cancelPulling: Cancel | null = null;
  /** The open `want` request to each neighbour. There's one at a time. */
  private readonly openRequests = new Map<
    NodeId,
    { readonly runs: readonly SourceRun[]; readonly until: Milliseconds }
  >();
  /** By neighbour, the last two states that differed, and how often they have been compared. */
  private readonly differences = new Map<NodeId, { readonly states: string; readonly times: number }>();

  /** @param onGivenUp gets the broadcasts that no neighbour could supply any more */
  constructor(host: Host<GossipMessage>, store: BroadcastStore, onGivenUp: AntiEntropy['onGivenUp']) {
    this.host = host;
    this.store = store;
    this.onGivenUp = onGivenUp;
    this.rounds = new SyncSchedule(host, () => this.compare());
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

  noteActivity(): void {
    this.hasNewActivity = true;
    this.rounds.bringForward(PERIOD_MS);
  }

  /** Compares at once, because a new link may lead to a whole other side of a split. The lower id begins. */
  neighbourUp(id: NodeId): void {
    this.noteActivity();
    if (this.isRunning && this.host.self < id) this.compareWith(id);
  }

  neighbourDown(id: NodeId): void {
    this.differences.delete(id);
    this.offers.delete(id);
    this.openRequests.delete(id);
  }

  /** This node has missed what was broadcast while it was paused. */
  resumed(): void {
    this.rounds.bringForward(SOON_MS);
  }

  receiveComparison(from: NodeId, message: Kind<'summary' | 'digest'>): void {
    const { store, host } = this;
    if (!this.isRunning) return;
    if (message.type === 'summary') {
      const { hash, count } = store.summary();
      // The count isn't enough: after a split, both sides may have equally many broadcasts, but different ones.
      if (message.hash === hash && message.count === count) return;
      if (this.isFutile(from, `${hash} ${message.hash}`)) return;
    }
    this.noteActivity();
    if (message.type === 'digest') {
      this.noteOffer(from, message);
      if (message.answer || !store.isAheadOf(message.heard)) return;
    }
    host.send(from, { type: 'digest', heard: store.digest(), answer: message.type === 'digest' });
  }

  /** Replies with as many of these broadcasts as fit into one message, and says which are no longer kept. */
  receiveWant(neighbour: NodeId, runs: readonly SourceRun[]): void {
    let parts = inParts(this.store.keptOf(runs), ({ bytes }) => bytes);
    // The receiver would refuse a badly signed broadcast, ask for it again and again, and never get those after it.
    while (parts[0]?.every((broadcast) => this.checkSignature(broadcast)) === false)
      parts = inParts(this.store.keptOf(runs), ({ bytes }) => bytes);
    const broadcasts = (parts[0] ?? []).map((broadcast) => toWire(broadcast));
    const lost = runs.flatMap((run) => this.noLongerKept(run));
    this.host.send(neighbour, { type: 'repair', broadcasts, more: parts.length > 1, lost });
  }

  /** If the signature is wrong, this drops the broadcast, and all unchecked ones of its source. */
  private checkSignature(broadcast: Broadcast): boolean {
    broadcast.isChecked ||= this.host.hasSigned(broadcast.origin, signedTextOf(broadcast), broadcast.proof);
    if (!broadcast.isChecked) this.store.dropUnchecked(broadcast);
    return broadcast.isChecked;
  }

  /**
   * Some differences between two nodes never go away, since no node remembers more than 256 sources. So if comparing
   * has changed nothing at either end for a while, the node compares half as often each time.
   */
  private isFutile(neighbour: NodeId, states: string): boolean {
    const before = this.differences.get(neighbour);
    const times = before?.states === states ? before.times + 1 : 1;
    this.differences.set(neighbour, { states, times });
    const isPowerOfTwo = (times & (times - 1)) === 0;
    return times > MAX_FUTILE_COMPARISONS && !isPowerOfTwo;
  }

  /** @param newCount how many of the broadcasts were missing here */
  receiveRepair(neighbour: NodeId, { more, lost }: Kind<'repair'>, newCount: number): void {
    for (const past of lost) this.store.noteReportedLoss(past, this.host.monotonic());
    const runs = this.openRequests.get(neighbour)?.runs ?? [];
    this.openRequests.delete(neighbour);
    if (newCount === 0) return;
    this.host.record('repair', { peer: neighbour, broadcasts: newCount });
    if (more) this.pull(neighbour, runs);
    else this.rounds.bringForward(SOON_MS);
  }

  /** Notes what a neighbour's digest offers, and pulls whatever is still missing a moment later. */
  private noteOffer(neighbour: NodeId, { heard }: Kind<'digest'>): void {
    const runs = heard.flatMap(({ origin, incarnation, ...theirs }) =>
      runsOf(theirs).flatMap((run) => this.store.lacking({ origin, incarnation, ...run })),
    );
    if (runs.length === 0) return;
    this.offers.set(neighbour, runs);
    this.cancelPulling ??= this.host.after(SETTLE_MS, () => {
      this.cancelPulling = null;
      for (const [from, offer] of this.offers) this.pull(from, offer);
      this.offers.clear();
    });
  }

  /** Asks for what is still missing and no other neighbour was asked for. */
  private pull(from: NodeId, offer: readonly SourceRun[]): void {
    const now = this.host.monotonic();
    const open = [...this.openRequests].filter(([, { until }]) => until > now);
    if (open.some(([id]) => id === from)) return;
    const underWay = open.flatMap(([, { runs }]) => runs);
    const runs = offer
      .flatMap((run) => this.store.lacking(run))
      .filter((run) => !underWay.some((other) => overlap(run, other)))
      .slice(0, MAX_RUNS);
    if (runs.length === 0) return;
    this.openRequests.set(from, { runs, until: now + REPAIR_TIMEOUT_MS });
    this.host.send(from, { type: 'want', runs });
  }

  /**
   * Which broadcasts of this run the node has had, but no longer keeps. The oldest are evicted first, so one sequence
   * number says which are gone.
   */
  private noLongerKept({ origin, incarnation, first, last }: SourceRun): Past[] {
    const source = this.store.source({ origin, incarnation });
    if (source === undefined) return [];
    // Run by run, because a gap between two of them can be a billion numbers wide.
    for (const heard of runsOf(source.heard).toReversed())
      for (let upTo = Math.min(last, heard.last); upTo >= Math.max(first, heard.first); upTo--)
        if (!source.kept.has(upTo)) return [{ origin, incarnation, upTo }];
    return [];
  }

  private compareWith(id: NodeId): void {
    this.host.send(id, { type: 'summary', ...this.store.summary() });
  }

  /** Returns the time until the next comparison. */
  private compare(): Milliseconds {
    const { rounds, store, host } = this;
    const partner = rounds.pickPartner();
    if (partner !== undefined) {
      rounds.lastPartner = partner;
      this.compareWith(partner);
    }
    for (const lost of store.giveUp(host.monotonic())) this.onGivenUp(lost);
    this.period = this.hasNewActivity ? PERIOD_MS : Math.min(2 * this.period, SLOWEST_PERIOD_MS);
    this.hasNewActivity = false;
    return this.period;
  }
}

function overlap(a: SourceRun, b: SourceRun): boolean {
  return a.origin === b.origin && a.incarnation === b.incarnation && a.first <= b.last && b.first <= a.last;
}

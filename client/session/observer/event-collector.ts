// The receiving end of telemetry, in an observer (a page that watches the whole class). It subscribes to every linked
// node's trace events, divides one budget of events per second among the nodes, and corrects the events' times to this
// machine's clock. Any node may be hostile, so everything is bounded.

import { MAX_VECTOR_ENTRIES, type Tick } from '#src/node/clocks/event-clock.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { ObservedClock } from '#src/node/trace/observed-clock.ts';
import { MAX_RECORDED_EVENTS, Recorder } from '#src/node/trace/recorder.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import type { BatchSummary } from '#src/node/trace/batch-summary.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { decodeEventBatch } from '#src/node/wire/event-batch.ts';
import type { WatchRequest } from '#src/node/wire/link-messages.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import { boundedEvent } from '#src/lesson/observer/bounded-event.ts';

/** Enough for 24 nodes that send 500 messages a second, plus pings. */
export const TOTAL_EVENTS_PER_SECOND = 4_000;

/** Enough for all tabs of a day's lessons. Beyond this many nodes, the oldest is forgotten. */
const MAX_REPORTING_NODES = MAX_VECTOR_ENTRIES;

/**
 * How many events a node may send at once, beyond its rate. An honest node needs this when it sends its whole backlog
 * to a page that has missed it, or when it has many events of the kinds that are never sampled.
 */
const MAX_BURST_EVENTS = 2 * MAX_RECORDED_EVENTS;

/** A usual event takes about this much memory. A batch of larger ones uses up more of its node's rate. */
const USUAL_EVENT_BYTES = 1_000;

/** No lesson takes longer. An event that claims to be older, or from the future, would ruin a replay's scale. */
const MAX_AGE_MS: Milliseconds = 12 * 3_600_000;

/** A hostile node may invent ids, so a vector clock with more entries than there are nodes loses its unknown ones. */
function withKnownIds(
  { vector }: TraceEvent,
  nodeCount: number,
  isKnown: (id: string) => boolean,
): TraceEvent['vector'] {
  const isTooLong = Object.keys(vector).length > nodeCount;
  return isTooLong ? Object.fromEntries(Object.entries(vector).filter(([id]) => isKnown(id))) : vector;
}

/** Rounds a count up by an eighth at most, so that not every node gets a new budget whenever one joins. */
function roundedUp(count: number): number {
  const step = 2 ** Math.max(0, Math.floor(Math.log2(count)) - 3);
  return Math.max(1, Math.ceil(count / step) * step);
}

interface ReportingNode {
  /** Estimates the offset between the node's clock and this machine's. */
  readonly clock: ObservedClock;
  readonly rateLimit: TokenBucket;
  /** The node's own entry in the vector clock of its newest event so far. */
  newestTick: Tick;
  /** When its newest event so far happened, by this machine's clock. */
  newestAt: Milliseconds;
  /** The next batch continues from its vector clock. */
  lastEvent?: TraceEvent | undefined;
}

interface CausalFrontier {
  readonly ticks: ReadonlyMap<NodeId, Tick>;
  /** When it was taken. All of its true ticks had happened by then. */
  readonly at: Milliseconds;
}

export interface EventCollectorOptions {
  /** This machine's wall clock, without any simulated fault. */
  readonly trueTime: () => Milliseconds;
  readonly linkedNodes: () => readonly NodeId[];
  readonly subscribe: (node: NodeId, request: WatchRequest) => void;
  /** The event's time is corrected to this machine's clock. */
  readonly onEvent: (event: TraceEvent) => void;
  /** A summary says how many events a batch had, and how many its node has sampled out or lost. */
  readonly onSummary: (node: NodeId, summary: BatchSummary) => void;
}

export class EventCollector {
  readonly traceIndex = new TraceIndex();
  /** The newest events, in the order of arrival. */
  readonly recentEvents = new Recorder();

  #options: EventCollectorOptions;
  #reporters = new Map<NodeId, ReportingNode>();
  #linkedCount = 0;
  /** What each node was last told that it may send. */
  #eventsPerSecond = 0;
  /** All nodes' rate limits share this object, so a change applies to each of them. */
  readonly #ratePerNode = { burst: MAX_BURST_EVENTS, perSecond: TOTAL_EVENTS_PER_SECOND };

  constructor(options: EventCollectorOptions) {
    this.#options = options;
  }

  /** Called when a link to a node opens. Subscribes to its events, including those that this page has missed. */
  onLinked(node: NodeId): void {
    this.#divideBudget(node);
  }

  /** Divides the budget again if the number of linked nodes has changed. */
  rebalance(): void {
    if (this.#options.linkedNodes().length !== this.#linkedCount) this.#divideBudget(null);
  }

  receiveBatch(node: NodeId, bytes: Uint8Array): void {
    const reporter = this.#reporterOf(node);
    const batch = decodeEventBatch(bytes, node, reporter.lastEvent);
    if (batch === undefined) return;
    // The node has sampled one in 2^`level` messages. `leftOut` counts the rest, and `lost` the events it had to drop.
    const { sentAt, level, lost, leftOut, events } = batch;
    const { clock, rateLimit } = reporter;
    reporter.lastEvent = events.at(-1) ?? reporter.lastEvent;
    const now = this.#options.trueTime();
    clock.arrived(sentAt, now);
    const correctedTime = (time: Milliseconds) => Math.min(now, Math.max(now - MAX_AGE_MS, clock.correct(time)));
    const nodeCount = Math.max(this.#reporters.size, this.#linkedCount);
    // Computed lazily, because only a hostile node's vector needs it.
    let knownIds: ReadonlySet<string> | undefined;
    const isKnown = (id: string) =>
      (knownIds ??= new Set<string>([...this.#reporters.keys(), ...this.#options.linkedNodes()])).has(id);
    const accepted = events.slice(0, Math.max(0, rateLimit.refill(now)));
    rateLimit.spend(accepted.length * Math.max(1, bytes.length / USUAL_EVENT_BYTES / Math.max(1, events.length)));
    for (const event of accepted) {
      reporter.newestAt = correctedTime(event.at);
      this.#addIfNew({
        // This cuts overlong texts and lists.
        ...boundedEvent(event),
        vector: withKnownIds(event, nodeCount, isKnown),
        at: reporter.newestAt,
      });
    }
    for (const event of events) reporter.newestTick = Math.max(reporter.newestTick, tickOf(event));
    const droppedCount = events.length - accepted.length;
    const summary = {
      at: correctedTime(sentAt),
      level,
      events: accepted.length,
      leftOut,
      lost: Math.min(Number.MAX_SAFE_INTEGER, lost + droppedCount),
    };
    this.traceIndex.addSummary(node, summary);
    this.#options.onSummary(node, summary);
  }

  /**
   * Frees the unusually large details of a removed node's events. They're emptied in place, because many indexes hold
   * each event. The events themselves stay, since they're part of the class's past, and their number is bounded.
   */
  freeEventsOf(node: NodeId): void {
    const isLarge = (part: unknown) => JSON.stringify(part).length > USUAL_EVENT_BYTES;
    for (const event of this.traceIndex.causality.eventsOf(node)) {
      if ('detail' in event && isLarge(event.detail)) Object.assign(event, { detail: {} });
      if (event.type === 'order' && event.under && isLarge(event.under))
        Object.assign(event.under, { links: [], node: {} });
    }
  }

  /** For each node, the highest tick that a recent event depends on. Once those have arrived, no cause is missing. */
  causalFrontier(): CausalFrontier {
    const newestByNode = new Map(this.recentEvents.since(0, Infinity).events.map((event) => [event.node, event]));
    const ticks = new Map<NodeId, Tick>();
    for (const { vector } of newestByNode.values())
      for (const [node, tick] of Object.entries(vector) as [NodeId, Tick][])
        if (tick > (ticks.get(node) ?? 0)) ticks.set(node, tick);
    return { ticks, at: this.#options.trueTime() };
  }

  /**
   * Whether the events of each of `nodes` have arrived up to the frontier. A liar can put a tick into everybody's clocks
   * that its node never reaches. But a node reports in order, so an event from after the frontier's time is proof, too.
   */
  hasReceived({ ticks, at }: CausalFrontier, nodes: readonly NodeId[]): boolean {
    return nodes.every((node) => {
      const { newestTick = 0, newestAt = -Infinity } = this.#reporters.get(node) ?? {};
      return newestTick >= (ticks.get(node) ?? 0) || newestAt > at;
    });
  }

  #addIfNew(event: TraceEvent): void {
    if (!this.traceIndex.add(event)) return;
    this.recentEvents.record(event);
    this.#options.onEvent(event);
  }

  #divideBudget(newlyLinked: NodeId | null): void {
    const nodes = this.#options.linkedNodes();
    this.#linkedCount = nodes.length;
    const eventsPerSecond = TOTAL_EVENTS_PER_SECOND / roundedUp(nodes.length);
    const hasChanged = eventsPerSecond !== this.#eventsPerSecond;
    this.#eventsPerSecond = this.#ratePerNode.perSecond = eventsPerSecond;
    for (const node of nodes) {
      // Only a new link asks for a backlog: the events after the last one that arrived. Null just changes the rate.
      const after = node === newlyLinked ? (this.#reporters.get(node)?.newestTick ?? 0) : null;
      if (hasChanged || after !== null) this.#options.subscribe(node, { type: 'watch', eventsPerSecond, after });
    }
  }

  #reporterOf(node: NodeId): ReportingNode {
    let reporter = this.#reporters.get(node);
    if (!reporter) {
      if (this.#reporters.size >= MAX_REPORTING_NODES) this.#reporters.delete(this.#reporters.keys().next().value!);
      const rateLimit = new TokenBucket(this.#ratePerNode, this.#options.trueTime());
      reporter = { clock: new ObservedClock(), rateLimit, newestTick: 0, newestAt: -Infinity };
      this.#reporters.set(node, reporter);
    }
    return reporter;
  }
}

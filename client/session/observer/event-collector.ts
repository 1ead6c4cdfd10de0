// The observer's end of telemetry: subscribes to every linked node, divides one budget of events among them, and puts
// what arrives on one time axis. Any node may be hostile, so everything is bounded.

import { MAX_VECTOR_ENTRIES, type Tick } from '#src/node/clocks/vector-clock.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { MAX_RECORDED_EVENTS, ObservedClock, Recorder } from '#src/node/trace/recorder.ts';
import { tickOf } from '#src/node/trace/timeline.ts';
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
 * How far a node may exceed its rate. An honest node does so when it sends its whole recorder to a page that has missed
 * it, and when it has many of the rare events that are never sampled.
 */
const MAX_BURST_EVENTS = 2 * MAX_RECORDED_EVENTS;

/**
 * No lesson takes longer than this. An event that claims to be older, or from the future, would ruin a replay's scale.
 */
const MAX_AGE_MS: Milliseconds = 12 * 3_600_000;

/**
 * Removes unknown ids from a vector clock that has more entries than there are nodes. A hostile node may invent them.
 */
function withKnownIds({ vector }: TraceEvent, nodes: number, isKnown: (id: string) => boolean): TraceEvent['vector'] {
  const isTooLong = Object.keys(vector).length > nodes;
  return isTooLong ? Object.fromEntries(Object.entries(vector).filter(([id]) => isKnown(id))) : vector;
}

interface ReportingNode {
  readonly clock: ObservedClock;
  readonly allowance: TokenBucket;
  newest: Tick;
  /** How many of its batches couldn't be decoded. */
  unreadable: number;
}

export interface EventCollectorOptions {
  readonly trueTime: () => Milliseconds;
  readonly linked: () => readonly NodeId[];
  readonly subscribe: (node: NodeId, watch: WatchRequest) => void;
  /** The event's time is corrected to this machine's clock. */
  readonly onEvent: (event: TraceEvent) => void;
  readonly onSummary: (node: NodeId, summary: BatchSummary) => void;
}

export class EventCollector {
  readonly traceIndex = new TraceIndex();
  /** The newest events, in the order of arrival. */
  readonly recent = new Recorder();

  #options: EventCollectorOptions;
  #reporters = new Map<NodeId, ReportingNode>();
  #linkedCount = 0;
  /** All nodes' allowances share this object, so a change applies to each of them. */
  readonly #rate = { burst: MAX_BURST_EVENTS, perSecond: TOTAL_EVENTS_PER_SECOND };

  constructor(options: EventCollectorOptions) {
    this.#options = options;
  }

  /** Called when a link to a node opens. Subscribes to its events, including those that this page has missed. */
  linked(node: NodeId): void {
    this.#divideBudget(node);
  }

  rebalance(): void {
    if (this.#options.linked().length !== this.#linkedCount) this.#divideBudget(null);
  }

  receiveBatch(node: NodeId, bytes: Uint8Array): void {
    const batch = decodeEventBatch(bytes, node);
    const reporter = this.#reporterOf(node);
    if (batch === undefined) {
      reporter.unreadable += 1;
      return;
    }
    const { sentAt, level, lost, leftOut, events } = batch;
    const { clock, allowance } = reporter;
    const now = this.#options.trueTime();
    clock.arrived(sentAt, now);
    const correctedTime = (time: Milliseconds) => Math.min(now, Math.max(now - MAX_AGE_MS, clock.correct(time)));
    const nodes = Math.max(this.#reporters.size, this.#linkedCount);
    // Computed lazily, because only a hostile node's vector needs it.
    let known: ReadonlySet<string> | undefined;
    const isKnown = (id: string) =>
      (known ??= new Set<string>([...this.#reporters.keys(), ...this.#options.linked()])).has(id);
    const accepted = events.slice(0, Math.max(0, allowance.refill(now)));
    allowance.spend(accepted.length);
    for (const event of accepted)
      this.#add({ ...boundedEvent(event), vector: withKnownIds(event, nodes, isKnown), at: correctedTime(event.at) });
    for (const event of events) reporter.newest = Math.max(reporter.newest, tickOf(event));
    const dropped = events.length - accepted.length;
    const summary = {
      at: correctedTime(sentAt),
      level,
      events: accepted.length,
      leftOut,
      lost: Math.min(Number.MAX_SAFE_INTEGER, lost + dropped),
    };
    this.traceIndex.account(node, summary);
    this.#options.onSummary(node, summary);
  }

  /** For each node, the newest event that a known event depends on. Once they're here, no cause is missing. */
  causalFrontier(): ReadonlyMap<NodeId, Tick> {
    const newest = new Map(this.recent.since(0, Infinity).events.map((event) => [event.node, event]));
    const causalFrontier = new Map<NodeId, Tick>();
    for (const { vector } of newest.values())
      for (const [node, tick] of Object.entries(vector) as [NodeId, Tick][])
        if (tick > (causalFrontier.get(node) ?? 0)) causalFrontier.set(node, tick);
    return causalFrontier;
  }

  hasReceived(frontier: ReadonlyMap<NodeId, Tick>, nodes: readonly NodeId[]): boolean {
    return nodes.every((node) => (this.#reporters.get(node)?.newest ?? 0) >= (frontier.get(node) ?? 0));
  }

  unreadable(node: NodeId): number {
    return this.#reporters.get(node)?.unreadable ?? 0;
  }

  #add(event: TraceEvent): void {
    if (!this.traceIndex.add(event)) return;
    this.recent.record(event);
    this.#options.onEvent(event);
  }

  #divideBudget(newlyLinked: NodeId | null): void {
    const nodes = this.#options.linked();
    this.#linkedCount = nodes.length;
    const eventsPerSecond = TOTAL_EVENTS_PER_SECOND / Math.max(1, nodes.length);
    this.#rate.perSecond = eventsPerSecond;
    for (const node of nodes) {
      const after = node === newlyLinked ? (this.#reporters.get(node)?.newest ?? 0) : null;
      this.#options.subscribe(node, { type: 'watch', eventsPerSecond, after });
    }
  }

  #reporterOf(node: NodeId): ReportingNode {
    let reporter = this.#reporters.get(node);
    if (!reporter) {
      if (this.#reporters.size >= MAX_REPORTING_NODES) this.#reporters.delete(this.#reporters.keys().next().value!);
      const allowance = new TokenBucket(this.#rate, this.#options.trueTime());
      reporter = { clock: new ObservedClock(), allowance, newest: 0, unreadable: 0 };
      this.#reporters.set(node, reporter);
    }
    return reporter;
  }
}

import { MAX_VECTOR_ENTRIES, type Tick } from '#src/clocks/vector-clock.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import { MAX_RECORDED_EVENTS, ObservedClock, Recorder } from '#src/trace/recorder.ts';
import { tickOf } from '#src/trace/timeline.ts';
import type { BatchSummary } from '#src/trace/batch-summary.ts';
import { TraceIndex } from '#src/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/vocabulary.ts';
import { decodeEventBatch } from '#src/wire/event-batch.ts';
import type { WatchRequest } from '#src/wire/link-messages.ts';
import { Allowance } from '../allowance.ts';

/** Enough for 24 nodes that send 500 messages a second, plus pings. */
export const TOTAL_EVENTS_PER_SECOND = 4_000;

/** All tabs of a day's lessons. Beyond that, the oldest is forgotten. */
const MAX_TELLERS = MAX_VECTOR_ENTRIES;

/**
 * A node may send all that this page has missed, which is a full recorder, and for a while, more rare events than its
 * share.
 */
const BURST = 2 * MAX_RECORDED_EVENTS;

/** No class takes longer. An event that claims to be older, or of the future, would ruin the scale of a replay. */
const MAX_AGE_MS: Milliseconds = 12 * 3_600_000;

/** The longest honest text lists the nodes of a full class. A page that had to draw 30,000 letters would freeze. */
const MAX_TEXT = 1_000;

/** Labs check these themselves, and need all of them. */
const OF_LABS = ['told', 'own code'];

/** An event without what would overload a page, or make a recording unreadable. */
function withinBounds(event: TraceEvent, nodes: number, isKnown: (id: string) => boolean): TraceEvent {
  const { vector, ...rest } = event;
  const most = event.type === 'note' && OF_LABS.includes(event.kind) ? Infinity : MAX_TEXT;
  const isTooLong = Object.keys(vector).length > nodes;
  return {
    // A hostile node may invent others.
    vector: isTooLong ? Object.fromEntries(Object.entries(vector).filter(([id]) => isKnown(id))) : vector,
    ...(cut(rest, most) as typeof rest),
  };
}

function cut(value: unknown, most: number): unknown {
  if (typeof value === 'string') return value.slice(0, most);
  // JSON has no infinite numbers.
  if (typeof value === 'number') return Number.isFinite(value) ? value : 0;
  if (Array.isArray(value)) return value.map((one) => cut(one, most));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, cut(one, most)]));
}

interface ReportingNode {
  readonly clock: ObservedClock;
  readonly allowance: Allowance;
  newest: Tick;
  unreadable: number;
}

export interface WatchingOptions {
  readonly trueTime: () => Milliseconds;
  readonly linked: () => readonly NodeId[];
  readonly ask: (node: NodeId, watch: WatchRequest) => void;
  /** The event's time is corrected to this machine's clock. */
  readonly seen: (event: TraceEvent) => void;
  readonly accounted: (node: NodeId, told: BatchSummary) => void;
}

export class EventCollector {
  readonly traceIndex = new TraceIndex();
  /** The newest events, in the order of arrival. */
  readonly recent = new Recorder();

  #options: WatchingOptions;
  #tellers = new Map<NodeId, ReportingNode>();
  #sharedBy = 0;
  #eventsPerSecond = TOTAL_EVENTS_PER_SECOND;

  constructor(options: WatchingOptions) {
    this.#options = options;
  }

  /** Asks for the events that this page has missed. */
  linked(node: NodeId): void {
    this.#share(node);
  }

  review(): void {
    if (this.#options.linked().length !== this.#sharedBy) this.#share(null);
  }

  told(node: NodeId, bytes: Uint8Array): void {
    const batch = decodeEventBatch(bytes, node);
    const teller = this.#tellerOf(node);
    if (batch === undefined) {
      teller.unreadable += 1;
      return;
    }
    const { sentAt, level, lost, leftOut, events } = batch;
    const { clock, allowance } = teller;
    const now = this.#options.trueTime();
    clock.arrived(sentAt, now);
    const at = (time: Milliseconds) => Math.min(now, Math.max(now - MAX_AGE_MS, clock.correct(time)));
    const nodes = Math.max(this.#tellers.size, this.#sharedBy);
    // Only hostile nodes need this.
    let known: ReadonlySet<string> | undefined;
    const isKnown = (id: string) =>
      (known ??= new Set<string>([...this.#tellers.keys(), ...this.#options.linked()])).has(id);
    const taken = events.slice(0, Math.max(0, allowance.earn(this.#eventsPerSecond, BURST, now)));
    allowance.spend(taken.length);
    for (const event of taken) this.#take({ ...withinBounds(event, nodes, isKnown), at: at(event.at) });
    for (const event of events) teller.newest = Math.max(teller.newest, tickOf(event));
    const dropped = events.length - taken.length;
    const told = {
      at: at(sentAt),
      level,
      events: taken.length,
      leftOut,
      lost: Math.min(Number.MAX_SAFE_INTEGER, lost + dropped),
    };
    this.traceIndex.account(node, told);
    this.#options.accounted(node, told);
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

  hasReceived(due: ReadonlyMap<NodeId, Tick>, of: readonly NodeId[]): boolean {
    return of.every((node) => (this.#tellers.get(node)?.newest ?? 0) >= (due.get(node) ?? 0));
  }

  unreadable(node: NodeId): number {
    return this.#tellers.get(node)?.unreadable ?? 0;
  }

  #take(event: TraceEvent): void {
    if (!this.traceIndex.add(event)) return;
    this.recent.record(event);
    this.#options.seen(event);
  }

  #share(fresh: NodeId | null): void {
    const nodes = this.#options.linked();
    this.#sharedBy = nodes.length;
    const eventsPerSecond = TOTAL_EVENTS_PER_SECOND / Math.max(1, nodes.length);
    this.#eventsPerSecond = eventsPerSecond;
    for (const node of nodes) {
      const after = node === fresh ? (this.#tellers.get(node)?.newest ?? 0) : null;
      this.#options.ask(node, { type: 'watch', eventsPerSecond, after });
    }
  }

  #tellerOf(node: NodeId): ReportingNode {
    let teller = this.#tellers.get(node);
    if (!teller) {
      if (this.#tellers.size >= MAX_TELLERS) this.#tellers.delete(this.#tellers.keys().next().value!);
      const allowance = new Allowance(BURST, this.#options.trueTime());
      teller = { clock: new ObservedClock(), allowance, newest: 0, unreadable: 0 };
      this.#tellers.set(node, teller);
    }
    return teller;
  }
}

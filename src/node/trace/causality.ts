import type { Tick } from '../clocks/event-clock.ts';
import type { CausalOrder } from '../clocks/vector-clock.ts';
import type { NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { MessageMatcher, type ReceiveEvent, type SendEvent } from './messages.ts';
import { tickOf, NodeHistory } from './node-history.ts';

/** At about 1 kB per event, this many take 100 MB, which is about the most that a tab should use. */
export const MAX_INDEXED_EVENTS = 100_000;

/**
 * The happened-before relation between the trace events of many nodes, from their vector clocks. Events may be missing,
 * come in any order, and be from before and after restarts. Missing events can hide an order, but never invent one.
 *
 * An event's tick is its node's own entry in its vector clock. To compare many events with one, get its `cone` once.
 */
export class Causality {
  readonly #histories = new Map<NodeId, NodeHistory>();
  readonly #messages = new MessageMatcher();
  readonly #retained: RingBuffer<TraceEvent>;
  readonly #onEvict: (event: TraceEvent) => void;

  /** @param onEvict called with each event that made room for a newer one */
  constructor(capacity = MAX_INDEXED_EVENTS, onEvict: (event: TraceEvent) => void = () => {}) {
    this.#retained = new RingBuffer(capacity);
    this.#onEvict = onEvict;
  }

  /** Returns false for a duplicate. */
  add(event: TraceEvent): boolean {
    if (!this.#historyOf(event.node).add(event)) return false;
    this.#messages.add(event);
    const evicted = this.#retained.put(event);
    if (evicted !== undefined) this.#remove(evicted);
    return true;
  }

  /** Each node with its events, in the order they happened. */
  *rows(): Generator<readonly [node: NodeId, events: readonly TraceEvent[]]> {
    for (const [node, { events }] of this.#histories) yield [node, events];
  }

  eventsOf(node: NodeId): readonly TraceEvent[] {
    return this.#histories.get(node)?.events ?? [];
  }

  cone(event: TraceEvent): Cone {
    return new Cone(event, this.#histories);
  }

  sendOf(receive: ReceiveEvent): SendEvent | undefined {
    return this.#messages.sendOf(receive);
  }

  receiptsOf(send: SendEvent): readonly ReceiveEvent[] {
    return this.#messages.receiptsOf(send);
  }

  #historyOf(node: NodeId): NodeHistory {
    let history = this.#histories.get(node);
    if (history === undefined) this.#histories.set(node, (history = new NodeHistory()));
    return history;
  }

  #remove(event: TraceEvent): void {
    const history = this.#histories.get(event.node)!;
    history.remove(event);
    this.#messages.remove(event);
    if (history.events.length === 0) this.#histories.delete(event.node);
    this.#onEvict(event);
  }
}

type Histories = ReadonlyMap<NodeId, NodeHistory>;

/**
 * The causal past and future of one event, like its light cone. On each node, the past ends at one tick and the future
 * begins at a later one, so two numbers per node are enough. Events that are added later can show that the future
 * begins earlier, so make a new cone after adding events.
 */
export class Cone {
  readonly event: TraceEvent;
  readonly #past: ReadonlyMap<string, Tick>;
  readonly #future: ReadonlyMap<NodeId, Tick>;

  constructor(event: TraceEvent, histories: Histories) {
    this.event = event;
    this.#past = causalPast(event, histories);
    this.#future = causalFuture(event, histories);
  }

  /** The last tick of `node` that happened before the event; 0 if there's none. */
  pastUpTo(node: NodeId): Tick {
    const tick = this.#past.get(node) ?? 0;
    return node === this.event.node ? tick - 1 : tick;
  }

  /** The first tick of `node` that happened after the event; `Infinity` if there's none. */
  futureFrom(node: NodeId): Tick {
    return this.#future.get(node) ?? Infinity;
  }

  /** `before` if the other event is in the past of this one. */
  orderOf(other: TraceEvent): CausalOrder {
    const tick = tickOf(other);
    if (tick <= this.pastUpTo(other.node)) return 'before';
    if (tick >= this.futureFrom(other.node)) return 'after';
    return other.node === this.event.node ? 'equal' : 'concurrent';
  }
}

/**
 * For each node, the last tick that the event knew of: the transitive closure of its vector clock. The vector alone
 * isn't enough: a clock forgets its entries when its node restarts, and in a large class it only has room for
 * neighbours.
 */
function causalPast(event: TraceEvent, histories: Histories): Map<string, Tick> {
  const past = new Map(Object.entries(event.vector));
  past.set(event.node, tickOf(event));
  // The set grows during the loop: a node whose tick has risen is visited again.
  const worklist = new Set(past.keys());
  for (const id of worklist) {
    worklist.delete(id);
    // The node's last event up to that tick, and the last event before each of its earlier restarts.
    for (const { vector } of histories.get(id as NodeId)?.lastUpTo(past.get(id)!) ?? [])
      for (const [other, tick] of Object.entries(vector)) {
        if (other === event.node || tick <= (past.get(other) ?? 0)) continue;
        past.set(other, tick);
        worklist.add(other);
      }
  }
  return past;
}

/** For each node, the first tick that knew of `event`: the reverse of `causalPast`. */
function causalFuture(event: TraceEvent, histories: Histories): Map<NodeId, Tick> {
  const future = new Map<NodeId, Tick>([[event.node, tickOf(event)]]);
  const worklist = new Set([event.node]);
  for (const id of worklist) {
    worklist.delete(id);
    const tick = future.get(id)!;
    for (const [node, history] of histories) {
      if (node === event.node) continue;
      const first = history.firstWhere(({ vector }) => (vector[id] ?? 0) >= tick);
      if (first === undefined || tickOf(first) >= (future.get(node) ?? Infinity)) continue;
      future.set(node, tickOf(first));
      worklist.add(node);
    }
  }
  // The event itself isn't part of its future.
  return future.set(event.node, tickOf(event) + 1);
}

class RingBuffer<T> {
  readonly #ring: T[] = [];
  readonly #capacity: number;
  #writeIndex = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /** @returns the oldest item, if the new one has overwritten it */
  put(item: T): T | undefined {
    const oldest = this.#ring[this.#writeIndex];
    this.#ring[this.#writeIndex] = item;
    this.#writeIndex = (this.#writeIndex + 1) % this.#capacity;
    return oldest;
  }
}

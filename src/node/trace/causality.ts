import type { Order, Tick } from '../clocks/vector-clock.ts';
import type { NodeId } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';
import { MessageMatcher, type ReceiveEvent, type SendEvent } from './messages.ts';
import { tickOf, Timeline } from './timeline.ts';

/**
 * As many events as ten full `Recorder`s hold. At about 1 kB per event, that's 100 MB, about the most that a tab should
 * take.
 */
export const MAX_INDEXED_EVENTS = 100_000;

/**
 * Tells which events of many nodes happened before which. They can be incomplete, in any order, and of several
 * incarnations: TRACE-3 to TRACE-8 in README.md. To compare many events with one, get its cone once.
 */
export class Causality {
  private readonly timelines = new Map<NodeId, Timeline>();
  private readonly messages = new MessageMatcher();
  private readonly kept: RingBuffer<TraceEvent>;
  private readonly forgotten: (event: TraceEvent) => void;

  /** @param forgotten called with each event that made room for a newer one */
  constructor(capacity = MAX_INDEXED_EVENTS, forgotten: (event: TraceEvent) => void = () => {}) {
    this.kept = new RingBuffer(capacity);
    this.forgotten = forgotten;
  }

  get size(): number {
    return this.kept.size;
  }

  /** Returns false for a duplicate. */
  add(event: TraceEvent): boolean {
    if (!this.timelineOf(event.node).add(event)) return false;
    this.messages.add(event);
    const oldest = this.kept.put(event);
    if (oldest !== undefined) this.remove(oldest);
    return true;
  }

  /** By node, in the order they happened. */
  *rows(): Generator<readonly [node: NodeId, events: readonly TraceEvent[]]> {
    for (const [node, { events }] of this.timelines) yield [node, events];
  }

  eventsOf(node: NodeId): readonly TraceEvent[] {
    return this.timelines.get(node)?.events ?? [];
  }

  cone(event: TraceEvent): Cone {
    return new Cone(event, this.timelines);
  }

  /** `before` if `a` happened before `b`. */
  order(a: TraceEvent, b: TraceEvent): Order {
    if (isBefore(a, b, this.timelines)) return 'before';
    if (isBefore(b, a, this.timelines)) return 'after';
    return a.node === b.node ? 'equal' : 'concurrent';
  }

  sendOf(receive: ReceiveEvent): SendEvent | undefined {
    return this.messages.sendOf(receive);
  }

  receiptsOf(send: SendEvent): readonly ReceiveEvent[] {
    return this.messages.receiptsOf(send);
  }

  private timelineOf(node: NodeId): Timeline {
    let timeline = this.timelines.get(node);
    if (timeline === undefined) this.timelines.set(node, (timeline = new Timeline()));
    return timeline;
  }

  private remove(event: TraceEvent): void {
    const timeline = this.timelines.get(event.node)!;
    timeline.remove(event);
    this.messages.remove(event);
    if (timeline.events.length === 0) this.timelines.delete(event.node);
    this.forgotten(event);
  }
}

type Timelines = ReadonlyMap<NodeId, Timeline>;

/**
 * Compares one event with all others. On each node, the event's past ends at one tick and its future begins at a later
 * one, so two numbers per node are enough. Events that are added later can show that the future begins earlier, so make
 * a new cone after adding events.
 */
export class Cone {
  readonly event: TraceEvent;
  private readonly known: ReadonlyMap<string, Tick>;
  private readonly reached: ReadonlyMap<NodeId, Tick>;

  constructor(event: TraceEvent, timelines: Timelines) {
    this.event = event;
    this.known = knownTo(event, timelines);
    this.reached = reachedFrom(event, timelines);
  }

  /** The last tick of this node that happened before the event; 0 if there's none. */
  pastUpTo(node: NodeId): Tick {
    const known = this.known.get(node) ?? 0;
    return node === this.event.node ? known - 1 : known;
  }

  /** The first tick of this node that happened after the event; `Infinity` if there's none. */
  futureFrom(node: NodeId): Tick {
    return this.reached.get(node) ?? Infinity;
  }

  /** `before` if the other event is in the past of this one. */
  orderOf(other: TraceEvent): Order {
    const tick = tickOf(other);
    if (tick <= this.pastUpTo(other.node)) return 'before';
    if (tick >= this.futureFrom(other.node)) return 'after';
    return other.node === this.event.node ? 'equal' : 'concurrent';
  }
}

function isBefore(a: TraceEvent, b: TraceEvent, timelines: Timelines): boolean {
  const tick = tickOf(a);
  if (a.node === b.node) return tick < tickOf(b);
  return tick <= (b.vector[a.node] ?? 0) || tick <= (knownTo(b, timelines).get(a.node) ?? 0);
}

/**
 * An event's vector, plus what the nodes in it knew at the time. The vector alone isn't enough: a clock forgets its
 * entries when its node restarts, and in a lecture it only has room for neighbours.
 */
function knownTo(event: TraceEvent, timelines: Timelines): Map<string, Tick> {
  const known = new Map(Object.entries(event.vector));
  known.set(event.node, tickOf(event));
  // The set grows during the loop: nodes that turn out to be known better are checked again.
  const due = new Set(known.keys());
  for (const id of due) {
    due.delete(id);
    for (const { vector } of timelines.get(id as NodeId)?.lastUpTo(known.get(id)!) ?? [])
      for (const [other, tick] of Object.entries(vector)) {
        if (other === event.node || tick <= (known.get(other) ?? 0)) continue;
        known.set(other, tick);
        due.add(other);
      }
  }
  return known;
}

/** For each node, the first tick that knew of `event`: the reverse of `knownTo`. */
function reachedFrom(event: TraceEvent, timelines: Timelines): Map<NodeId, Tick> {
  const reached = new Map<NodeId, Tick>([[event.node, tickOf(event)]]);
  const due = new Set([event.node]);
  for (const id of due) {
    due.delete(id);
    const tick = reached.get(id)!;
    for (const [node, timeline] of timelines) {
      if (node === event.node) continue;
      const first = timeline.firstWhere(({ vector }) => (vector[id] ?? 0) >= tick);
      if (first === undefined || tickOf(first) >= (reached.get(node) ?? Infinity)) continue;
      reached.set(node, tickOf(first));
      due.add(node);
    }
  }
  return reached.set(event.node, tickOf(event) + 1);
}

class RingBuffer<T> {
  private readonly ring: T[] = [];
  private readonly capacity: number;
  private next = 0;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get size(): number {
    return this.ring.length;
  }

  /** @returns the item that made room for it, if any */
  put(item: T): T | undefined {
    const oldest = this.ring[this.next];
    this.ring[this.next] = item;
    this.next = (this.next + 1) % this.capacity;
    return oldest;
  }
}

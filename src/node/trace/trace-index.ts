import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import { Causality, MAX_INDEXED_EVENTS } from './causality.ts';
import type { ActiveFaults, AppliedFaults, TraceEvent } from './event.ts';
import { type Flight, Flights, MAX_EVENTS_PER_MESSAGE, type ReceiveEvent, type SendEvent } from './messages.ts';
import { Traffic } from './metrics.ts';
import { type RunStateInterval, type RunState, Milestones } from './milestones.ts';
import {
  type EventAccount,
  extraLevelsOf,
  samplingLevelOf,
  type BatchSummary,
  EventAccounts,
} from './batch-summary.ts';

/** A message that hasn't arrived after this time, plus any injected delay, counts as lost. No LAN is so slow. */
export const LOST_AFTER_MS: Milliseconds = 2_000;

/** How many `TraceOrder`s are kept. A lesson has a few hundred. */
export const MAX_ORDERS = 2_000;

/** An event that a protocol has added to the trace. */
export type Annotation = Extract<TraceEvent, { type: 'annotation' }>;

interface LinkLatency {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly latencyMs?: Milliseconds | undefined;
}

/**
 * A change of the room state, such as a partition, or a teacher's order to one node, such as to crash. `at` is when the
 * first node heard of it, and `node` is that node.
 */
export interface TraceOrder {
  readonly at: Milliseconds;
  readonly title: string;
  /** The version of the room state that has the change. Null for an order to `node` alone. */
  readonly version: number | null;
  readonly node: NodeId;
}

/**
 * The trace events of all nodes, as an observer such as the teacher's page collects them, indexed so that views can ask
 * what was true at any time. Events can come in any order, twice, or not at all. All times are real ones (an event's
 * `at`), not those of the nodes' clocks.
 */
export class TraceIndex {
  /** Stores the events, evicts the oldest, and knows which happened before which. */
  readonly causality: Causality;
  /** Counts each protocol's messages and bytes. */
  readonly traffic = new Traffic();
  /** Rises with every event and summary that is added, so that views can tell when to recompute. */
  changeCount = 0;
  readonly #events = new ByTime<TraceEvent>(({ at }) => at);
  readonly #annotations = new Map<string, ByTime<Annotation>>();
  /** A flight is a message's journey from its send to its arrival or loss. */
  readonly #flights = new Flights();
  readonly #flightsBySend = new Map<SendEvent, Flight>();
  /** For each node over time: whether it runs, which links it has, and which faults it's under. */
  readonly #milestones = new Milestones();
  readonly #ordersByKey = new Map<string, TraceOrder>();
  /** The keys of `ordersByKey`, by the node that reported the order first. */
  readonly #orderKeysByNode = new Map<NodeId, Set<string>>();
  /**
   * Each node's sampling level over time. At level k, a node reports one in 2^k messages, but a larger share for
   * protocols that have extra levels (`extraLevelsOf`).
   */
  readonly #eventAccounts = new EventAccounts();
  /** The latency that the current lab adds to each direction of a link, by `from>to`. */
  #labDelays: ReadonlyMap<string, Milliseconds> = new Map();
  readonly #listeners = new Set<(event: TraceEvent) => void>();

  constructor(capacity = MAX_INDEXED_EVENTS) {
    this.causality = new Causality(capacity, (event) => this.#forget(event));
  }

  /** Returns false for a duplicate. */
  add(event: TraceEvent): boolean {
    if (!this.causality.add(event)) return false;
    this.changeCount += 1;
    this.#events.add(event);
    this.traffic.add(event);
    this.#milestones.add(event);
    if (event.type === 'annotation') this.#addAnnotation(event);
    if (event.type === 'send') this.#addSend(event);
    if (event.type === 'receive') this.#addReceipt(event);
    if (event.type === 'order') this.#addOrder(event);
    for (const listener of this.#listeners) listener(event);
    return true;
  }

  /** Calls `listener` with each new event, until the returned function is called. */
  follow(listener: (event: TraceEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Adds a node's summary of a batch of events, which counts those that it didn't report. */
  addSummary(node: NodeId, summary: BatchSummary): void {
    this.changeCount += 1;
    this.#eventAccounts.add(node, summary);
    for (const [protocol, counts] of summary.leftOut) this.traffic.addLeftOut(protocol, counts);
  }

  /** For each node, how many of its events were reported, left out by sampling, or lost. */
  accounts(): ReadonlyMap<NodeId, EventAccount> {
    return this.#eventAccounts.accounts;
  }

  /** How many messages each reported one stands for, because large classes only report a sample. */
  samplingFactorOf({ node, at, protocol }: SendEvent): number {
    const level = this.#eventAccounts.levelAt(node, at);
    // The level is infinite while a node reports nothing.
    return level === Infinity ? 1 : 2 ** Math.max(0, level - extraLevelsOf(protocol));
  }

  get size(): number {
    return this.#events.size;
  }

  /** The times of the first and the last event. Null if there are none. */
  get timeRange(): { readonly from: Milliseconds; readonly to: Milliseconds } | null {
    const { first, last } = this.#events;
    return first === undefined ? null : { from: first.at, to: last!.at };
  }

  /** The events after `from`, up to and including `to`, sorted by time. */
  between(from: Milliseconds, to: Milliseconds): TraceEvent[] {
    return this.#events.between(from, to);
  }

  /** A copy of a protocol's annotations, sorted by time. That's cheap, because even a long lesson has few. */
  annotationsOf(protocol: string): Annotation[] {
    return this.#annotations.get(protocol)?.between(-Infinity, Infinity) ?? [];
  }

  after(time: Milliseconds): TraceEvent | undefined {
    return this.#events.after(time);
  }

  before(time: Milliseconds): TraceEvent | undefined {
    return this.#events.before(time);
  }

  /** Each node with its events, in the order they happened. */
  rows(): Generator<readonly [node: NodeId, events: readonly TraceEvent[]]> {
    return this.causality.rows();
  }

  nodes(): NodeId[] {
    return [...this.#milestones.nodes()];
  }

  orders(): TraceOrder[] {
    return [...this.#ordersByKey.values()].sort((a, b) => a.at - b.at);
  }

  stateAt(node: NodeId, time: Milliseconds): RunState {
    return this.#milestones.statusAt(node, time).state;
  }

  runStatesDuring(node: NodeId, from: Milliseconds, to: Milliseconds): RunStateInterval[] {
    return this.#milestones.runStatesDuring(node, from, to);
  }

  incarnationAt(node: NodeId, time: Milliseconds): number {
    return this.#milestones.statusAt(node, time).incarnation;
  }

  faultsAt(node: NodeId, time: Milliseconds): ActiveFaults {
    return this.#milestones.faultsAt(node, time);
  }

  linkOpenAt(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.#milestones.isOpen(node, peer, time);
  }

  linkRelayedAt(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.#milestones.isRelayed(node, peer, time);
  }

  /** The messages that were in flight at any time from `from` to `to`, and are known to have arrived or been lost. */
  flightsDuring(from: Milliseconds, to: Milliseconds): Flight[] {
    return this.#flights.during(from, to).filter((flight) => this.#isFateKnown(flight));
  }

  /** Without a receipt, a message only counts as lost if the receiver's sampling would have reported the receipt. */
  #isFateKnown({ arrivesAt, from, to, message, protocol, sentAt }: Flight): boolean {
    return (
      arrivesAt !== null ||
      // The sum is the highest sampling level at which this message is still reported.
      samplingLevelOf(from, message) + extraLevelsOf(protocol) >= this.#eventAccounts.levelAt(to, sentAt)
    );
  }

  #addAnnotation(annotation: Annotation): void {
    const annotations = this.#annotations.get(annotation.protocol) ?? new ByTime<Annotation>(({ at }) => at);
    this.#annotations.set(annotation.protocol, annotations);
    annotations.add(annotation);
  }

  /** Also deletes a protocol's list once it's empty, because nodes can invent any number of protocol names. */
  #removeAnnotation(annotation: Annotation): void {
    const annotations = this.#annotations.get(annotation.protocol);
    annotations?.remove(annotation);
    if (annotations?.size === 0) this.#annotations.delete(annotation.protocol);
  }

  #addSend(send: SendEvent): void {
    const receipts = this.causality.receiptsOf(send);
    const { node, to, protocol, kind, message, at } = send;
    this.#addFlight(send, {
      send,
      receipts,
      from: node,
      to,
      protocol,
      kind,
      message,
      sentAt: at,
      arrivesAt: earliestArrival(receipts),
      givenUpAt: at + LOST_AFTER_MS + this.#injectedDelayOf(send),
    });
  }

  #addReceipt(receive: ReceiveEvent): void {
    const send = this.causality.sendOf(receive);
    if (send === undefined) return;
    const flight = this.#flightsBySend.get(send)!;
    const receipts = [...flight.receipts, receive].slice(0, MAX_EVENTS_PER_MESSAGE);
    this.#flights.remove(flight);
    this.#addFlight(send, { ...flight, receipts, arrivesAt: earliestArrival(receipts) });
  }

  #addFlight(send: SendEvent, flight: Flight): void {
    this.#flightsBySend.set(send, flight);
    this.#flights.add(flight);
  }

  /** Sets the latencies of the current lab. The trace only has the faults that the teacher injects, not these. */
  setLabLatencies(rules: readonly LinkLatency[]): void {
    this.#labDelays = new Map(rules.map(({ from, to, latencyMs = 0 }) => [`${from}>${to}`, latencyMs]));
  }

  #injectedDelayOf({ node, to, at }: SendEvent): Milliseconds {
    const { links } = this.#milestones.faultsAt(node, at);
    const rule = links.length === 0 ? undefined : links.find((link) => link.to === to)?.rule;
    return (rule ? longestDelayOf(rule) : 0) + (this.#labDelays.get(`${node}>${to}`) ?? 0);
  }

  #addOrder({ node, incarnation, sequence, at, title, version }: OrderEvent): void {
    const key = version === null ? `${node}.${incarnation}.${sequence}` : `version ${version}`;
    const existing = this.#ordersByKey.get(key);
    if (existing !== undefined && existing.at <= at) return;
    if (existing !== undefined) this.#orderKeysByNode.get(existing.node)!.delete(key);
    this.#ordersByKey.set(key, { at, title, version, node });
    this.#orderKeysByNode.set(node, (this.#orderKeysByNode.get(node) ?? new Set<string>()).add(key));
    if (this.#ordersByKey.size > MAX_ORDERS) this.#evictOrder();
  }

  /** The node with the most orders loses its oldest, so a student who keeps cutting links displaces nobody else's. */
  #evictOrder(): void {
    const [node, keys] = [...this.#orderKeysByNode].reduce((a, b) => (b[1].size > a[1].size ? b : a));
    const [oldest] = keys;
    keys.delete(oldest!);
    this.#ordersByKey.delete(oldest!);
    if (keys.size === 0) this.#orderKeysByNode.delete(node);
  }

  #forget(event: TraceEvent): void {
    this.#events.remove(event);
    if (event.type === 'annotation') this.#removeAnnotation(event);
    if (event.type !== 'send') return;
    const flight = this.#flightsBySend.get(event);
    if (flight !== undefined) this.#flights.remove(flight);
    this.#flightsBySend.delete(event);
  }
}

const earliestArrival = (receipts: readonly ReceiveEvent[]): Milliseconds | null =>
  receipts.length === 0 ? null : Math.min(...receipts.map(({ at }) => at));

type OrderEvent = Extract<TraceEvent, { type: 'order' }>;

/** A long-tailed latency is rarely more than this many standard deviations above its mean. */
const MAX_DEVIATIONS = 4;

/** About the longest that a link's faults can delay a message: latency, jitter, reordering and a full queue. */
function longestDelayOf(rule: AppliedFaults): Milliseconds {
  const { bytesPerSecond } = rule;
  const numberIn = (field: string) => (typeof rule[field] === 'number' ? rule[field] : 0);
  const queueMs = typeof bytesPerSecond === 'number' ? (1_000 * numberIn('queueBytes')) / bytesPerSecond : 0;
  return numberIn('latencyMs') + MAX_DEVIATIONS * numberIn('jitterMs') + numberIn('reorderMs') + queueMs;
}

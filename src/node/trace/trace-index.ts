import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import { Causality, MAX_INDEXED_EVENTS } from './causality.ts';
import { ElectionNotes } from './election-notes.ts';
import type { ActiveFaults, AppliedFaults, TraceEvent } from './event.ts';
import { type Flight, Flights, MAX_ALIKE, type ReceiveEvent, type SendEvent } from './messages.ts';
import { Traffic } from './metrics.ts';
import { type RunStateInterval, type RunState, Milestones } from './milestones.ts';
import { type EventAccount, headStartOf, levelOf, type BatchSummary, EventAccounts } from './batch-summary.ts';

/** On a LAN, a message that takes longer than this is lost. */
export const GIVEN_UP_AFTER_MS: Milliseconds = 2_000;

/** A lesson has a few hundred changes of the network. */
export const MAX_ORDERS = 2_000;

export type NoteEvent = Extract<TraceEvent, { type: 'note' }>;

interface Latency {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly latencyMs?: Milliseconds | undefined;
}

/** A change of the network, or an order for one node. The time is when the first node heard of it. */
export interface TraceOrder {
  readonly at: Milliseconds;
  readonly title: string;
  /** Null if it was for `node` only. */
  readonly version: number | null;
  readonly node: NodeId;
}

/**
 * Everything that an observer knows about a session. Events can come in any order, duplicated and incomplete. It tells
 * what was true at any time, by the events' own `at`. README.md has TRACE-15 to TRACE-21.
 */
export class TraceIndex {
  readonly causality: Causality;
  readonly traffic = new Traffic();
  readonly elections = new ElectionNotes();
  /** Rises with every event and summary that is added, so that views can tell when to recompute. */
  changes = 0;
  private readonly events = new ByTime<TraceEvent>(({ at }) => at);
  private readonly notes = new Map<string, ByTime<NoteEvent>>();
  private readonly flights = new Flights();
  private readonly flightOf = new Map<SendEvent, Flight>();
  private readonly milestones = new Milestones();
  private readonly ordersByKey = new Map<string, TraceOrder>();
  /** The keys of `ordersByKey`, by the node that reported the order first. */
  private readonly orderKeys = new Map<NodeId, Set<string>>();
  private readonly eventAccounts = new EventAccounts();
  private labDelays: ReadonlyMap<string, Milliseconds> = new Map();
  private readonly followers = new Set<(event: TraceEvent) => void>();

  constructor(capacity = MAX_INDEXED_EVENTS) {
    this.causality = new Causality(capacity, (event) => this.forget(event));
  }

  /** Returns false for a duplicate. */
  add(event: TraceEvent): boolean {
    if (!this.causality.add(event)) return false;
    this.changes += 1;
    this.events.add(event);
    this.traffic.add(event);
    this.milestones.add(event);
    this.elections.add(event);
    if (event.type === 'note') this.addNote(event);
    if (event.type === 'send') this.sent(event);
    if (event.type === 'receive') this.received(event);
    if (event.type === 'order') this.order(event);
    for (const listener of this.followers) listener(event);
    return true;
  }

  follow(listener: (event: TraceEvent) => void): () => void {
    this.followers.add(listener);
    return () => this.followers.delete(listener);
  }

  account(node: NodeId, summary: BatchSummary): void {
    this.changes += 1;
    this.eventAccounts.add(node, summary);
    for (const [protocol, counts] of summary.leftOut) this.traffic.addLeftOut(protocol, counts);
  }

  accounts(): ReadonlyMap<NodeId, EventAccount> {
    return this.eventAccounts.accounts;
  }

  /** How many messages each reported one stands for, because large classes only report a sample. */
  samplingFactorOf({ node, at, protocol }: SendEvent): number {
    const level = this.eventAccounts.levelAt(node, at);
    return level === Infinity ? 1 : 2 ** Math.max(0, level - headStartOf(protocol));
  }

  get size(): number {
    return this.events.size;
  }

  get span(): { readonly from: Milliseconds; readonly to: Milliseconds } | null {
    const { first, last } = this.events;
    return first === undefined ? null : { from: first.at, to: last!.at };
  }

  /** After `from`, up to and including `to`, sorted by time. */
  between(from: Milliseconds, to: Milliseconds): TraceEvent[] {
    return this.events.between(from, to);
  }

  /** A protocol's notes, sorted by time. Even a long lesson has few of these. */
  notesOf(protocol: string): NoteEvent[] {
    return this.notes.get(protocol)?.between(-Infinity, Infinity) ?? [];
  }

  after(time: Milliseconds): TraceEvent | undefined {
    return this.events.after(time);
  }

  before(time: Milliseconds): TraceEvent | undefined {
    return this.events.before(time);
  }

  rows(): Generator<readonly [node: NodeId, events: readonly TraceEvent[]]> {
    return this.causality.rows();
  }

  nodes(): NodeId[] {
    return [...this.milestones.nodes()];
  }

  orders(): TraceOrder[] {
    return [...this.ordersByKey.values()].sort((a, b) => a.at - b.at);
  }

  stateAt(node: NodeId, time: Milliseconds): RunState {
    return this.milestones.statusAt(node, time).state;
  }

  runStatesDuring(node: NodeId, from: Milliseconds, to: Milliseconds): RunStateInterval[] {
    return this.milestones.runStatesDuring(node, from, to);
  }

  incarnationAt(node: NodeId, time: Milliseconds): number {
    return this.milestones.statusAt(node, time).incarnation;
  }

  faultsAt(node: NodeId, time: Milliseconds): ActiveFaults {
    return this.milestones.faultsAt(node, time);
  }

  linkOpenAt(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.milestones.isOpen(node, peer, time);
  }

  linkRelayedAt(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.milestones.isRelayed(node, peer, time);
  }

  /** Why a link closed. Empty if it hasn't closed, null if this end never had it. */
  linkCloseReason(node: NodeId, peer: NodeId, time: Milliseconds): string | null {
    return this.milestones.closeReason(node, peer, time);
  }

  /** The messages that were in flight at any time from `from` to `to`, if their fate is known. */
  flightsDuring(from: Milliseconds, to: Milliseconds): Flight[] {
    return this.flights.during(from, to).filter((flight) => this.isFateKnown(flight));
  }

  /** If the receiver didn't report this message, nobody can say that it was lost. */
  private isFateKnown({ arrivesAt, from, to, message, protocol, sentAt }: Flight): boolean {
    return (
      arrivesAt !== null || levelOf(from, message) + headStartOf(protocol) >= this.eventAccounts.levelAt(to, sentAt)
    );
  }

  private addNote(note: NoteEvent): void {
    const notes = this.notes.get(note.protocol) ?? new ByTime<NoteEvent>(({ at }) => at);
    this.notes.set(note.protocol, notes);
    notes.add(note);
  }

  /** Also deletes a protocol's list once it's empty, because nodes can invent any number of protocol names. */
  private removeNote(note: NoteEvent): void {
    const notes = this.notes.get(note.protocol);
    notes?.remove(note);
    if (notes?.size === 0) this.notes.delete(note.protocol);
  }

  private sent(send: SendEvent): void {
    const receipts = this.causality.receiptsOf(send);
    const { node, incarnation, to, protocol, kind, message, bytes, at } = send;
    this.addFlight(send, {
      key: `${node}.${incarnation}.${message}>${to}`,
      send,
      receipts,
      from: node,
      to,
      protocol,
      kind,
      message,
      bytes,
      sentAt: at,
      arrivesAt: firstOf(receipts),
      givenUpAt: at + GIVEN_UP_AFTER_MS + this.delayOf(send),
    });
  }

  private received(receive: ReceiveEvent): void {
    const send = this.causality.sendOf(receive);
    if (send === undefined) return;
    const flight = this.flightOf.get(send)!;
    const receipts = [...flight.receipts, receive].slice(0, MAX_ALIKE);
    this.flights.remove(flight);
    this.addFlight(send, { ...flight, receipts, arrivesAt: firstOf(receipts) });
  }

  private addFlight(send: SendEvent, flight: Flight): void {
    this.flightOf.set(send, flight);
    this.flights.add(flight);
  }

  /** Sets the link rules of the current lab. Nodes only record those of the teacher. */
  playUnder(rules: readonly Latency[]): void {
    this.labDelays = new Map(rules.map(({ from, to, latencyMs = 0 }) => [`${from}>${to}`, latencyMs]));
  }

  private delayOf({ node, to, at }: SendEvent): Milliseconds {
    const { links } = this.milestones.faultsAt(node, at);
    const rule = links.length === 0 ? undefined : links.find((link) => link.to === to)?.rule;
    return (rule ? longestDelayOf(rule) : 0) + (this.labDelays.get(`${node}>${to}`) ?? 0);
  }

  private order({ node, incarnation, sequence, at, title, version }: OrderEvent): void {
    const key = version === null ? `${node}.${incarnation}.${sequence}` : `version ${version}`;
    const known = this.ordersByKey.get(key);
    if (known !== undefined && known.at <= at) return;
    if (known !== undefined) this.orderKeys.get(known.node)!.delete(key);
    this.ordersByKey.set(key, { at, title, version, node });
    this.orderKeys.set(node, (this.orderKeys.get(node) ?? new Set<string>()).add(key));
    if (this.ordersByKey.size > MAX_ORDERS) this.forgetAnOrder();
  }

  /** The node with the most orders loses its oldest, so a student who cuts links all the time displaces nobody else's. */
  private forgetAnOrder(): void {
    const [node, keys] = [...this.orderKeys].reduce((most, each) => (each[1].size > most[1].size ? each : most));
    const [oldest] = keys;
    keys.delete(oldest!);
    this.ordersByKey.delete(oldest!);
    if (keys.size === 0) this.orderKeys.delete(node);
  }

  private forget(event: TraceEvent): void {
    this.events.remove(event);
    if (event.type === 'note') this.removeNote(event);
    if (event.type !== 'send') return;
    const flight = this.flightOf.get(event);
    if (flight !== undefined) this.flights.remove(flight);
    this.flightOf.delete(event);
  }
}

const firstOf = (receipts: readonly ReceiveEvent[]): Milliseconds | null =>
  receipts.length === 0 ? null : Math.min(...receipts.map(({ at }) => at));

type OrderEvent = Extract<TraceEvent, { type: 'order' }>;

/** A long-tailed latency is rarely more than this many standard deviations above its mean. */
const MAX_DEVIATIONS = 4;

function longestDelayOf(rule: AppliedFaults): Milliseconds {
  const { bytesPerSecond } = rule;
  const figure = (field: string) => (typeof rule[field] === 'number' ? rule[field] : 0);
  const queueMs = typeof bytesPerSecond === 'number' ? (1_000 * figure('queueBytes')) / bytesPerSecond : 0;
  return figure('latencyMs') + MAX_DEVIATIONS * figure('jitterMs') + figure('reorderMs') + queueMs;
}

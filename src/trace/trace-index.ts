import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import { Causality, MAX_INDEXED_EVENTS } from './causality.ts';
import { ElectionNotes } from './election-notes.ts';
import type { ActiveFaults, AppliedFaults, TraceEvent } from './event.ts';
import { type Flight, Flights, type ReceiveEvent, type SendEvent } from './messages.ts';
import { Traffic } from './metrics.ts';
import { type LifeInterval, type LifeState, Milestones } from './milestones.ts';
import { type Account, headStartOf, levelOf, type BatchSummary, EventAccounts } from './batch-summary.ts';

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
export interface Order {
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
  changes = 0;
  private readonly events = new ByTime<TraceEvent>(({ at }) => at);
  private readonly notes = new Map<string, ByTime<NoteEvent>>();
  private readonly flights = new Flights();
  private readonly flightOf = new Map<SendEvent, Flight>();
  private readonly milestones = new Milestones();
  private readonly told = new Map<string, Order>();
  private readonly telling = new EventAccounts();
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
    if (event.type === 'note') this.noted(event);
    if (event.type === 'send') this.sent(event);
    if (event.type === 'receive') this.received(event);
    if (event.type === 'order') this.order(event);
    for (const take of this.followers) take(event);
    return true;
  }

  follow(take: (event: TraceEvent) => void): () => void {
    this.followers.add(take);
    return () => this.followers.delete(take);
  }

  account(node: NodeId, told: BatchSummary): void {
    this.changes += 1;
    this.telling.add(node, told);
    for (const [protocol, left] of told.leftOut) this.traffic.addLeftOut(protocol, left);
  }

  accounts(): ReadonlyMap<NodeId, Account> {
    return this.telling.accounts;
  }

  /** How many messages each reported one stands for, because large classes only report a sample. */
  messagesPerToldOne({ node, at, protocol }: SendEvent): number {
    const level = this.telling.levelAt(node, at);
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

  /** Sorted by time. A long lesson has few of these. */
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

  orders(): Order[] {
    return [...this.told.values()].sort((a, b) => a.at - b.at);
  }

  stateAt(node: NodeId, time: Milliseconds): LifeState {
    return this.milestones.lifeAt(node, time).state;
  }

  livesDuring(node: NodeId, from: Milliseconds, to: Milliseconds): LifeInterval[] {
    return this.milestones.livesDuring(node, from, to);
  }

  incarnationAt(node: NodeId, time: Milliseconds): number {
    return this.milestones.lifeAt(node, time).incarnation;
  }

  burdensAt(node: NodeId, time: Milliseconds): ActiveFaults {
    return this.milestones.burdensAt(node, time);
  }

  linkOpenAt(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.milestones.isOpen(node, peer, time);
  }

  linkRelayedAt(node: NodeId, peer: NodeId, time: Milliseconds): boolean {
    return this.milestones.isRelayed(node, peer, time);
  }

  /** Empty if it hasn't closed, null if this end never had it. */
  linkClosedFor(node: NodeId, peer: NodeId, time: Milliseconds): string | null {
    return this.milestones.closedFor(node, peer, time);
  }

  /** On their way at any time from `from` to `to`, if their fate is known. */
  flightsDuring(from: Milliseconds, to: Milliseconds): Flight[] {
    return this.flights.during(from, to).filter((flight) => this.isTold(flight));
  }

  /** If the receiver didn't report this message, nobody can say that it was lost. */
  private isTold({ arrivesAt, from, to, message, protocol, sentAt }: Flight): boolean {
    return arrivesAt !== null || levelOf(from, message) + headStartOf(protocol) >= this.telling.levelAt(to, sentAt);
  }

  private noted(note: NoteEvent): void {
    const notes = this.notes.get(note.protocol) ?? new ByTime<NoteEvent>(({ at }) => at);
    this.notes.set(note.protocol, notes);
    notes.add(note);
  }

  /** Nodes can name any protocol, so empty lists must go, too. */
  private unnoted(note: NoteEvent): void {
    const notes = this.notes.get(note.protocol);
    notes?.remove(note);
    if (notes?.size === 0) this.notes.delete(note.protocol);
  }

  private sent(send: SendEvent): void {
    const receipts = this.causality.receiptsOf(send);
    const { node, incarnation, to, protocol, kind, message, bytes, at } = send;
    this.fly(send, {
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
    const receipts = [...flight.receipts, receive];
    this.flights.remove(flight);
    this.fly(send, { ...flight, receipts, arrivesAt: firstOf(receipts) });
  }

  private fly(send: SendEvent, flight: Flight): void {
    this.flightOf.set(send, flight);
    this.flights.add(flight);
  }

  /** Sets the link rules of the current lab. Nodes only record those of the teacher. */
  playUnder(rules: readonly Latency[]): void {
    this.labDelays = new Map(rules.map(({ from, to, latencyMs = 0 }) => [`${from}>${to}`, latencyMs]));
  }

  private delayOf({ node, to, at }: SendEvent): Milliseconds {
    const { links } = this.milestones.burdensAt(node, at);
    const rule = links.length === 0 ? undefined : links.find((link) => link.to === to)?.rule;
    return (rule ? longestDelayOf(rule) : 0) + (this.labDelays.get(`${node}>${to}`) ?? 0);
  }

  private order({ node, incarnation, sequence, at, title, version }: OrderEvent): void {
    const key = version === null ? `${node}.${incarnation}.${sequence}` : `version ${version}`;
    const known = this.told.get(key);
    if (known !== undefined && known.at <= at) return;
    if (known === undefined && this.told.size >= MAX_ORDERS) {
      this.told.delete(this.told.keys().next().value!);
    }
    this.told.set(key, { at, title, version, node });
  }

  private forget(event: TraceEvent): void {
    this.events.remove(event);
    if (event.type === 'note') this.unnoted(event);
    if (event.type !== 'send') return;
    const flight = this.flightOf.get(event);
    if (flight !== undefined) this.flights.remove(flight);
    this.flightOf.delete(event);
  }
}

const firstOf = (receipts: readonly ReceiveEvent[]): Milliseconds | null =>
  receipts.length === 0 ? null : Math.min(...receipts.map(({ at }) => at));

type OrderEvent = Extract<TraceEvent, { type: 'order' }>;

/** Long-tailed latencies are rarely further above the mean. */
const SPREADS = 4;

function longestDelayOf(rule: AppliedFaults): Milliseconds {
  const { bytesPerSecond } = rule;
  const figure = (field: string) => (typeof rule[field] === 'number' ? rule[field] : 0);
  const queueMs = typeof bytesPerSecond === 'number' ? (1_000 * figure('queueBytes')) / bytesPerSecond : 0;
  return figure('latencyMs') + SPREADS * figure('jitterMs') + figure('reorderMs') + queueMs;
}

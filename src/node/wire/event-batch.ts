import * as v from 'valibot';
import { baseTickOf, MAX_VECTOR_ENTRIES } from '../clocks/event-clock.ts';
import { eventSchema, isVectorEntry } from '../trace/event-schema.ts';
import type { EventBody, TraceEvent } from '../trace/event.ts';
import { MAX_COUNTED_PROTOCOLS, type LeftOutCounts } from '../trace/metrics.ts';
import { tickOf } from '../trace/node-history.ts';
import { MAX_SAMPLING_LEVEL } from '../trace/batch-summary.ts';
import { type Milliseconds, NODE_ID_LENGTH, type NodeId } from '../vocabulary.ts';
import { decodeBody, encodeBody, encodedBytes } from './frame.ts';
import { MAX_BATCH_BYTES } from './link-messages.ts';

/**
 * The compact encoding in which a node sends its trace events to an observer, such as the teacher's page. Clocks are
 * delta-encoded from event to event, and a batch lists each node id of its vector clocks once. A time that repeats another
 * is left out. An event takes about 60 bytes.
 */

/** Events of one node on their way to an observer. */
export interface EventBatch {
  /** By the real clock of the node's machine, without injected clock faults. */
  readonly sentAt: Milliseconds;
  /** The sampling level: only one in 2^level messages is reported, or more for protocols that matter most. */
  readonly level: number;
  /** How many earlier events the node had to discard before it could report them. */
  readonly lost: number;
  /** The messages that sampling has left out since the previous batch, by protocol. */
  readonly leftOut: ReadonlyMap<string, LeftOutCounts>;
  readonly events: readonly TraceEvent[];
}

/** An observer handles a whole batch at once, and a larger one would block its page. */
export const MAX_BATCH_EVENTS = 250;

/** A larger event is skipped. The limit is about half a batch, which leaves room for other events. */
export const MAX_EVENT_BYTES = 32 * 1024;

/** The fields of each type of event, in the order in which they're encoded. */
const FIELDS_BY_TYPE = {
  start: [],
  stop: [],
  restart: ['entries'],
  crash: [],
  pause: ['lengthMs'],
  resume: ['pausedMs', 'lost'],
  store: ['write', 'entries', 'bytes'],
  send: ['to', 'protocol', 'kind', 'message', 'bytes', 'detail'],
  receive: ['from', 'protocol', 'message', 'bytes'],
  drop: ['peer', 'protocol', 'reason'],
  up: ['peer'],
  down: ['peer', 'reason'],
  order: ['title', 'version', 'under'],
  quarantine: ['peer', 'untilMonotonic'],
  annotation: ['protocol', 'kind', 'detail'],
} satisfies {
  [T in EventBody['type']]: readonly Exclude<keyof Extract<EventBody, { type: T }>, 'type'>[];
};
const EVENT_TYPES = Object.keys(FIELDS_BY_TYPE) as readonly EventBody['type'][];

/** Looking an event's schema up is quicker than letting the variant try its options in turn. */
const SCHEMA_BY_TYPE = new Map(eventSchema.options.map((option) => [option.entries.type.literal, option]));

const countSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const batchSchema = v.tuple([
  v.pipe(v.number(), v.finite()),
  v.pipe(countSchema, v.maxValue(MAX_SAMPLING_LEVEL)),
  countSchema,
  v.pipe(
    v.array(v.tuple([v.string(), countSchema, countSchema, countSchema, countSchema])),
    v.maxLength(MAX_COUNTED_PROTOCOLS),
  ),
  v.array(v.string()),
  v.pipe(v.array(v.instance(Uint8Array)), v.maxLength(MAX_BATCH_EVENTS)),
]);

/** What an event's clocks are encoded relative to: the previous event, if it's of the same incarnation (start). */
type Baseline = Pick<TraceEvent, 'incarnation' | 'sequence' | 'lamport' | 'vector'> &
  Partial<Pick<TraceEvent, 'at' | 'monotonic'>>;
const zeroBaseline = (incarnation: number): Baseline => ({ incarnation, sequence: 0, lamport: 0, vector: {} });

/**
 * A batch only takes over the vector of the batch before, and a changed entry is sent whole. So if an observer has
 * missed a batch, some entries are out of date, which can hide an order but not invent one.
 */
function baselineAfter(lastEvent: TraceEvent | undefined): Baseline {
  return { ...zeroBaseline(lastEvent?.incarnation ?? 0), vector: lastEvent?.vector ?? {} };
}

/** Generous room for a batch's array headers. */
const ENVELOPE_BYTES = 20;
/** MessagePack's header of a byte string of up to 64 KiB. */
const BIN_HEADER_BYTES = 3;

/**
 * Encodes as many of the events as fit into one batch. `taken` says how many were consumed, and `tooLarge` how many of
 * those were skipped because they fit into no batch.
 *
 * @param events of one node, in order
 * @param lastEvent the last one of the batch before, if this observer was sent any
 */
export function encodeEventBatch(
  { sentAt, level, lost, leftOut }: Omit<EventBatch, 'events'>,
  events: readonly TraceEvent[],
  lastEvent?: TraceEvent,
) {
  const ids = new Map<string, number>();
  const leftOutRows = Array.from(leftOut, ([protocol, counts]) => [
    protocol,
    counts.sent,
    counts.sentBytes,
    counts.received,
    counts.receivedBytes,
  ]);
  const header = [sentAt, level, lost, leftOutRows];
  const encodedEvents: Uint8Array[] = [];
  let freeBytes = MAX_BATCH_BYTES - encodedBytes(header) - ENVELOPE_BYTES;
  let previous = baselineAfter(lastEvent);
  let taken = 0;
  let tooLarge = 0;
  for (const event of events) {
    const knownIdCount = ids.size;
    const bytes = encodeEvent(event, previous, ids);
    const isTooLarge = bytes.length > MAX_EVENT_BYTES;
    const neededBytes = bytes.length + BIN_HEADER_BYTES + (ids.size - knownIdCount) * (NODE_ID_LENGTH + 1);
    const isFull = neededBytes > freeBytes || encodedEvents.length === MAX_BATCH_EVENTS;
    // Remove the node ids that this event added to the batch's table, since the event isn't sent.
    if (isTooLarge || isFull) for (const id of [...ids.keys()].slice(knownIdCount)) ids.delete(id);
    if (isTooLarge) {
      tooLarge += 1;
    } else {
      if (isFull) break;
      freeBytes -= neededBytes;
      encodedEvents.push(bytes);
      previous = lastEvent = event;
    }
    taken += 1;
  }
  return { bytes: encodeBody([...header, [...ids.keys()], encodedEvents]), taken, tooLarge, lastEvent };
}

/** @param ids the batch's table of node ids, each with its index. New ids are added to it. */
function encodeEvent(event: TraceEvent, previous: Baseline, ids: Map<string, number>): Uint8Array {
  const { node, type, incarnation, sequence, lamport, vector, at, wallClockMs, monotonic } = event;
  // A node's own entry in its vector clock, its tick, must follow from the incarnation and the sequence number.
  if (vector[node] !== tickOf(event)) throw new RangeError(`${node}: a vector without its tick`);
  const baseline = incarnation === previous.incarnation ? previous : zeroBaseline(incarnation);
  // Pairs of an index into `ids` and the new value of that entry. The node's own entry is left out.
  const vectorChanges: number[] = [];
  const addChange = (id: string) => {
    if (id === node || vector[id] === baseline.vector[id]) return;
    if (!ids.has(id)) ids.set(id, ids.size);
    vectorChanges.push(ids.get(id)!, vector[id] ?? 0);
  };
  for (const id in vector) addChange(id);
  // A full vector clock evicts entries. They're encoded as falling to zero.
  for (const id in baseline.vector) if (vector[id] === undefined) addChange(id);
  const counters = [incarnation, sequence - baseline.sequence, lamport - baseline.lamport];
  const fields = FIELDS_BY_TYPE[type].map((field) => (event as unknown as Record<string, unknown>)[field]);
  // Only an event's last field can be optional.
  if (fields.at(-1) === undefined) fields.pop();
  // The events of one step share their times, and the wall clock shows the true time unless somebody has set it.
  const times = [unless(at, baseline.at), unless(wallClockMs, at), unless(monotonic, baseline.monotonic)];
  return encodeBody([EVENT_TYPES.indexOf(type), ...counters, ...times, vectorChanges, ...fields]);
}

const unless = (time: Milliseconds, known: Milliseconds | undefined) => (time === known ? null : time);

/**
 * Undefined for anything malformed. Events are checked with the same schema as those in a trace file.
 *
 * @param lastEvent the last one that was decoded for this node
 */
export function decodeEventBatch(bytes: Uint8Array, node: NodeId, lastEvent?: TraceEvent): EventBatch | undefined {
  const body = decodeBody(bytes);
  if (!body.ok) return undefined;
  const batch = v.safeParse(batchSchema, body.value, { abortEarly: true });
  if (!batch.success) return undefined;
  const [sentAt, level, lost, leftOutRows, ids, encodedEvents] = batch.output;
  const events: TraceEvent[] = [];
  let previous = baselineAfter(lastEvent);
  for (const bytes of encodedEvents) {
    const event = decodeEvent(bytes, node, previous, ids);
    if (event === undefined) return undefined;
    events.push((previous = event));
  }
  const leftOut = new Map(
    leftOutRows.map(([protocol, sent, sentBytes, received, receivedBytes]) => [
      protocol,
      { sent, sentBytes, received, receivedBytes },
    ]),
  );
  return { sentAt, level, lost, leftOut, events };
}

function decodeEvent(
  bytes: Uint8Array,
  node: NodeId,
  previous: Baseline,
  ids: readonly string[],
): TraceEvent | undefined {
  const body = decodeBody(bytes);
  if (!body.ok || !Array.isArray(body.value)) return undefined;
  const [typeIndex, incarnation, sequenceDelta, lamportDelta, at, wallClockMs, monotonic, vectorChanges, ...fields] =
    body.value;
  const numbers = [
    typeIndex,
    incarnation,
    sequenceDelta,
    lamportDelta,
    // Null makes the check below fail.
    ...(Array.isArray(vectorChanges) ? vectorChanges : [null]),
  ];
  const type = EVENT_TYPES[typeIndex];
  if (type === undefined || !numbers.every((value) => typeof value === 'number')) return undefined;
  const baseline = incarnation === previous.incarnation ? previous : zeroBaseline(incarnation);
  const sequence = baseline.sequence + sequenceDelta;
  const lamport = baseline.lamport + lamportDelta;
  const vector: { [id: string]: number } = { ...baseline.vector };
  for (let i = 0; i < vectorChanges.length; i += 2) {
    const id = ids[vectorChanges[i]];
    if (id === undefined || id === node) return undefined;
    const tick = vectorChanges[i + 1];
    if (!isVectorEntry(id, tick)) return undefined;
    if (tick === 0) delete vector[id];
    else vector[id] = tick;
  }
  vector[node] = baseTickOf(incarnation) + sequence;
  if (Object.keys(vector).length > MAX_VECTOR_ENTRIES) return undefined;
  const event: { [field: string]: unknown } = {
    node,
    incarnation,
    sequence,
    lamport,
    // Its changes are checked above, which is much quicker than checking all of its entries again.
    vector: {},
    at: at ?? baseline.at,
    wallClockMs: wallClockMs ?? at ?? baseline.at,
    monotonic: monotonic ?? baseline.monotonic,
    type,
  };
  FIELDS_BY_TYPE[type].slice(0, fields.length).forEach((field, i) => (event[field] = fields[i]));
  const parsed = v.safeParse(SCHEMA_BY_TYPE.get(type)!, event, { abortEarly: true });
  return parsed.success ? Object.assign(parsed.output, { vector }) : undefined;
}

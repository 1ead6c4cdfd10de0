import * as v from 'valibot';
import { firstTick } from '../clocks/vector-clock.ts';
import { eventSchema } from '../trace/event-schema.ts';
import type { Happening, TraceEvent } from '../trace/event.ts';
import { MAX_COUNTED_PROTOCOLS, type LeftOut } from '../trace/metrics.ts';
import { tickOf } from '../trace/timeline.ts';
import { MAX_SAMPLING_LEVEL } from '../trace/batch-summary.ts';
import { type Milliseconds, NODE_ID_LENGTH, type NodeId } from '../vocabulary.ts';
import { decodeBody, encodeBody, encodedBytes } from './frame.ts';
import { MAX_BATCH_BYTES } from './link-messages.ts';

/** Events of one node on their way to an observer. */
export interface EventBatch {
  /** By the true time of the node's machine. */
  readonly sentAt: Milliseconds;
  /** The batch contains one in 2^level messages. */
  readonly level: number;
  /** How many earlier events are lost for good. */
  readonly lost: number;
  /** The messages that sampling has left out since the previous batch, by protocol. */
  readonly leftOut: ReadonlyMap<string, LeftOut>;
  readonly events: readonly TraceEvent[];
}

/** An observer handles a whole batch at once, and a larger one would block its page. */
export const MAX_BATCH_EVENTS = 250;

/** Leaves room for others in the same batch. */
export const MAX_EVENT_BYTES = 32 * 1024;

/** The fields of each type of event, in the order in which they're encoded. */
const FIELDS = {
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
  note: ['protocol', 'kind', 'detail'],
} satisfies {
  [T in Happening['type']]: readonly Exclude<keyof Extract<Happening, { type: T }>, 'type'>[];
};
const TYPES = Object.keys(FIELDS) as readonly Happening['type'][];

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const leftOutSchema = v.object({ sent: count, sentBytes: count, received: count, receivedBytes: count });
const batchSchema = v.object({
  sentAt: v.pipe(v.number(), v.finite()),
  level: v.pipe(count, v.maxValue(MAX_SAMPLING_LEVEL)),
  lost: count,
  leftOut: v.pipe(v.array(v.tuple([v.string(), leftOutSchema])), v.maxLength(MAX_COUNTED_PROTOCOLS)),
  ids: v.array(v.string()),
  events: v.pipe(v.array(v.instance(Uint8Array)), v.maxLength(MAX_BATCH_EVENTS)),
});

/** Each event is written as a difference to the previous one of its incarnation. */
type Before = Pick<TraceEvent, 'incarnation' | 'sequence' | 'lamport' | 'vector'>;
const beginningOf = (incarnation: number): Before => ({
  incarnation,
  sequence: 0,
  lamport: 0,
  vector: {},
});

/** @param events of one node, in order */
export function encodeEventBatch({ leftOut, ...head }: Omit<EventBatch, 'events'>, events: readonly TraceEvent[]) {
  const ids = new Map<string, number>();
  const rest = { ...head, leftOut: [...leftOut] };
  const written: Uint8Array[] = [];
  let freeBytes = MAX_BATCH_BYTES - encodedBytes(rest) - 100;
  let before = beginningOf(0);
  /** How many of the events were consumed. The rest don't fit into this batch. */
  let taken = 0;
  /** How many events fit into no batch, and are missing. */
  let tooLarge = 0;
  for (const event of events) {
    const known = ids.size;
    const bytes = encodeEvent(event, before, ids);
    const isTooLarge = bytes.length > MAX_EVENT_BYTES;
    const size = bytes.length + 3 + (ids.size - known) * (NODE_ID_LENGTH + 1);
    const isFull = size > freeBytes || written.length === MAX_BATCH_EVENTS;
    // Remove the node ids that this event added to the batch's table, since the event isn't sent.
    if (isTooLarge || isFull) for (const id of [...ids.keys()].slice(known)) ids.delete(id);
    if (isTooLarge) {
      tooLarge += 1;
    } else {
      if (isFull) break;
      freeBytes -= size;
      written.push(bytes);
      before = event;
    }
    taken += 1;
  }
  return { bytes: encodeBody({ ...rest, ids: [...ids.keys()], events: written }), taken, tooLarge };
}

function encodeEvent(event: TraceEvent, before: Before, ids: Map<string, number>): Uint8Array {
  const { node, type, incarnation, sequence, lamport, vector, at, wall, monotonic } = event;
  if (vector[node] !== tickOf(event)) throw new RangeError(`${node}: a vector without its tick`);
  const from = incarnation === before.incarnation ? before : beginningOf(incarnation);
  // The node's own entry isn't needed, because it follows from its tick.
  const vectorDeltas: number[] = [];
  const compare = (id: string) => {
    if (id === node || vector[id] === from.vector[id]) return;
    if (!ids.has(id)) ids.set(id, ids.size);
    vectorDeltas.push(ids.get(id)!, (vector[id] ?? 0) - (from.vector[id] ?? 0));
  };
  for (const id in vector) compare(id);
  // A full clock drops entries: they fall to zero.
  for (const id in from.vector) if (vector[id] === undefined) compare(id);
  const steps = [incarnation, sequence - from.sequence, lamport - from.lamport];
  const fields = FIELDS[type].map((field) => (event as unknown as Record<string, unknown>)[field]);
  // Only an event's last field can be optional.
  if (fields.at(-1) === undefined) fields.pop();
  return encodeBody([TYPES.indexOf(type), ...steps, at, wall, monotonic, vectorDeltas, ...fields]);
}

/** Undefined for anything malformed. Valid events also fit into a trace file. */
export function decodeEventBatch(bytes: Uint8Array, node: NodeId): EventBatch | undefined {
  const body = decodeBody(bytes);
  if (!body.ok) return undefined;
  const batch = v.safeParse(batchSchema, body.value, { abortEarly: true });
  if (!batch.success) return undefined;
  const { leftOut, ids, events: written, ...head } = batch.output;
  const events: TraceEvent[] = [];
  let before = beginningOf(0);
  for (const bytes of written) {
    const event = decodeEvent(bytes, node, before, ids);
    if (event === undefined) return undefined;
    events.push((before = event));
  }
  return { ...head, leftOut: new Map(leftOut), events };
}

function decodeEvent(bytes: Uint8Array, node: NodeId, before: Before, ids: readonly string[]): TraceEvent | undefined {
  const body = decodeBody(bytes);
  if (!body.ok || !Array.isArray(body.value)) return undefined;
  const [place, incarnation, steps, ticks, at, wall, monotonic, vectorDeltas, ...fields] = body.value;
  const numbers = [place, incarnation, steps, ticks, ...(Array.isArray(vectorDeltas) ? vectorDeltas : [null])];
  const type = TYPES[place];
  if (type === undefined || !numbers.every((one) => typeof one === 'number')) return undefined;
  const from = incarnation === before.incarnation ? before : beginningOf(incarnation);
  const sequence = from.sequence + steps;
  const lamport = from.lamport + ticks;
  const vector: { [id: string]: number } = { ...from.vector };
  for (let i = 0; i < vectorDeltas.length; i += 2) {
    const id = ids[vectorDeltas[i]];
    if (id === undefined || id === node) return undefined;
    const tick = (vector[id] ?? 0) + vectorDeltas[i + 1];
    if (tick === 0 && id in vector) delete vector[id];
    else vector[id] = tick;
  }
  vector[node] = firstTick(incarnation) + sequence;
  const event: { [field: string]: unknown } = {
    node,
    incarnation,
    sequence,
    lamport,
    vector,
    at,
    wall,
    monotonic,
    type,
  };
  FIELDS[type].slice(0, fields.length).forEach((field, i) => (event[field] = fields[i]));
  const parsed = v.safeParse(eventSchema, event, { abortEarly: true });
  return parsed.success ? parsed.output : undefined;
}

import * as v from 'valibot';
import { MAX_INCARNATION, MAX_VECTOR_ENTRIES, TICKS_PER_INCARNATION } from '../clocks/event-clock.ts';
import { NODE_ID_PATTERN, type NodeId } from '../vocabulary.ts';
import { type AppliedFaults, DROP_REASONS, type TraceEvent } from './event.ts';

/**
 * The schema of a `TraceEvent`, for events that come from another tab or from a file. `event.ts` explains the fields.
 * Unknown fields are rejected, because they would be lost when the event is encoded again.
 */

const nodeId = v.custom<NodeId>((x) => typeof x === 'string' && NODE_ID_PATTERN.test(x), 'must be a node id');
const count = v.pipe(v.number('must be a number'), v.safeInteger('must be whole'), v.minValue(0));
const countFromOne = v.pipe(count, v.minValue(1, 'must be 1 or more'));
const text = v.string('must be a text');
const milliseconds = v.number('must be a number');

export const isVectorEntry = (id: string, tick: unknown): boolean =>
  NODE_ID_PATTERN.test(id) && Number.isSafeInteger(tick) && Number(tick) >= 0;

const vector = v.custom<TraceEvent['vector']>(
  (x) =>
    isPlainObject(x) &&
    Object.keys(x).length <= MAX_VECTOR_ENTRIES &&
    Object.entries(x).every(([id, tick]) => isVectorEntry(id, tick)),
  `must be up to ${MAX_VECTOR_ENTRIES} whole numbers by node id`,
);

type Detail = Extract<TraceEvent, { type: 'annotation' }>['detail'];

const detail = v.custom<Detail>(
  (x) =>
    isPlainObject(x) &&
    Object.values(x).every((value) => value === null || ['string', 'number', 'boolean'].includes(typeof value)),
  'must be texts, numbers, booleans and nulls by name',
);

const faults = v.custom<AppliedFaults>(
  (x) => isPlainObject(x) && Object.values(x).every((value) => ['string', 'number', 'boolean'].includes(typeof value)),
  'must be texts, numbers and booleans by name',
);

function isPlainObject(x: unknown): x is { readonly [key: string]: unknown } {
  return typeof x === 'object' && x !== null && !Array.isArray(x);
}

const stampFields = {
  node: nodeId,
  incarnation: v.pipe(countFromOne, v.maxValue(MAX_INCARNATION)),
  sequence: v.pipe(countFromOne, v.maxValue(TICKS_PER_INCARNATION - 1)),
  lamport: count,
  vector,
  at: milliseconds,
  wallClockMs: milliseconds,
  monotonic: milliseconds,
};

/** `message` is the sender's sequence number for the message. */
const messageFields = { ...stampFields, protocol: text, message: countFromOne, bytes: count };

const eventOfType = <Type extends TraceEvent['type'], Fields extends v.ObjectEntries>(type: Type, fields: Fields) =>
  v.strictObject({ ...stampFields, type: v.literal(type), ...fields });

export const eventSchema = v.variant(
  'type',
  [
    // The options are tried in order, so the most frequent come first.
    v.strictObject({
      ...messageFields,
      type: v.literal('send'),
      to: nodeId,
      kind: text,
      detail: v.exactOptional(detail),
    }),
    v.strictObject({ ...messageFields, type: v.literal('receive'), from: nodeId }),
    eventOfType('annotation', { protocol: text, kind: text, detail }),
    eventOfType('store', { write: countFromOne, entries: count, bytes: count }),
    eventOfType('start', {}),
    eventOfType('stop', {}),
    eventOfType('restart', { entries: count }),
    eventOfType('crash', {}),
    eventOfType('pause', { lengthMs: v.nullable(milliseconds) }),
    eventOfType('resume', { pausedMs: milliseconds, lost: count }),
    eventOfType('drop', { peer: nodeId, protocol: text, reason: v.picklist(DROP_REASONS, 'must be a reason') }),
    eventOfType('up', { peer: nodeId }),
    eventOfType('down', { peer: nodeId, reason: text }),
    // Somebody has injected or healed a fault. `under` has the faults that the node is under from then on.
    eventOfType('order', {
      title: text,
      version: v.nullable(count),
      under: v.nullable(
        v.strictObject({
          links: v.pipe(v.array(v.strictObject({ to: nodeId, rule: faults })), v.readonly()),
          node: faults,
        }),
      ),
    }),
    eventOfType('quarantine', { peer: nodeId, untilMonotonic: milliseconds }),
  ],
  'must be the name of an event',
);

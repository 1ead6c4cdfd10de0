import * as v from 'valibot';
import { MAX_INCARNATION, MAX_VECTOR_ENTRIES, TICKS_PER_INCARNATION } from '../clocks/vector-clock.ts';
import { NODE_ID_PATTERN, type NodeId } from '../vocabulary.ts';
import { type AppliedFaults, DROP_REASONS, type TraceEvent } from './event.ts';

/** Unknown fields are rejected, because they couldn't be kept. */

const nodeId = v.custom<NodeId>((x) => typeof x === 'string' && NODE_ID_PATTERN.test(x), 'must be a node id');
const count = v.pipe(v.number('must be a number'), v.safeInteger('must be whole'), v.minValue(0));
const ordinal = v.pipe(count, v.minValue(1, 'must be 1 or more'));
const text = v.string('must be a text');
const milliseconds = v.number('must be a number');

const vector = v.custom<TraceEvent['vector']>(
  (x) =>
    isPlainObject(x) &&
    Object.keys(x).length <= MAX_VECTOR_ENTRIES &&
    Object.entries(x).every(
      ([id, tick]) => NODE_ID_PATTERN.test(id) && Number.isSafeInteger(tick) && Number(tick) >= 0,
    ),
  `must be up to ${MAX_VECTOR_ENTRIES} whole numbers by node id`,
);

type Detail = Extract<TraceEvent, { type: 'note' }>['detail'];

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

const stamp = {
  node: nodeId,
  incarnation: v.pipe(ordinal, v.maxValue(MAX_INCARNATION)),
  sequence: v.pipe(ordinal, v.maxValue(TICKS_PER_INCARNATION - 1)),
  lamport: count,
  vector,
  at: milliseconds,
  wall: milliseconds,
  monotonic: milliseconds,
};

const ofMessage = { ...stamp, protocol: text, message: ordinal, bytes: count };

const event = <Type extends TraceEvent['type'], Fields extends v.ObjectEntries>(type: Type, fields: Fields) =>
  v.strictObject({ ...stamp, type: v.literal(type), ...fields });

export const eventSchema = v.variant(
  'type',
  [
    event('start', {}),
    event('stop', {}),
    event('restart', { entries: count }),
    event('crash', {}),
    event('pause', { lengthMs: v.nullable(milliseconds) }),
    event('resume', { pausedMs: milliseconds, lost: count }),
    event('store', { write: ordinal, entries: count, bytes: count }),
    v.strictObject({ ...ofMessage, type: v.literal('send'), to: nodeId, kind: text, detail: v.exactOptional(detail) }),
    v.strictObject({ ...ofMessage, type: v.literal('receive'), from: nodeId }),
    event('drop', { peer: nodeId, protocol: text, reason: v.picklist(DROP_REASONS, 'must be a reason') }),
    event('up', { peer: nodeId }),
    event('down', { peer: nodeId, reason: text }),
    event('order', {
      title: text,
      version: v.nullable(count),
      under: v.nullable(
        v.strictObject({
          links: v.pipe(v.array(v.strictObject({ to: nodeId, rule: faults })), v.readonly()),
          node: faults,
        }),
      ),
    }),
    event('quarantine', { peer: nodeId, untilMonotonic: milliseconds }),
    event('note', { protocol: text, kind: text, detail }),
  ],
  'must be the name of an event',
);

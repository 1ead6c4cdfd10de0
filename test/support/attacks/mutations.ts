import * as v from 'valibot';
import { boardProtocolOf } from '#src/protocols/board/board.ts';
import { broadcasts } from '#src/protocols/gossip/broadcasts.ts';
import { membership } from '#src/protocols/membership/membership.ts';
import { STORE_PROTOCOL } from '#src/protocols/store/store.ts';
import { timeSync } from '#src/protocols/timesync/time-sync.ts';
import type { Detail } from '#src/node/runtime/host.ts';
import type { Random } from '#src/node/runtime/random.ts';
import { NODE_ID_PATTERN, type RoomCode } from '#src/node/vocabulary.ts';
import { decodeBody, decodeFrame, encodeBody, encodeFrame } from '#src/node/wire/frame.ts';
import { LABEL_BYTES } from '#src/node/wire/lane.ts';
import { linkMessageSchema } from '#src/node/wire/link-messages.ts';
import { testNodeId } from '../node-ids.ts';

/**
 * Almost valid messages, made from real ones. A link closes after a few that are unreadable, so most of these still
 * fit their schema: they are what a clever student would send.
 */

const definitions = [membership, broadcasts, timeSync, boardProtocolOf([])];
const SCHEMAS: ReadonlyMap<string, v.GenericSchema> = new Map<string, v.GenericSchema>(
  [...definitions, STORE_PROTOCOL].map(({ name, schema }) => [name, schema as v.GenericSchema]),
);

const TRIES = 20;

/** A changed message below the protocols, or null if none was found that's still valid. */
export function mutateLinkMessage(bytes: Uint8Array, ids: readonly string[], random: Random): Uint8Array | null {
  const body = decodeBody(bytes);
  const changed = body.ok ? mutateUntilValid(body.value, linkMessageSchema, ids, random) : null;
  return changed === null ? null : encodeBody(changed);
}

/** A changed frame with its label. Its header can be wrong as well. */
export function mutateFrame(
  bytes: Uint8Array,
  room: RoomCode,
  ids: readonly string[],
  random: Random,
): Uint8Array | null {
  const decoded = decodeFrame(bytes.subarray(LABEL_BYTES), room);
  const body = decoded.ok ? decodeBody(decoded.frame.body) : null;
  if (!decoded.ok || !body?.ok) return null;
  const { vector, body: _body, ...header } = decoded.frame;
  const changed = mutateUntilValid(body.value, SCHEMAS.get(header.protocol), ids, random);
  if (changed === null) return null;
  const message = header.message + random.below(1_000);
  const lamport = random.next() < 0.1 ? Number.MAX_SAFE_INTEGER : header.lamport;
  const ticks = random.next() < 0.1 ? vector.ticks.map(() => 8_999_999_999_999_999) : vector.ticks;
  const frame = encodeFrame(room, { ...header, message, lamport }, { ...vector, ticks }, encodeBody(changed));
  if (frame === undefined) return null;
  const labelled = new Uint8Array(LABEL_BYTES + frame.length);
  labelled.set(bytes.subarray(0, LABEL_BYTES));
  labelled.set(frame, LABEL_BYTES);
  return labelled;
}

export function noise(random: Random): Uint8Array {
  return Uint8Array.from({ length: random.below(300) }, () => random.below(256));
}

function mutateUntilValid(
  value: unknown,
  schema: v.GenericSchema | undefined,
  ids: readonly string[],
  random: Random,
): unknown {
  for (let tried = 0; tried < TRIES; tried++) {
    let changed = value;
    for (let changes = 1 + random.below(3); changes > 0; changes--) changed = mutate(changed, ids, random);
    if (schema === undefined || v.is(schema, changed)) return changed;
  }
  return null;
}

const NUMBERS = [0, -1, 1, 2, 0.5, 255, 65_536, 999_999_999, Number.MAX_SAFE_INTEGER, 1e300, Infinity, NaN];
const TEXTS = [
  '',
  '__proto__',
  'constructor',
  '\u3164',
  '\u202Etxt',
  '<img src=x onerror=alert(1)>',
  'x'.repeat(20_000),
];

/** Changes one place in a value. */
export function mutate(value: unknown, ids: readonly string[], random: Random): unknown {
  const pick = <Item>(all: readonly Item[]) => all[random.below(all.length)]!;
  const isLeaf = typeof value !== 'object' || value === null || value instanceof Uint8Array;
  if (isLeaf || random.next() < 0.05) {
    if (random.next() < 0.1) return pick([null, true, [], {}, 0, '']);
    if (typeof value === 'number') return random.next() < 0.5 ? value + random.below(5) - 2 : pick(NUMBERS);
    if (typeof value === 'string') return random.next() < 0.7 ? pick(ids) : pick(TEXTS);
    if (typeof value === 'boolean') return !value;
    if (value instanceof Uint8Array) return value.map((byte) => (random.next() < 0.05 ? random.below(256) : byte));
    return pick([null, 0, '', []]);
  }
  if (Array.isArray(value)) {
    if (value.length === 0 || random.next() < 0.1) return [...value, ...value, ...value.slice(0, 1)];
    const at = random.below(value.length);
    return value.map((item, i) => (i === at ? mutate(item, ids, random) : item));
  }
  const at = pick(Object.keys(value));
  const entries = Object.entries(value).flatMap(([key, item]) => {
    if (key !== at) return [[key, item]];
    return random.next() < 0.03 ? [] : [[key, mutate(item, ids, random)]];
  });
  return Object.fromEntries(entries);
}

/** Changes one field of an annotation's detail. A text that holds a list or an object as JSON is changed inside. */
export function mutateDetail(detail: Detail, ids: readonly string[], random: Random): Detail {
  const fields = Object.entries(detail);
  if (fields.length === 0) return detail;
  const [field, value] = fields[random.below(fields.length)]!;
  const truth = structureIn(value) ?? value;
  const changed = random.next() < 0.5 ? mutate(truth, ids, random) : exaggerated(truth);
  return { ...detail, [field]: typeof changed === 'object' ? JSON.stringify(changed) : (changed as Detail[string]) };
}

/** Doubles every number. Unlike an extreme, the result is usually still believable. */
function exaggerated(value: unknown): unknown {
  if (typeof value === 'number') return 2 * value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(exaggerated);
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, exaggerated(field)]));
}

function structureIn(value: unknown): object | null {
  try {
    const parsed: unknown = JSON.parse(String(value));
    return typeof parsed === 'object' ? parsed : null;
  } catch {
    return null;
  }
}

/** Where a list repeats an item, the ids in each repetition become new ones that nobody has. */
export function withInventedIds(value: unknown, random: Random, isRepetition = false): unknown {
  if (isRepetition && typeof value === 'string' && NODE_ID_PATTERN.test(value)) return testNodeId(random.below(1e9));
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value))
    return value.map((item, i) => withInventedIds(item, random, isRepetition || item === value[i - 1]));
  const fields = Object.entries(value).map(([key, field]) => [key, withInventedIds(field, random, isRepetition)]);
  return Object.fromEntries(fields);
}

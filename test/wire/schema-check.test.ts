import fc from 'fast-check';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { editSchema } from '#src/services/board/edit.ts';
import { timeSync } from '#src/services/timesync/time-sync.ts';
import { checkOf, REFUSED } from '#src/wire/schema.ts';
import { testNodeId } from '../support/node-ids.ts';
import { tries } from '../support/tries.ts';

const limited = v.pipe(v.string(), v.maxLength(3));
const either = [v.object({ t: v.literal('x'), a: v.number() }), v.object({ t: v.literal('x'), a: v.string() })];
const answer = {
  ...{ type: 'answer', number: 2 },
  monotonic: { received: 1, answered: 2.5 },
  wall: { received: -1, answered: 0 },
};
const edit = {
  ...{ node: testNodeId(1), life: 1, number: 2, news: [], wall: 1.5 },
  deed: { do: 'type', key: 'k', position: 0, text: 'x' },
  effects: [{ engine: 'yjs', bytes: Uint8Array.of(1), shown: true, took: [`${testNodeId(2)}/1/3 0 7`] }],
};

/** The library's result, in the form that a check returns. */
function byLibrary(schema: v.GenericSchema, value: unknown): unknown {
  const result = v.safeParse(schema, value);
  return result.success ? result.output : REFUSED;
}

/** Replaces, removes or adds one field, at any depth. */
function changed(value: unknown, path: readonly number[], part: unknown): unknown {
  if (typeof value !== 'object' || value === null || path.length === 0) return part;
  const keys = Object.keys(value);
  const key = keys[path[0]! % (keys.length + 1)] ?? 'another';
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>;
  if (part === undefined) delete copy[key];
  else copy[key] = changed(copy[key], path.slice(1), part);
  return copy;
}

const parts = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, NaN, Infinity, -0, 'ask', 'x', '', true),
  fc.jsonValue({ maxDepth: 2 }),
  fc.double(),
);

test.each<[string, v.GenericSchema, unknown]>([
  ['time sync', timeSync.schema, answer],
  ['an edit of the board', editSchema, edit],
  ['a list', v.object({ list: v.array(limited), flag: v.boolean() }), { list: ['a'], flag: true }],
  ['a field that may be missing', v.object({ a: v.optional(v.number(), 7) }), {}],
  ['a default for what is wrong', v.object({ a: v.fallback(v.number(), 7) }), { a: 'x' }],
  ['a default for the whole', v.fallback(v.object({ a: v.number() }), { a: 7 }), null],
  ['a change on the way', v.object({ a: v.pipe(v.string(), v.trim(), v.minLength(1)) }), { a: 'b ' }],
  ['a strict object', v.strictObject({ a: v.number() }), { a: 1 }],
  ['a union', v.union([v.number(), limited]), 'abc'],
  ['a variant of one mark twice', v.variant('t', either), { t: 'x', a: 'y' }],
])('WIRE-10 what fits, and what nearly does, has the library’s verdict: %s', (_what, schema, sample) => {
  const check = checkOf(schema);
  expect(byLibrary(schema, sample)).not.toBe(REFUSED);
  expect(JSON.stringify(check(sample))).toBe(JSON.stringify(byLibrary(schema, sample)));
  fc.assert(
    fc.property(fc.array(fc.nat(5), { maxLength: 3 }), parts, (path, part) => {
      const value = changed(sample, path, part);
      expect(check(value)).toEqual(byLibrary(schema, value));
    }),
    { numRuns: tries(100, 2_000) },
  );
  expect(checkOf(schema)).toBe(check);
});

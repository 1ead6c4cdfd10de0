import { expect, test } from 'vitest';
import { MAX_REPORTED_KEYS, REPORT_EVERY_MS, REPORTED_CHARACTERS } from '#src/protocols/store/holdings.ts';
import { keyPath } from '#src/protocols/store/commands.ts';
import { Tree } from '#src/protocols/store/tree.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

/** Returns what node 0 has reported about its copy since the last call. */
function copyOf(room: StoreClass) {
  let told = 0;
  return (ms = REPORT_EVERY_MS) => {
    room.runFor(ms);
    const annotations = room.annotations('holds', 0).slice(told);
    told += annotations.length;
    return annotations.map(({ detail }) => detail);
  };
}

let writes = 0;

/** Applies a write to node 0's copy. */
function put(room: StoreClass, key: string, value: Json): void {
  const operation = { kind: 'put', path: keyPath(key), value } as const;
  room.step(0, ({ kv }) => kv.stateMachine.apply({ client: 'c', number: (writes += 1), operation }));
}

test('an annotation says what is held by a key, in which incarnation, and how many keys there are', () => {
  const room = new StoreClass({ founded: false });
  const told = copyOf(room);
  put(room, 'captain', 'Noor');
  put(room, 'flag', { red: true });
  expect(told()).toMatchObject([
    { key: 'captain', text: '"Noor"', keys: 2, incarnation: 1 },
    { key: 'flag', text: '{"red":true}', keys: 2, incarnation: 1 },
  ]);
  // A long value is reported as its beginning and a checksum of all of it, and a missing one as null.
  const long = 'x'.repeat(2 * REPORTED_CHARACTERS);
  const annotations = [`${long}a`, `${long}b`, null].map((value) => {
    put(room, 'flag', value);
    return told()[0]!;
  });
  const text = `"${long}`.slice(0, REPORTED_CHARACTERS);
  expect(annotations).toMatchObject([{ text }, { text }, { text: null, keys: 1 }]);
  expect(annotations[0]!['sum']).not.toBe(annotations[1]!['sum']);
});

test('a key that changes many times is told of once in a tenth of a second, also where it is gone', () => {
  const room = new StoreClass({ founded: false });
  const told = copyOf(room);
  for (let value = 0; value < 50; value++) put(room, 'k', value);
  expect(told(REPORT_EVERY_MS - 1)).toEqual([]);
  expect(told(1)).toMatchObject([{ key: 'k', text: '49' }]);
  expect(told(1_000)).toEqual([]);
  const other = new Tree();
  other.apply({ client: 'c', number: 1, operation: { kind: 'put', path: '/kv/b', value: 2 } });
  room.step(0, ({ kv }) => kv.stateMachine.restore(other.snapshot()));
  expect(told()).toMatchObject([
    { key: 'k', text: null },
    { key: 'b', text: '2' },
  ]);
});

test('the first keys are told of, and no more', () => {
  const keyOf = (i: number) => `k${10 + i}`;
  const room = new StoreClass({ founded: false });
  for (let i = 0; i < MAX_REPORTED_KEYS + 5; i++) put(room, keyOf(i), i);
  const told = copyOf(room);
  const annotations = told();
  expect(annotations).toHaveLength(MAX_REPORTED_KEYS);
  expect(annotations.at(-1)).toMatchObject({ key: keyOf(MAX_REPORTED_KEYS - 1), keys: MAX_REPORTED_KEYS + 5 });
  for (const key of [keyOf(0), keyOf(MAX_REPORTED_KEYS)]) put(room, key, 'new');
  expect(told()).toMatchObject([{ key: keyOf(0), text: '"new"' }]);
});

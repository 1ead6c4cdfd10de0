import { describe, expect, test } from 'vitest';
import { MAX_OPEN_CALLS, CALL_TIMEOUT_MS } from '#src/protocols/store/client.ts';
import { MAX_VALUE_BYTES, refusal } from '#src/protocols/store/commands.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

const DONE = { ok: true };
const found = (value: Json) => ({ ok: true, value });

test('KV-1, KV-2 any node may write, and all read what was put; null deletes', () => {
  const room = new StoreClass();
  const value = { a: 1, b: [2] };
  const put = room.put(3, 'x/y', value);
  // It's put as it was.
  value.b.push(3);
  expect(room.ended(put)).toEqual(DONE);
  for (const rank of room.ranks) expect(room.ended(room.get(rank, 'x/y'))).toEqual(found({ a: 1, b: [2] }));
  const cas = (from: Json) => room.ended(room.ask(1, (kv, onEnd) => kv.cas('x/y', from, null, onEnd)));
  expect([cas({ a: 1 }), cas({ b: [2], a: 1 })]).toEqual([refusal('no-match'), DONE]);
  expect(room.ended(room.get(2, 'x/y'))).toEqual(found(null));
});

describe('KV-9 every call ends once', () => {
  test('after five seconds at the latest, if nobody leads', () => {
    const room = new StoreClass();
    room.split([1]);
    room.runFor(2_000);
    const put = room.put(1, 'x', 1);
    room.runFor(CALL_TIMEOUT_MS - 1);
    expect(put).toEqual([]);
    room.runFor(1);
    expect(put).toHaveLength(1);
    room.heal();
    room.runFor(3 * CALL_TIMEOUT_MS);
    expect(put).toHaveLength(1);
  });

  test('also if its node crashes: nobody can know what became of it', async () => {
    const room = new StoreClass();
    const { call, kv } = room.of(1);
    const put = call((onEnd) => kv.put('x', 1, onEnd));
    room.crash(1);
    expect(await put).toEqual({ unknown: true });
  });
});

test('KV-3, KV-10 a write is retried until the next leader answers, and takes effect once', () => {
  const room = new StoreClass();
  const leader = room.leader!;
  const client = (leader + 1) % 5;
  room.put(client, 'x', 0);
  const numbered = room.ask(client, ({ tree }, onEnd) => tree.create('/n-', null, { numbered: true }, onEnd));
  room.runFor(35);
  room.crash(leader);
  expect(room.ended(numbered)).toEqual(found('/n-0000000000'));
  expect(
    room
      .of(room.leader!)
      .kv.stateMachine.childrenOf('/')
      .filter((name) => name.startsWith('n-')),
  ).toHaveLength(1);
});

test('a node that asks for too much is refused, until some of its calls have ended', () => {
  const room = new StoreClass();
  const gets = Array.from({ length: MAX_OPEN_CALLS + 1 }, () => room.get(1, 'x'));
  room.runFor(0);
  expect(gets.flat()).toEqual([refusal('busy')]);
  expect(room.ended(gets.at(-2)!, 30_000)).toEqual(found(null));
  expect(room.ended(room.get(1, 'x'))).toEqual(found(null));
});

test('KV-16 a leader tells its own user of nothing that its disk hasn’t got yet', () => {
  const room = new StoreClass({ nodes: 1, maxWriteMs: 1_000 });
  room.runFor(5_000);
  const put = room.put(0, 'x', 1);
  room.runFor(1);
  expect(put).toEqual([]);
  expect(room.ended(put)).toEqual(DONE);
  room.crash(0);
  room.restart(0);
  room.runFor(5_000);
  expect(room.ended(room.get(0, 'x'))).toEqual(found(1));
});

test('KV-17 what is no key or no value is refused at once, after the call', () => {
  const room = new StoreClass();
  const keys = ['', 'k'.repeat(129), '\ud800', 7 as unknown as string];
  const circle: unknown[] = [];
  circle.push(circle);
  const values = [undefined, NaN, () => 1, 1n, circle, 'v'.repeat(MAX_VALUE_BYTES), '\udfff'] as Json[];
  const bad = keys.flatMap((key) => [room.put(1, key, 1), room.get(1, key)]);
  const unfit = values.map((value) => room.ask(1, (kv, onEnd) => kv.cas('x', value, 1, onEnd)));
  expect([...bad, ...unfit].flat()).toEqual([]);
  room.runFor(0);
  expect(bad).toEqual(bad.map(() => [refusal('bad-key')]));
  expect(unfit).toEqual(unfit.map(() => [refusal('bad-value')]));
});

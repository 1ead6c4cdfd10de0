import { describe, expect, test } from 'vitest';
import { MAX_OPEN_CALLS, CALL_TIMEOUT_MS } from '#src/protocols/store/client.ts';
import { DONE, MAX_VALUE_BYTES, refusal } from '#src/protocols/store/commands.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { at, indexesOf, reload, split } from '../../../../support/simulated/clusters.ts';
import {
  ask,
  call,
  get,
  leaderOf,
  outcomeOf,
  startGet,
  startPut,
  storeCluster,
} from '../../../../support/simulated/store-cluster.ts';

const found = (value: Json) => ({ ok: true, value });

test('any node may write, and all read what was put; null deletes', () => {
  const cluster = storeCluster();
  const value = { a: 1, b: [2] };
  const ends = startPut(cluster, 3, 'x', value);
  // It's put as it was.
  value.b.push(3);
  expect(outcomeOf(cluster, ends)).toEqual(DONE);
  for (const index of indexesOf(cluster)) expect(get(cluster, index, 'x')).toEqual(found({ a: 1, b: [2] }));
  const cas = (from: Json) =>
    call(cluster, 1, (client, onEnd) => client.execute({ kind: 'put', path: '/x', from, value: null }, onEnd));
  expect([cas({ a: 1 }), cas({ b: [2], a: 1 })]).toEqual([refusal('no-match'), DONE]);
  expect(get(cluster, 2, 'x')).toEqual(found(null));
});

describe('every call ends once', () => {
  test('after five seconds at the latest, if nobody leads', () => {
    const cluster = storeCluster();
    split(cluster, [1]);
    cluster.time.runFor(2_000);
    const ends = startPut(cluster, 1, 'x', 1);
    cluster.time.runFor(CALL_TIMEOUT_MS - 1);
    expect(ends).toEqual([]);
    cluster.time.runFor(1);
    expect(ends).toHaveLength(1);
    cluster.setRules([]);
    cluster.time.runFor(3 * CALL_TIMEOUT_MS);
    expect(ends).toHaveLength(1);
  });
});

test('KV-3, KV-10 a write is retried until the next leader answers, and takes effect once', () => {
  const cluster = storeCluster();
  const leader = leaderOf(cluster)!;
  const client = (leader + 1) % 5;
  startPut(cluster, client, 'x', 0);
  const numbered = ask(cluster, client, (storeClient, onEnd) => storeClient.create('/n-', { numbered: true }, onEnd));
  cluster.time.runFor(35);
  cluster.members[leader]!.crash();
  expect(outcomeOf(cluster, numbered)).toEqual(found('/n-0000000000'));
  expect(
    at(cluster, leaderOf(cluster)!)
      .store.tree.childrenOf('/')
      .filter((name) => name.startsWith('n-')),
  ).toHaveLength(1);
});

test('a node that asks for too much is refused, until some of its calls have ended', () => {
  const cluster = storeCluster();
  const gets = Array.from({ length: MAX_OPEN_CALLS + 1 }, () => startGet(cluster, 1, 'x'));
  cluster.time.runFor(0);
  expect(gets.flat()).toEqual([refusal('busy')]);
  expect(outcomeOf(cluster, gets.at(-2)!, 30_000)).toEqual(found(null));
  expect(get(cluster, 1, 'x')).toEqual(found(null));
});

test('KV-16 a leader tells its own user of nothing that its disk hasn’t got yet', () => {
  const cluster = storeCluster({ nodes: 1, maxWriteMs: 1_000 });
  cluster.time.runFor(5_000);
  const ends = startPut(cluster, 0, 'x', 1);
  cluster.time.runFor(1);
  expect(ends).toEqual([]);
  expect(outcomeOf(cluster, ends)).toEqual(DONE);
  reload(cluster, 0);
  cluster.time.runFor(5_000);
  expect(get(cluster, 0, 'x')).toEqual(found(1));
});

test('what is no key or no value is refused at once, after the call', () => {
  const cluster = storeCluster();
  const keys = ['a/', 'k'.repeat(129), '\ud800'];
  const circle: unknown[] = [];
  circle.push(circle);
  const values = [undefined, NaN, () => 1, 1n, circle, 'v'.repeat(MAX_VALUE_BYTES), '\udfff'] as Json[];
  const bad = keys.flatMap((key) => [startPut(cluster, 1, key, 1), startGet(cluster, 1, key)]);
  const unfit = values.map((value) =>
    ask(cluster, 1, (client, onEnd) => client.execute({ kind: 'put', path: '/x', from: 1, value }, onEnd)),
  );
  expect([...bad, ...unfit].flat()).toEqual([]);
  cluster.time.runFor(0);
  expect(bad).toEqual(bad.map(() => [refusal('bad-path')]));
  expect(unfit).toEqual(unfit.map(() => [refusal('bad-value')]));
});

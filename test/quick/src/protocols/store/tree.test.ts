import { describe, expect, test } from 'vitest';
import { DEFAULT_LEASE_MS, entryIn, type CreateOptions } from '#src/protocols/store/client.ts';
import type { KvOutcome, StoreOperation } from '#src/protocols/store/commands.ts';
import { MAX_CLIENTS, MAX_TREE_ENTRIES, Tree } from '#src/protocols/store/tree.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { at, reload } from '../../../../support/simulated/clusters.ts';
import { ask, call, leaderOf, type StoreCluster, storeCluster } from '../../../../support/simulated/store-cluster.ts';

const done = (value: string) => ({ ok: true, value });
const refused = (reason: string) => expect.objectContaining({ ok: false, reason }) as KvOutcome;

const create = (cluster: StoreCluster, index: number, path: string, options: CreateOptions = {}) =>
  call(cluster, index, ({ tree }, onEnd) => tree.create(path, null, options, onEnd));

const remove = (cluster: StoreCluster, path: string, deep = false) =>
  call(cluster, 2, ({ tree }, onEnd) => tree.remove(path, deep, onEnd));

const look = (cluster: StoreCluster, path: string) =>
  entryIn(call(cluster, 3, ({ tree }, onEnd) => tree.look(path, onEnd))!);

/** Counts this node's notifications about the path. */
function watch(cluster: StoreCluster, index: number, path: string): { count: number } {
  const told = { count: 0 };
  ask(cluster, index, ({ tree }) => tree.watchOnce(path, () => void (told.count += 1)));
  cluster.time.runFor(200);
  return told;
}

/** One client's writes to a tree of its own. */
function written(tree = new Tree()) {
  let number = 0;
  return {
    tree,
    write: (operation: StoreOperation, client = 'c') => tree.apply({ client, number: (number += 1), operation }),
    put: (path: string, value: Json) =>
      tree.apply({ client: 'c', number: (number += 1), operation: { kind: 'put', path, value } }),
  };
}

test('a place has a value, and places under it', () => {
  const cluster = storeCluster();
  expect(create(cluster, 1, '/a/b')).toEqual(refused('no-place'));
  expect(create(cluster, 1, '/a')).toEqual(done('/a'));
  expect(create(cluster, 2, '/a')).toEqual(refused('exists'));
  expect(create(cluster, 2, '/a/b')).toEqual(done('/a/b'));
  expect(look(cluster, '/a')).toMatchObject({ value: null, children: ['b'] });
  expect(remove(cluster, '/a')).toEqual(refused('not-empty'));
  create(cluster, 1, '/ab');
  expect(remove(cluster, '/a', true)).toEqual({ ok: true });
  expect(look(cluster, '/')).toMatchObject({ children: ['ab'] });
  expect([look(cluster, '/a'), look(cluster, '/a/b')]).toEqual([null, null]);
  for (const path of ['a', '/a/', '//', `/${'x'.repeat(129)}`])
    expect(create(cluster, 1, path)).toEqual(refused('bad-path'));
});

test('PLACE-2 a number is higher than any before, also of what is gone', () => {
  const cluster = storeCluster();
  create(cluster, 0, '/queue');
  const next = (index: number) => create(cluster, index, '/queue/n-', { numbered: true });
  expect([next(1), next(2)]).toEqual([done('/queue/n-0000000000'), done('/queue/n-0000000001')]);
  remove(cluster, '/queue/n-0000000001');
  expect(next(3)).toEqual(done('/queue/n-0000000002'));
});

describe('what is ephemeral ends', () => {
  test('with a node that is silent for three seconds, and not before', () => {
    const cluster = storeCluster();
    const owner = (leaderOf(cluster)! + 1) % 5;
    create(cluster, owner, '/here', { ephemeral: true });
    create(cluster, owner, '/stays');
    expect(create(cluster, 2, '/here/below')).toEqual(refused('no-place'));
    cluster.members[owner]!.crash();
    cluster.time.runFor(DEFAULT_LEASE_MS - 500);
    const names = () => at(cluster, leaderOf(cluster)!).kv.stateMachine.childrenOf('/');
    expect(names()).toEqual(['here', 'stays']);
    cluster.time.runFor(1_500);
    expect(names()).toEqual(['stays']);
  });

  test('with the incarnation that made it, if its node is back at once', () => {
    const cluster = storeCluster();
    create(cluster, 1, '/here', { ephemeral: true });
    reload(cluster, 1);
    cluster.time.runFor(2_000);
    expect(look(cluster, '/')!.children).toEqual([]);
  });
});

test('PLACE-4 whoever watches a place hears of its next change, once, whoever leads by then', () => {
  const cluster = storeCluster();
  create(cluster, 0, '/lock');
  const [one, above] = [watch(cluster, 1, '/lock'), watch(cluster, 3, '/')];
  create(cluster, 0, '/lock/x');
  cluster.time.runFor(200);
  expect([one.count, above.count]).toEqual([1, 0]);
  const leader = leaderOf(cluster)!;
  const [witness, writer] = [(leader + 1) % 5, (leader + 2) % 5];
  const late = watch(cluster, witness, '/lock');
  cluster.members[leader]!.crash();
  cluster.time.runFor(10_000);
  expect(late.count).toBe(0);
  create(cluster, writer, '/lock/y');
  cluster.time.runFor(10_000);
  expect(late.count).toBe(1);
});

test('what has no room is refused and changes nothing, until something is deleted or made shorter', () => {
  const { tree, put } = written();
  for (let i = 1; i < MAX_TREE_ENTRIES; i++) put(`/kv/${i}`, 0);
  const { digest } = tree;
  expect(put('/kv/more', 0)).toEqual({ ok: false, reason: 'full' });
  expect([tree.get('/kv/more'), digest === tree.digest]).toEqual([null, false]);
  put('/kv/1', null);
  expect(put('/kv/more', 0)).toMatchObject({ ok: true });

  const large = written();
  const text = 'x'.repeat(4_000);
  const replies = Array.from({ length: 140 }, (_, i) => large.put(`/kv/${i}`, text).ok);
  const most = replies.indexOf(false);
  expect(most).toBeGreaterThan(120);
  expect(large.put('/kv/0', 'short').ok).toBe(true);
  expect(large.put(`/kv/${most}`, text).ok).toBe(true);
});

test('KV-3 a retried command gets the same answer, as long as its client is among the last 256', () => {
  const tree = new Tree();
  const create = (client: string, number: number) =>
    tree.apply({
      client,
      number,
      operation: { kind: 'create', path: '/n-', value: null, numbered: true, owner: null, leaseMs: 0 },
    });
  const first = create('c', 1);
  const copy = new Tree();
  copy.restore(tree.snapshot());
  expect([create('c', 1), copy.digest]).toEqual([first, tree.digest]);
  for (let i = 0; i < MAX_CLIENTS; i++) create(`other ${i}`, 1);
  expect(create('c', 1)).not.toEqual(first);
});

test('FENCE-2 a node that is declared dead changes nothing in the tree, but may look', () => {
  const cluster = storeCluster();
  create(cluster, 0, '/a');
  at(cluster, 1).kv.isDeclaredDead = () => true;
  expect(create(cluster, 1, '/b')).toEqual(refused('declared-dead'));
  expect(call(cluster, 1, ({ tree }, onEnd) => tree.get('/a', onEnd))).toEqual({ ok: true, value: null });
});

import { describe, expect, test } from 'vitest';
import { entryIn, type CreateOptions } from '#src/protocols/store/client.ts';
import { DONE, type Outcome } from '#src/protocols/store/commands.ts';
import { MAX_TREE_ENTRIES, Tree } from '#src/protocols/store/tree.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { at, reload } from '../../../../support/simulated/clusters.ts';
import { ask, call, leaderOf, type StoreCluster, storeCluster } from '../../../../support/simulated/store-cluster.ts';

const LEASE_MS = 3_000;

const done = (value: string) => ({ ok: true, value });
const refused = (reason: string) => expect.objectContaining({ ok: false, reason }) as Outcome;

const create = (cluster: StoreCluster, index: number, path: string, options: CreateOptions = {}) =>
  call(cluster, index, (client, onEnd) => client.create(path, options, onEnd));

const remove = (cluster: StoreCluster, path: string) => call(cluster, 2, (client, onEnd) => client.remove(path, onEnd));

const look = (cluster: StoreCluster, path: string) =>
  entryIn(call(cluster, 3, (client, onEnd) => client.execute({ kind: 'read', path }, onEnd))!);

/** Counts this node's notifications about the path. */
function watch(cluster: StoreCluster, index: number, path: string): { count: number } {
  const told = { count: 0 };
  const version = look(cluster, path)?.version ?? 0;
  ask(cluster, index, (client) => client.watch(path, version, () => void (told.count += 1)));
  cluster.time.runFor(200);
  return told;
}

/** One client's writes to a tree of its own. */
function written(tree = new Tree()) {
  let number = 0;
  return {
    tree,
    put: (path: string, value: Json) =>
      tree.apply({ client: 'c', number: (number += 1), operation: { kind: 'put', path, value } }),
  };
}

test('an entry has a value, and entries under it', () => {
  const cluster = storeCluster();
  expect(create(cluster, 1, '/a/b')).toEqual(refused('no-entry'));
  expect(create(cluster, 1, '/a')).toEqual(done('/a'));
  expect(create(cluster, 2, '/a')).toEqual(refused('exists'));
  expect(create(cluster, 2, '/a/b')).toEqual(done('/a/b'));
  expect(look(cluster, '/a')).toMatchObject({ value: null, children: ['b'] });
  expect(remove(cluster, '/a')).toEqual(refused('not-empty'));
  create(cluster, 1, '/ab');
  expect([remove(cluster, '/a/b'), remove(cluster, '/a')]).toEqual([DONE, DONE]);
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
    create(cluster, owner, '/here', { leaseMs: LEASE_MS });
    create(cluster, owner, '/stays');
    expect(create(cluster, 2, '/here/below')).toEqual(refused('no-entry'));
    cluster.members[owner]!.crash();
    cluster.time.runFor(LEASE_MS - 500);
    const names = () => at(cluster, leaderOf(cluster)!).store.tree.childrenOf('/');
    expect(names()).toEqual(['here', 'stays']);
    cluster.time.runFor(1_500);
    expect(names()).toEqual(['stays']);
  });

  test('with the incarnation that made it, if its node is back at once', () => {
    const cluster = storeCluster();
    create(cluster, 1, '/here', { leaseMs: LEASE_MS });
    reload(cluster, 1);
    cluster.time.runFor(2_000);
    expect(look(cluster, '/')!.children).toEqual([]);
  });
});

test('PLACE-4 a node that watches an entry hears of its next change, once, whoever leads by then', () => {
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

test('what has no room is refused and changes nothing, until something is deleted', () => {
  const { tree, put } = written();
  for (let i = 1; i < MAX_TREE_ENTRIES; i++) put(`/${i}`, 0);
  const { digest } = tree;
  expect(put('/more', 0)).toEqual({ ok: false, reason: 'full' });
  expect([tree.get('/more'), digest === tree.digest]).toEqual([null, false]);
  put('/1', null);
  expect(put('/more', 0)).toMatchObject({ ok: true });
});

test('KV-3 a write that is in the log twice takes effect once, and gets the same reply', () => {
  const tree = new Tree();
  const create = (client: string, number: number) =>
    tree.apply({ client, number, operation: { kind: 'create', path: '/n-', numbered: true, leaseMs: null } });
  const first = create('c', 1);
  create('other', 1);
  expect([create('c', 1), tree.childrenOf('/').length]).toEqual([first, 2]);
  create('c', 2);
  expect(create('c', 1)).toEqual(refused('superseded'));
});

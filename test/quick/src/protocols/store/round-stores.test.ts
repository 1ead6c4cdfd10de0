import { describe, expect, test, vi } from 'vitest';
import { RoundTree } from '#src/lesson/lab-kit/round-tree.ts';
import type { Host } from '#src/node/runtime/host.ts';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { addRoundStores, type RoundStores } from '#src/protocols/store/round-stores.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import {
  at,
  idOf,
  indexesOf,
  tracedCluster,
  DELAY_MS,
  reload,
  sendsOf,
  split,
  step,
} from '../../../../support/simulated/clusters.ts';
import { tries } from '../../../../support/tries.ts';
import { hostOf } from '../../../../support/simulated/hosts.ts';

/** The stores of a lab's rounds, as a player sees them. */

interface StoresNode {
  readonly stores: RoundStores;
  readonly host: Host<unknown>;
  /** Null until the node has heard of a round. */
  tree: RoundTree | null;
}
type Class = Cluster<StoresNode>;

/** Enough for a few elections, and for a lease to expire. */
const SETTLED_MS = 10_000;

const classOf = (nodes: number, seed = 1, hasDisks = true): Class =>
  tracedCluster<StoresNode>({
    nodes,
    seed,
    delay: () => DELAY_MS,
    ...(hasDisks && { maxWriteMs: 20 }),
    protocols(node) {
      const stores = addRoundStores(node, () => 1);
      return { stores, host: hostOf(stores) as Host<unknown>, tree: null };
    },
  });

/** Tells these nodes of a round in which `group` plays. */
function open(cluster: Class, round: number, group = indexesOf(cluster), told = group): void {
  const ids = group.map((index) => idOf(cluster, index));
  for (const index of told) step(cluster, index, (node) => (node.tree = new RoundTree(node.stores.open(round, ids))));
}

/** Starts a write. The list gets its name once it's confirmed. */
function create(cluster: Class, index: number, name: string, lasting = true): string[] {
  const confirmed: string[] = [];
  step(cluster, index, ({ tree }) =>
    tree!.create(name, { numbered: false, lasting }, (created) => confirmed.push(created!)),
  );
  return confirmed;
}

/** Null if the node gets no answer. */
function namesAt(cluster: Class, index: number): readonly string[] | null {
  let names: readonly string[] | null = null;
  cluster.time.runFor(SETTLED_MS);
  step(cluster, index, ({ tree }) => tree!.look('', (found) => (names = found)));
  cluster.time.runFor(2_000);
  return names;
}

const SPLITS = Array.from({ length: tries(24, 600) }, (_, seed) => seed);

test.each(SPLITS)('KV-17 only a side with a majority confirms writes, whenever the split comes (seed %i)', (seed) => {
  const random = new Random(`split ${seed}`);
  const cluster = classOf(2 + (seed % 6), seed);
  const all = indexesOf(cluster);
  const side = shuffled(all, random.next).slice(0, 1 + random.below(all.length - 1));
  const rest = all.filter((index) => !side.includes(index));
  const writes: { readonly index: number; readonly isAfterSplit: boolean; readonly confirmed: string[] }[] = [];
  let isSplit = false;
  const write = (index: number) =>
    writes.push({ index, isAfterSplit: isSplit, confirmed: create(cluster, index, `n${writes.length}`) });
  const splitNow = () => {
    split(cluster, side, seed % 2 === 0 ? 'cut' : 'blackhole');
    isSplit = true;
  };

  // The split comes before the round, or around its first election and writes, or while some nodes reload.
  const moment = Math.floor(seed / 6) % 4;
  if (moment === 0) splitNow();
  open(cluster, 1);
  if (moment > 1) all.forEach(write);
  cluster.time.runFor(random.below(moment === 1 ? 1_500 : 3_000));
  const reloading = all.filter(() => moment === 3 || random.next() < 0.3);
  for (const index of reloading) cluster.members[index]!.crash();
  if (!isSplit) splitNow();
  cluster.time.runFor(random.below(1_000));
  for (const index of reloading) reload(cluster, index);
  open(cluster, 1, all, reloading);
  all.forEach(write);
  cluster.time.runFor(2 * SETTLED_MS);

  const confirmers = writes
    .filter(({ isAfterSplit, confirmed }) => isAfterSplit && confirmed.length > 0)
    .map(({ index }) => index);
  const majority = [side, rest].find(({ length }) => length > all.length / 2) ?? [];
  expect(confirmers).toEqual(majority.toSorted());
  cluster.setRules([]);
  expect(namesAt(cluster, 0)).toEqual(expect.arrayContaining(writes.flatMap(({ confirmed }) => confirmed)));
});

test.each([1, 2, 5])('KV-16 a group of %i comes back from its disks, if all reload at once', (nodes) => {
  const cluster = classOf(nodes);
  open(cluster, 1);
  // More than one segment of the stored log.
  const names = Array.from({ length: 20 }, (_, i) => `n${i}`).sort();
  for (const name of names) create(cluster, 0, name);
  create(cluster, 0, 'ephemeral', /* lasting */ false);
  cluster.time.runFor(SETTLED_MS);

  for (const index of indexesOf(cluster)) reload(cluster, index);
  open(cluster, 1);

  expect(namesAt(cluster, nodes - 1)).toEqual(names);
});

describe('KV-18 a member with amnesia', () => {
  /** Only nodes 0 and 1 have a confirmed write, and then node 1 loses its disk. */
  function withAmnesia(restartCount = 1): Class {
    const cluster = classOf(3);
    split(cluster, [2]);
    open(cluster, 1);
    const confirmed = create(cluster, 0, 'kept');
    cluster.time.runFor(SETTLED_MS);
    expect(confirmed).toEqual(['kept']);
    for (let nth = 0; nth < restartCount; nth++) {
      reload(cluster, 1, /* keepDisk */ nth > 0);
      cluster.time.runFor(100);
    }
    open(cluster, 1, [0, 1, 2], [1]);
    return cluster;
  }

  test('makes no majority with a member that lacks a confirmed write, even after another reload', () => {
    const cluster = withAmnesia();
    split(cluster, [0]);
    expect(namesAt(cluster, 2)).toBeNull();
    reload(cluster, 1);
    open(cluster, 1, [0, 1, 2], [1]);
    expect(namesAt(cluster, 2)).toBeNull();
  });

  test('makes none either if it restarts again before it hears of the round', () => {
    const cluster = withAmnesia(2);
    split(cluster, [0]);
    expect(namesAt(cluster, 2)).toBeNull();
  });

  test('is still a client, whose names don’t expire', () => {
    const cluster = withAmnesia();
    cluster.setRules([]);
    create(cluster, 1, 'mine', /* lasting */ false);
    cluster.time.runFor(SETTLED_MS);
    expect(namesAt(cluster, 1)).toEqual(['kept', 'mine']);
  });

  test('makes none in a later round if it has no disk at all, because its old one may come back', () => {
    const cluster = classOf(3, 1, /* hasDisks */ false);
    reload(cluster, 1);
    for (const round of [1, 2]) open(cluster, round);
    split(cluster, [0]);
    expect(namesAt(cluster, 2)).toBeNull();
  });

  test('votes again in the next round', () => {
    const cluster = withAmnesia();
    split(cluster, [0]);
    open(cluster, 2);
    expect(namesAt(cluster, 2)).toEqual([]);
  });
});

describe('KV-19 a round', () => {
  function played(): Class {
    const cluster = classOf(4);
    open(cluster, 1);
    create(cluster, 0, 'old');
    step(cluster, 1, ({ tree }) => tree!.watch('never', 0, () => {}));
    expect(namesAt(cluster, 3)).toEqual(['old']);
    return cluster;
  }

  test('begins empty, though one member sleeps through its start and another was down', () => {
    const cluster = played();
    cluster.members[2]!.crash();
    open(cluster, 2, [0, 1, 2, 3], [0, 1]);
    cluster.time.runFor(SETTLED_MS);
    reload(cluster, 2);
    open(cluster, 2, [0, 1, 2, 3], [2]);
    create(cluster, 0, 'new');
    expect(namesAt(cluster, 2)).toEqual(['new']);
    open(cluster, 2, [0, 1, 2, 3], [3]);
    expect(namesAt(cluster, 3)).toEqual(['new']);
  });

  test('leaves no timer, message or stored key behind', () => {
    const cluster = played();
    create(cluster, 2, 'under way');
    reload(cluster, 3);
    for (const index of indexesOf(cluster)) step(cluster, index, ({ stores }) => stores.closeAllBut(null));
    cluster.time.runFor(100);
    const { length } = sendsOf(cluster);
    const wakes = cluster.members.map(({ node }) => vi.spyOn(node, 'wake'));

    cluster.time.runFor(60_000);

    expect(sendsOf(cluster)).toHaveLength(length);
    expect(wakes.flatMap(({ mock }) => mock.calls)).toEqual([]);
    expect(indexesOf(cluster).flatMap((index) => at(cluster, index).host.disk.keys())).toEqual([]);
  });

  test('ignores a node of another group, even if that takes itself for a member', () => {
    const cluster = classOf(3);
    open(cluster, 1, [0, 1]);
    open(cluster, 1, [0, 1, 2], [2]);
    const confirmed = create(cluster, 2, 'intruder');
    expect([namesAt(cluster, 0), confirmed]).toEqual([[], []]);
  });
});

test('a player that has ended loses its names, while its node goes on as a member', () => {
  const cluster = classOf(2);
  open(cluster, 1);
  create(cluster, 1, 'held', /* lasting */ false);
  create(cluster, 1, 'stays');
  step(cluster, 1, ({ tree }) => tree!.end());
  expect(namesAt(cluster, 0)).toEqual(['stays']);
});

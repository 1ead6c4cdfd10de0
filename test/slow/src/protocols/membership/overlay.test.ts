import { describe, expect, test } from 'vitest';
import type { Cluster } from '#src/simulator/cluster.ts';
import { LINGER_MS, type Overlay } from '#src/protocols/membership/overlay.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { Random } from '#src/node/runtime/random.ts';
import { tries } from '../../../../support/tries.ts';
import { runUntil, split } from '../../../../support/simulated/clusters.ts';
import {
  graphOf,
  overlayCluster,
  type OverlayClusterOptions,
  partCountOf,
} from '../../../../support/simulated/overlay-cluster.ts';

/** By then, nodes no longer open or drop links. */
const SETTLED_MS = LINGER_MS + 5_000;

const partial = (activeView: number) => ({ fullMeshUpTo: 0, activeView });

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

/** A class after a while. By default, each node wants four links. */
function settled(options: Partial<OverlayClusterOptions> & { readonly nodes: number }, afterMs = SETTLED_MS) {
  const cluster = overlayCluster({ ...partial(4), ...options });
  cluster.time.runFor(afterMs);
  return cluster;
}

const degreesOf = (cluster: Cluster<Overlay>) => [...graphOf(cluster).values()].map(({ length }) => length);

/** Checks that the mesh stays connected all this time. */
function neverParts(cluster: Cluster<Overlay>, ms: number): void {
  for (let passed = 0; passed < ms; passed += 50) {
    cluster.time.runFor(50);
    expect(partCountOf(cluster)).toBe(1);
  }
}

describe('OVERLAY-1 a small class is a full mesh', () => {
  test('up to the limit', () => {
    expect(degreesOf(settled({ nodes: 6, fullMeshUpTo: 6 }))).toEqual([5, 5, 5, 5, 5, 5]);
  });

  test('a class of 28 isn’t one, also while four of them are unplugged', () => {
    let unplugged: number[] = [];
    const isUnplugged = (index: number) => unplugged.includes(index);
    const cluster = settled({ nodes: 28, fullMeshUpTo: 24, activeView: 8, isUnplugged });
    unplugged = [0, 1, 2, 3];
    for (const index of unplugged) cluster.members[index]!.crash();
    cluster.time.runFor(2 * SETTLED_MS);
    expect(Math.max(...degreesOf(cluster))).toBeLessThanOrEqual(8);
  });

  test('with one node more it is not, and who comes and goes does not make it full again', () => {
    let present = 7;
    const knows = (self: number, other: number) => Math.max(self, other) < present;
    const cluster = settled({ nodes: 7, fullMeshUpTo: 6, activeView: 2, knows });
    const mostAfter = (ms: number, nodes: number) => {
      present = nodes;
      cluster.time.runFor(ms);
      return Math.max(...degreesOf(cluster));
    };
    expect(mostAfter(0, 7)).toBe(2);
    for (const nodes of [6, 7, 6, 7]) expect(mostAfter(2_000, nodes)).toBeLessThanOrEqual(4);
    expect(mostAfter(SETTLED_MS, 6)).toBeGreaterThanOrEqual(5);
  });
});

test.each([2, 5, 8])('with %i neighbours each, all are one mesh, which stays as it is', (view) => {
  const cluster = settled({ nodes: 30, ...partial(view) });
  expect(partCountOf(cluster)).toBe(1);
  expect(Math.max(...degreesOf(cluster))).toBe(2 * Math.ceil(view / 2));
  const before = [...graphOf(cluster)];
  cluster.time.runFor(SETTLED_MS);
  expect([...graphOf(cluster)]).toEqual(before);
});

test('a newcomer changes three links in each ring', () => {
  let present = 39;
  const knows = (self: number, other: number) => Math.max(self, other) < present;
  const cluster = settled({ nodes: 40, ...partial(8), knows });
  const links = () => new Set([...graphOf(cluster)].flatMap(([a, others]) => others.map((b) => `${a} ${b}`)));
  const before = links();
  present = 40;
  neverParts(cluster, 0);
  cluster.time.runFor(SETTLED_MS);
  const after = links();
  const changed =
    [...new Set([...before, ...after])].filter((link) => !before.has(link) || !after.has(link)).length / 2;
  expect(changed).toBeGreaterThan(0);
  expect(changed).toBeLessThanOrEqual(12);
});

test('slow devices come into the mesh all the same', () => {
  const cluster = settled({ nodes: 12, connectingMs: [20_000, 40_000] }, 60_000);
  expect(partCountOf(cluster)).toBe(1);
});

test.each(seeds(tries(1, 20)))('however views change, the mesh never splits, seed %i', (seed) => {
  const random = new Random(seed);
  const cluster = settled({ nodes: 12, seed });
  for (let move = 0; move < 10; move++) {
    const options = { fullMeshUpTo: random.next() < 0.2 ? 12 : 0, activeView: 1 + random.below(8) };
    for (const { protocols } of cluster.members) protocols.setOptions(options);
    neverParts(cluster, 5_000);
  }
});

test('two halves that have declared each other dead are one mesh within 10 s of being reachable', () => {
  const cluster = settled({ nodes: 16 });
  split(cluster, [0, 2, 4, 6, 8, 10, 12, 14]);
  cluster.time.runFor(2 * SETTLED_MS);
  for (const [a, others] of graphOf(cluster)) for (const b of others) if (a % 2 !== b % 2) cluster.unlink(a, b);
  cluster.setRules([]);
  expect(partCountOf(cluster)).toBe(2);
  runUntil(cluster, () => partCountOf(cluster) === 1, 10_000);
});

test.each(seeds(tries(1, 20)))('a third dies at once: the others are one mesh within 10 s, seed %i', (seed) => {
  const cluster = settled({ nodes: 24, seed, ...partial(6) });
  const killed = shuffled([...graphOf(cluster).keys()], new Random(seed).next).slice(0, 8);
  for (const index of killed) cluster.members[index]!.crash();
  runUntil(cluster, () => partCountOf(cluster) === 1, 10_000);
  cluster.time.runFor(2 * SETTLED_MS);
  expect(partCountOf(cluster)).toBe(1);
  expect(Math.max(...degreesOf(cluster))).toBe(6);
});

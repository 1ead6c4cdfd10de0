import { describe, expect, test } from 'vitest';
import { LINGER_MS } from '#src/protocols/membership/overlay.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { Random } from '#src/node/runtime/random.ts';
import { OverlayClass, type OverlayClassOptions } from '../../../../support/simulated/overlay-class.ts';
import { tries } from '../../../../support/tries.ts';

/** By then, nodes no longer open or drop links. */
const SETTLED_MS = LINGER_MS + 5_000;

const partial = (activeView: number) => ({ fullMeshUpTo: 0, activeView });

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

/** A class after a while. By default, each node wants four links. */
function settled(options: Partial<OverlayClassOptions> & { readonly nodes: number }, afterMs = SETTLED_MS) {
  const room = new OverlayClass({ ...partial(4), ...options });
  room.runFor(afterMs);
  return room;
}

/** Checks that the mesh stays connected all this time. */
function neverParts(room: OverlayClass, ms: number): void {
  for (let passed = 0; passed < ms; passed += 50) {
    room.runFor(50);
    expect(room.parts()).toBe(1);
  }
}

describe('OVERLAY-1 a small class is a full mesh', () => {
  test('up to the limit', () => {
    expect(settled({ nodes: 6, fullMeshUpTo: 6 }).degrees()).toEqual([5, 5, 5, 5, 5, 5]);
  });

  test('a class of 28 isn’t one, also while four of them are unplugged', () => {
    const room = settled({ nodes: 28, fullMeshUpTo: 24, activeView: 8 });
    for (const index of [0, 1, 2, 3]) {
      room.unplugged.add(room.cluster.members[index]!.id);
      room.kill(index);
    }
    room.runFor(2 * SETTLED_MS);
    expect(Math.max(...room.degrees())).toBeLessThanOrEqual(8);
  });

  test('with one node more it is not, and who comes and goes does not make it full again', () => {
    let present = 7;
    const knows = (self: number, other: number) => Math.max(self, other) < present;
    const room = settled({ nodes: 7, fullMeshUpTo: 6, activeView: 2, knows });
    const mostAfter = (ms: number, nodes: number) => {
      present = nodes;
      room.runFor(ms);
      return Math.max(...room.degrees());
    };
    expect(mostAfter(0, 7)).toBe(2);
    for (const nodes of [6, 7, 6, 7]) expect(mostAfter(2_000, nodes)).toBeLessThanOrEqual(4);
    expect(mostAfter(SETTLED_MS, 6)).toBeGreaterThanOrEqual(5);
  });
});

test.each([2, 5, 8])('OVERLAY-2 with %i neighbours each, all are one mesh, which stays as it is', (view) => {
  const room = settled({ nodes: 30, ...partial(view) });
  expect(room.parts()).toBe(1);
  expect(Math.max(...room.degrees())).toBe(2 * Math.ceil(view / 2));
  const before = [...room.graph()];
  room.runFor(SETTLED_MS);
  expect([...room.graph()]).toEqual(before);
});

test('a newcomer changes three links in each ring', () => {
  let present = 39;
  const knows = (self: number, other: number) => Math.max(self, other) < present;
  const room = settled({ nodes: 40, ...partial(8), knows });
  const links = () => new Set([...room.graph()].flatMap(([a, others]) => others.map((b) => `${a} ${b}`)));
  const before = links();
  present = 40;
  neverParts(room, 0);
  room.runFor(SETTLED_MS);
  const after = links();
  const changed =
    [...new Set([...before, ...after])].filter((link) => !before.has(link) || !after.has(link)).length / 2;
  expect(changed).toBeGreaterThan(0);
  expect(changed).toBeLessThanOrEqual(12);
});

test('slow devices come into the mesh all the same', () => {
  const room = settled({ nodes: 12, connectingMs: [20_000, 40_000] }, 60_000);
  expect(room.parts()).toBe(1);
});

test.each(seeds(tries(1, 20)))('OVERLAY-5 however views change, the mesh never splits, seed %i', (seed) => {
  const random = new Random(seed);
  const room = settled({ nodes: 12, seed });
  for (let move = 0; move < 10; move++) {
    room.use({ fullMeshUpTo: random.next() < 0.2 ? 12 : 0, activeView: 1 + random.below(8) });
    neverParts(room, 5_000);
  }
});

test('OVERLAY-6 two halves that have declared each other dead are one mesh within 10 s of being reachable', () => {
  const room = settled({ nodes: 16 });
  const { members } = room.cluster;
  const across = members.flatMap(({ id: from }, a) =>
    members.flatMap(({ id: to }, b) => (a % 2 === b % 2 ? [] : [{ from, to, blackhole: true }])),
  );
  room.cluster.setRules(across);
  room.runFor(2 * SETTLED_MS);
  for (const [a, others] of room.graph()) for (const b of others) if (a % 2 !== b % 2) room.cluster.unlink(a, b);
  room.cluster.setRules([]);
  expect(room.parts()).toBe(2);
  expect(room.oneWithin(10_000)).not.toBeNull();
});

test.each(seeds(tries(1, 20)))(
  'OVERLAY-7 a third dies at once: the others are one mesh within 10 s, seed %i',
  (seed) => {
    const room = settled({ nodes: 24, seed, ...partial(6) });
    const killed = shuffled([...room.graph().keys()], new Random(seed).next).slice(0, 8);
    for (const index of killed) room.kill(index);
    expect(room.oneWithin(10_000)).not.toBeNull();
    room.runFor(2 * SETTLED_MS);
    expect(room.parts()).toBe(1);
    expect(Math.max(...room.degrees())).toBe(6);
  },
);

import { describe, expect, test } from 'vitest';
import { drawnMesh, groupsOf } from '#client/views/mesh/drawn-mesh.ts';
import type { Point } from '#client/views/mesh/layout/geometry.ts';
import type { NodePlace } from '#client/views/mesh/layout/places.ts';
import { splitByStroke, splitGroups, wallsBetween } from '#client/views/mesh/wall.ts';
import { partition } from '#src/node/network/link-rule.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const ids = Array.from({ length: 8 }, (_, i) => testNodeId(i));
const sorted = (groups: readonly (readonly string[])[]): string[] =>
  groups.map((group) => [...group].sort().join()).sort();

describe('the partition that rules amount to', () => {
  test.each([
    ['two sides', [ids.slice(0, 5), ids.slice(5)]],
    ['three', [ids.slice(0, 2), ids.slice(2, 4), ids.slice(4)]],
    ['a node that sees both sides', [ids.slice(0, 5), ids.slice(4)]],
  ])('MESH-3 has the groups that it was made from: %s', (_, groups) => {
    for (const style of ['cut', 'blackhole'] as const)
      expect(sorted(groupsOf(ids, partition(groups, style)))).toEqual(sorted(groups));
  });

  test('MESH-3 single links that are cut, or closed one way, part no groups', () => {
    const [a, b, c] = ids as [(typeof ids)[0], (typeof ids)[0], (typeof ids)[0]];
    const single = [...partition([[a], [b]], 'cut'), { from: a, to: c, blackhole: true }];
    expect(groupsOf(ids, single)).toHaveLength(1);
    const sides = [ids.slice(0, 5), ids.slice(5)];
    const both = [...partition(sides, 'cut'), ...single];
    expect(sorted(groupsOf(ids, both))).toEqual(sorted(sides));
  });
});

test('MESH-3 after a lab, a wall leaves the links on both sides in the picture, also those that the lab didn’t use', () => {
  const [shop, buyer, other] = ids as [(typeof ids)[0], (typeof ids)[0], (typeof ids)[0]];
  const closed = { blackhole: true };
  const link = (a: typeof shop, b: typeof shop, way: object) => ({
    a,
    b,
    fromA: 'open' as const,
    fromB: 'open' as const,
    path: null,
    rttMs: null,
    aToB: way,
    bToA: way,
  });
  const node = {
    incarnation: 1,
    isSimulated: false,
    state: 'joined',
    plugged: true,
    present: true,
    watched: true,
  } as const;
  const classMoment = {
    nodes: [shop, buyer, other].map((id) => ({ ...node, id, name: id, electionState: null, condition: {} })),
    links: [link(shop, buyer, closed), link(shop, other, closed), link(buyer, other, {})],
    isPartialMesh: false,
  };
  const player = { isSimulated: false, badge: null, roleTitle: 'buyer', revealedSecret: null, latestReport: null };
  const groups = [[shop, buyer, other].map((id) => ({ ...player, id, name: id }))];
  const affectedLinks = [[shop, buyer] as const, [shop, other] as const];
  const drawn = (phase: 'play' | 'result') =>
    drawnMesh(classMoment, { groups, affectedLinks, phase }).links.flatMap(({ a, b, isAcrossWall }) =>
      isAcrossWall ? [] : [[a, b]],
    );
  expect([drawn('play'), drawn('result')]).toEqual([[], [[buyer, other]]]);
});

const BOX = { left: 0, top: 0, right: 800, bottom: 400 };
const at = (x: number, y: number): Point => ({ x, y });

test('MESH-3 the wall runs along the borders between groups, out to the edges of the picture', () => {
  const areas = [
    { ...BOX, right: 300 },
    { ...BOX, left: 300, bottom: 200 },
    { ...BOX, left: 300, top: 200 },
  ];
  const places = areas.map((area, i): [string, NodePlace] => [
    `${i}`,
    { x: 0, y: 0, radius: 9, area, rayAngle: null, spacing: 0 },
  ]);
  expect(wallsBetween(new Map(places), BOX)).toEqual([
    [at(300, 0), at(300, 200)],
    [at(300, 200), at(300, 400)],
    [at(300, 200), at(800, 200)],
  ]);
});

describe('a stroke', () => {
  const [top, bottom] = [80, 300];
  const places = [at(100, top), at(200, bottom), at(300, top), at(500, top), at(600, bottom)];
  const nodes = new Map(places.map((place, i) => [`${i}`, place]));
  const sides = (...stroke: readonly Point[]) => {
    const split = splitByStroke(stroke, nodes, BOX);
    return split && sorted([split.one, split.other]);
  };

  test('parts the nodes on its two sides, however short or bent it is', () => {
    expect(sides(at(400, 0), at(400, 400))).toEqual(['0,1,2', '3,4']);
    expect(sides(at(400, 230), at(410, 180))).toEqual(['0,1,2', '3,4']);
    expect(sides(at(250, 0), at(250, 150), at(650, 260), at(650, 400))).toEqual(['0,1,4', '2,3']);
    expect(sides(at(400, 0), at(410, 5))).toBeNull();
  });

  test('that goes around some parts inside from outside, closed or half closed', () => {
    const around = [at(450, 40), at(560, 40), at(560, 200), at(450, 200), at(450, 60)];
    expect(sides(...around)).toEqual(['0,1,2,4', '3']);
    expect(sides(...around.slice(0, 4))).toEqual(['0,1,2,4', '3']);
  });

  test('through a class that is split already splits its groups further', () => {
    const split = splitGroups([[...'abc'], [...'defg']], { one: [...'ade'], other: [...'bcfg'] });
    expect(split.map((group) => group.join(''))).toEqual(['a', 'bc', 'de', 'fg']);
  });
});

import { describe, expect, test } from 'vitest';
import { type Box, distance } from '#client/views/mesh/layout/geometry.ts';
import { fitText, nameOnOuterSide } from '#client/views/mesh/layout/name-position.ts';
import { placeNames } from '#client/views/mesh/layout/name-layout.ts';
import { placeNodes, withDragged } from '#client/views/mesh/layout/placement.ts';
import type { NodePlaces } from '#client/views/mesh/layout/places.ts';
import { placeAround } from '#client/views/mesh/layout/ring.ts';

const box = (right: number, bottom: number): Box => ({ left: 0, top: 0, right, bottom });
const DESK = box(1_076, 560);
const SIZES = [box(350, 420), DESK, box(1_500, 800)];
const COUNTS = [2, 3, 5, 8, 16, 29, 60];
const names = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `n${String((i * 37) % 61).padStart(2, '0')}`);

/** On the smallest picture sixty discs touch, but they never hide each other. */
function expectApartAndInside(places: NodePlaces, { right, bottom }: Box) {
  const all = [...places.values()];
  const gaps = all.flatMap((a, i) => all.slice(i + 1).map((b) => distance(a, b) - Math.max(a.radius, b.radius)));
  expect(Math.min(...gaps)).toBeGreaterThan(0);
  const edges = all.flatMap(({ x, y, radius }) => [x, y, right - x, bottom - y].map((away) => away - radius));
  expect(Math.min(...edges)).toBeGreaterThanOrEqual(0);
}

function place(groups: readonly (readonly string[])[], at: NodePlaces = new Map(), size = DESK): NodePlaces {
  return placeNodes({ groups, isPartitioned: groups.length > 1 }, size, at);
}

describe('the placement of nodes', () => {
  test.each(SIZES)('they fill $right × $bottom, apart and inside', (size) => {
    for (const count of COUNTS) {
      const places = place([names(count)], undefined, size);
      expectApartAndInside(places, size);
      expectApartAndInside(placeAround('n00', names(count), size), size);
      const along = [...places.values()].map(({ x, y }) => (size.right > size.bottom ? x : y));
      const spread = Math.max(...along) - Math.min(...along);
      expect(spread).toBeGreaterThan(Math.max(size.right, size.bottom) / 2 - 20);
    }
  });

  test('MESH-1 the same nodes have the same places, in any order and however often they are placed', () => {
    expect(place([[]]).size).toBe(0);
    for (const count of COUNTS) {
      const places = place([names(count)]);
      expect(place([names(count).toReversed()])).toEqual(places);
      for (const [id, again] of place([names(count)], places)) expect(distance(again, places.get(id)!)).toBeLessThan(3);
    }
  });

  test.each([3, 8, 24])('MESH-1 of %i, who comes or goes moves nobody far', (count) => {
    const ids = names(count);
    let before = place([ids]);
    for (const next of [[...ids, 'newcomer'], ids, ids.slice(1)]) {
      const places = place([next], before);
      const moved = [...places].map(([id, at]) => distance(at, before.get(id) ?? at));
      // The space between two neighbours.
      expect(Math.max(...moved)).toBeLessThan(1_700 / count);
      before = places;
    }
  });

  test('groups go to the sides on which they were; a bridge stands between them', () => {
    const before = place([names(9)]);
    const ids = names(9).sort((a, b) => before.get(a)!.x - before.get(b)!.x);
    const places = place([ids.slice(4), ids.slice(0, 5)], before);
    const xs = ids.map((id) => places.get(id)!.x);
    expect(Math.max(...xs.slice(0, 4))).toBeLessThan(xs[4]!);
    expect(Math.min(...xs.slice(5))).toBeGreaterThan(xs[4]!);
  });

  test('a dragged node stays where it was put, and pushes others aside', () => {
    const homes = place([names(8)]);
    const [id, other] = names(8) as [string, string];
    const { x, y } = homes.get(other)!;
    const places = withDragged(homes, new Map([[id, { x: x / DESK.right, y: y / DESK.bottom + 0.01 }]]), DESK);
    expect(distance(places.get(id)!, { x, y })).toBeLessThan(10);
    expectApartAndInside(places, DESK);
  });
});

describe('the placement of names', () => {
  test('they go to another side where a disc or a name is in their way', () => {
    const turns = (x: number, y: number) => {
      const disc = { radius: 20, area: null, rayAngle: null, spacing: 100 };
      const places = new Map([
        ['a', { ...disc, x: 300, y: 150 }],
        ['b', { ...disc, x, y }],
      ]);
      const nodes = ['a', 'b'].map((id) => ({ id, name: 'Nightingale' }));
      return [...placeNames(nodes, places, box(600, 400)).values()].map((name) => Math.sign(Math.round(name.y)));
    };
    expect(turns(300, 205)).toEqual([-1, 1]);
    expect(turns(350, 150)).toEqual([1, -1]);
    expect(turns(300, 330)).toEqual([1, 1]);
  });

  test.each(SIZES)('in $right × $bottom, none is cut where there is room', (size) => {
    for (const count of COUNTS.filter((each) => each <= 16)) {
      const nodes = names(count).map((id) => ({ id, name: 'Weasel' }));
      const around = placeAround('n00', names(count), size);
      const all = [
        ...placeNames(nodes, place([names(count)], undefined, size), size).values(),
        ...nodes.map((node) => nameOnOuterSide(node, around.get(node.id)!, size)),
      ];
      for (const { text } of all) expect(text).toBe('Weasel');
    }
  });

  test.for([
    ['beside the notes', [28], false, box(325, 430)],
    ['beside the notes, split', [14, 14], true, box(325, 430)],
    ['beside the votes, split', [12, 16], true, box(700, 370)],
    ['in teams', [7, 7, 7, 7], false, box(940, 320)],
  ] as const)('the last row can read all 28 names %s', ([, counts, isPartitioned, size]) => {
    const groups = counts.map((count, group) => names(count).map((id) => `${group}${id}`));
    const nodes = groups.flat().map((id) => ({ id, name: 'Ostrich' }));
    const placed = [...placeNames(nodes, placeNodes({ groups, isPartitioned }, size), size).values()];
    expect(new Set(placed.map(({ text, fontPx }) => `${text} ${fontPx}`))).toEqual(new Set(['Ostrich 16']));
  });

  const [PHONE, PROJECTOR] = [box(382, 420), box(1_060, 390)];
  test.for([
    [10, 6, PROJECTOR, 'Weasel'],
    [25, 6, PROJECTOR, 'Weasel'],
    [12, 12, PROJECTOR, 'Weasel'],
    [12, 2, PHONE, 'Weasel'],
    [5, 6, PHONE, 'Weasel'],
    [25, 6, PHONE, undefined],
  ] as const)('%i teams of %i in %j have the name %s', ([teams, count, size, text]) => {
    const groups = Array.from({ length: teams }, (_, team) => names(count).map((id) => `${team}${id}`));
    const places = placeNodes({ groups, isPartitioned: false }, size);
    expectApartAndInside(places, size);
    const nodes = groups.flat().map((id) => ({ id, name: 'Weasel' }));
    const placed = placeNames(nodes, places, size);
    for (const { id } of nodes) expect(placed.get(id)?.text).toBe(text);
  });

  test('a name that is too long for its room ends with an ellipsis, and half of no letter', () => {
    expect(fitText('Heron', 118, 15)).toBe('Heron');
    expect(fitText('Wilhelmina Mammoth-Wwwww', 118, 15)).toMatch(/^Wilhelm.*…$/);
    expect(fitText('𝒜𝒜𝒜𝒜𝒜𝒜𝒜𝒜', 60, 15)).toMatch(/^𝒜+…$/u);
  });
});

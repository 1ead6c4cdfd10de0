import { describe, expect, test } from 'vitest';
import { drawnMesh } from '#client/views/mesh/drawn-mesh.ts';
import { withFaultsOnly } from '#client/views/mesh/free-play.ts';
import { type Box, distance } from '#client/views/mesh/layout/geometry.ts';
import { placeNames } from '#client/views/mesh/layout/name-layout.ts';
import { textWidthPx } from '#client/views/mesh/layout/name-position.ts';
import { placeNodes } from '#client/views/mesh/layout/placement.ts';
import type { NodePlaces } from '#client/views/mesh/layout/places.ts';
import { endsOfLink } from '#client/views/mesh/layout/route.ts';
import type { MomentLink } from '#src/lesson/observer/class-moment.ts';
import { FACES } from '#src/node/faces.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const idsOf = (count: number) => Array.from({ length: count }, (_, i) => testNodeId(i));

describe('MESH-10 among 28, free play draws', () => {
  const ids = idsOf(28);
  const [CUT, SLOW] = [{ cut: true }, { latencyMs: 200 }].map((rule) => ({ aToB: rule, bToA: rule }));
  const CLOSED = { fromA: 'closed', fromB: 'closed' } as const;
  const OPEN = { fromA: 'open', fromB: 'open', path: null, rttMs: null, aToB: {}, bToA: {} } as const;
  const NODE = { incarnation: 1, isSimulated: false, state: 'joined', present: true, watched: true } as const;

  function drawn(changeOf: (a: number, b: number) => Partial<MomentLink> | false | undefined, unplugged?: number) {
    const nodes = ids.map((id, i) => ({
      ...NODE,
      id,
      name: id,
      plugged: i !== unplugged,
      electionState: null,
      condition: {},
    }));
    const links = ids.flatMap((a, i) => ids.flatMap((b, j) => (i < j ? { a, b, ...OPEN, ...changeOf(i, j) } : [])));
    const mesh = withFaultsOnly(drawnMesh({ nodes, links, isPartialMesh: false }), () => false);
    return [...mesh.links.map(({ look }) => look), ...mesh.faultSummaries!];
  }

  test('no link that is healthy, crosses a wall, or is closed because its node is unplugged', () => {
    expect(drawn((a, b) => a < 10 && b >= 10 && CUT)).toEqual([]);
    expect(drawn((a) => a === 0 && CLOSED, 0)).toEqual([]);
  });

  test('a link that is down although both of its nodes are up', () => {
    expect(drawn((_, b) => b === 1 && CLOSED)).toEqual(['closed']);
  });

  test('no spokes around a node whose links are all slow, which it names', () => {
    expect(drawn((a) => a === 0 && SLOW)).toEqual([{ node: ids[0], look: 'slow', count: 27 }]);
    expect(drawn((a, b) => a === 0 && b > 1 && SLOW)).toEqual(Array(26).fill('slow'));
  });

  test('one cut, even if all other links are slow, which it counts', () => {
    expect(drawn((_, b) => (b === 1 ? CUT : SLOW))).toEqual(['cut', { node: null, look: 'slow', count: 377 }]);
  });
});

describe('MESH-11 in a crowd', () => {
  const box = (right: number, bottom: number): Box => ({ left: 0, top: 0, right, bottom });
  const [NARROW, BESIDE_TOOLS, WIDE] = [box(325, 430), box(940, 320), box(1_270, 560)];
  const place = (groups: string[][], size: Box, before?: NodePlaces) =>
    placeNodes({ groups, isPartitioned: groups.length > 1, isCrowd: true }, size, before);
  const around = (x: number, y: number, width: number, height: number): Box => ({
    left: x - width / 2,
    right: x + width / 2,
    top: y - height / 2,
    bottom: y + height / 2,
  });

  test.for([NARROW, BESIDE_TOOLS, WIDE])(
    'of $right × $bottom, no face or name covers another, or crosses a wall',
    (size) => {
      for (const counts of [[1], [4], [7], [2, 2], [28], [1, 27], [18, 10], [9, 9, 10], [60], [150], [75, 75]]) {
        const groups = counts.map((count, side) => idsOf(count).map((id) => `${side}${id}`));
        const places = place(groups, size);
        const nodes = groups.flat().map((id, i) => ({ id, name: i % 3 ? 'Wilhelmina Mammoth-Wwwww' : 'Fox' }));
        const names = placeNames(nodes, places, size);
        const parts = nodes.flatMap(({ id }) => {
          const [{ x, y, radius, area }, name] = [places.get(id)!, names.get(id)];
          const boxes = [around(x, y, 2 * radius, 2 * radius)];
          if (name) boxes.push(around(x + name.x, y + name.y, textWidthPx(name.text, name.fontPx) - 1, name.fontPx));
          return boxes.map((part) => ({ ...part, area: area ?? size }));
        });
        const overlap = (a: Box, b: Box) =>
          a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        const isInside = (a: Box, b: Box) =>
          a.left >= b.left && a.right <= b.right && a.top >= b.top && a.bottom <= b.bottom + 1;
        const faulty = parts.filter((a) => !isInside(a, a.area) || parts.some((b) => a !== b && overlap(a, b)));
        expect(faulty, `${counts.join(' | ')}`).toEqual([]);
      }
    },
  );

  test.for([
    [NARROW, 16],
    [BESIDE_TOOLS, 19],
    [WIDE, 24],
  ] as const)('of %j, 28 default names are whole and upright, with %i px', ([size, fontPx]) => {
    const nodes = FACES.slice(0, 28).map((name) => ({ id: name, name }));
    const names = placeNames(nodes, place([nodes.map(({ id }) => id)], size), size);
    expect([...names.values()]).toMatchObject(nodes.map(({ name }) => ({ text: name, rotation: 0, fontPx })));
  });

  test('a link along a row runs above the faces between its ends, which a small class never needs', () => {
    const liftedCount = (count: number) => {
      const places = place([idsOf(count)], box(940, 260));
      const all = [...places.values()];
      return all.flatMap((a) => all.filter((b) => endsOfLink(a, b, places)[0].y < a.y - a.radius)).length;
    };
    expect([3, 4, 5, 6, 7, 8].map(liftedCount)).toEqual([0, 0, 0, 0, 0, 0]);
    expect(liftedCount(28)).toBeGreaterThan(0);
  });

  test.for([4, 28, 150])('MESH-1 of %i, nobody moves without a reason, or far when one comes or goes', (count) => {
    const ids: string[] = idsOf(count);
    const before = place([ids], WIDE);
    expect(place([ids.toReversed()], WIDE)).toEqual(before);
    expect(place([ids], WIDE, before)).toEqual(before);
    for (const next of [[...ids, 'newcomer'], ids.slice(1)])
      for (const [id, after] of place([next], WIDE, before))
        expect(distance(after, before.get(id) ?? after)).toBeLessThan(2 * after.cell!.height);
  });
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { componentsOf } from '#src/node/network/connected-components.ts';
import type { GridSeat, Wire } from '#src/room/live/live-class.ts';
import {
  cutsWithNewSeat,
  hasWire,
  linksOf,
  middleWall,
  partitionsOf,
  rowsOf,
  wallBehind,
  wiresOf,
} from '#src/room/live/seating.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';

const seatsOf = (count: number, change: (seat: number) => Partial<GridSeat> = () => ({})): GridSeat[] =>
  Array.from({ length: count }, (_, seat) => ({
    id: testNodeId(seat),
    thing: seat,
    state: 'awake',
    isDown: false,
    ...change(seat),
  }));

function classOf(seats: readonly GridSeat[], cuts: readonly Wire[] = []) {
  const links = linksOf({ seats, cuts, slow: [], unplugged: [], otherCuts: [] });
  return { links, partitions: partitionsOf({ seats, links }) };
}

test('the grid grows, and no seat changes its place', () => {
  expect(rowsOf(9)).toEqual([
    [0, 1, 4],
    [2, 3, 5],
    [6, 7, 8],
  ]);
  expect(rowsOf(28).map(({ length }) => length)).toEqual([7, 7, 7, 7]);
  expect(wiresOf(28)).toHaveLength(45);
  for (let count = 1; count < 160; count++)
    expect(rowsOf(count + 1).flatMap((row) => (row[0] === count ? [] : [row.filter((seat) => seat < count)]))).toEqual(
      rowsOf(count),
    );
});

test('LIVE-3 sleepers and leavers never partition the class, and no bridge passes a plug or a wall', async () => {
  const anySeat = fc.record({
    state: fc.constantFrom('awake', 'awake', 'awake', 'asleep', 'absent'),
    isDown: fc.nat(7).map((draw) => draw === 0),
  });
  const check = (drawn: Partial<GridSeat>[], hasWall: boolean) => {
    const seats = seatsOf(drawn.length, (seat) => drawn[seat]!);
    const cuts = hasWall ? middleWall(seats.length) : [];
    const wholeWires = wiresOf(seats.length).filter(
      (wire) => !hasWire(cuts, wire) && !wire.some((seat) => seats[seat]!.isDown),
    );
    const neighboursOf = (seat: number) => wholeWires.flatMap(([a, b]) => (a === seat ? b : b === seat ? a : []));
    const expected = componentsOf(new Map(seats.map((_, seat) => [seat, neighboursOf(seat)])))
      .map((component) => component.flatMap((seat) => (seats[seat]!.state === 'awake' ? seats[seat]!.id : [])).sort())
      .filter(({ length }) => length > 0);
    expect(new Set(classOf(seats, cuts).partitions)).toEqual(new Set(expected));
  };
  await fc.assert(fc.property(fc.array(anySeat, { maxLength: 60, size: 'max' }), fc.boolean(), check), {
    numRuns: tries(100, 5_000),
  });
});

test('a bridge over a sleeper is slow if one of its wires is', () => {
  // The second seat lies between the first and the fifth.
  const seats = seatsOf(6, (seat) => ({ state: seat === 1 ? 'asleep' : 'awake' }));
  const links = linksOf({ seats, cuts: [], slow: [[1, 4]], unplugged: [], otherCuts: [] });
  expect(links.filter(({ isSlow }) => isSlow).map(({ route }) => route)).toContainEqual([0, 1, 4]);
});

test('newcomers don’t lead round a wall', () => {
  for (const firstCount of [4, 9, 12, 17, 28]) {
    let cuts = middleWall(firstCount);
    for (let count = firstCount; count < 60; count++) {
      cuts = cutsWithNewSeat(cuts, count);
      expect(classOf(seatsOf(count + 1), cuts).partitions).toHaveLength(2);
    }
  }
});

test('the wall behind a seat leaves it on the smaller of two sides', () => {
  for (let count = 3; count <= tries(30, 100); count++) {
    const seats = seatsOf(count);
    for (const [seat, { id }] of seats.entries()) {
      const links = linksOf({ seats, cuts: wallBehind(seat, count), slow: [], unplugged: [], otherCuts: [] });
      const [larger, ...others] = partitionsOf({ seats, links });
      // With three seats, the one in the corner is all that links the others.
      if (count === 3 && seat === 0) continue;
      expect([others.length, others[0]], `seat ${seat} of ${count}`).toEqual([1, expect.arrayContaining([id])]);
      expect(larger!.length, `seat ${seat} of ${count}`).toBeGreaterThan(count === 28 ? 19 : count / 2);
    }
  }
});

test('in a hall, the wall behind a voter cuts off a third of the voters at most, wherever the learners sit', () => {
  const seats = seatsOf(100);
  for (let seat = 0; seat < 31; seat++) {
    const cuts = wallBehind(seat, 100, (each) => each < 31);
    const sides = partitionsOf({ seats, links: linksOf({ seats, cuts, slow: [], unplugged: [], otherCuts: [] }) });
    const own = sides.find((side) => side.includes(seats[seat]!.id))!;
    expect(seats.slice(0, 31).filter(({ id }) => own.includes(id)).length, `seat ${seat}`).toBeLessThanOrEqual(10);
  }
});

import { expect, test } from 'vitest';
import { UnlinkedNodes } from '#client/session/teacher/unlinked-nodes.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

test('a node counts as unlinked after a minute without any link, and those that came together are told at once', () => {
  const time = new VirtualTime();
  const unlinked = new Set<number>([1]);
  const told: [at: number, nodes: number[]][] = [];
  const all = [1, 2, 3, 4];
  const nodes = new UnlinkedNodes({
    timers: time,
    unlinkedNow: () => [...unlinked].map(testNodeId),
    onChange: () => told.push([time.now(), nodes.ids.map((id) => all.find((index) => testNodeId(index) === id)!)]),
  });
  nodes.start();
  time.runFor(31_000);
  for (const index of [4, 3]) unlinked.add(index);
  time.runFor(10_000);
  // Its link opens in time.
  unlinked.add(2);
  time.runFor(50_000);
  unlinked.delete(2);
  time.runFor(60_000);
  unlinked.delete(1);
  time.runFor(60_000);
  expect(told).toEqual([
    [60_000, [1]],
    [95_000, [1, 4, 3]],
    [155_000, [4, 3]],
  ]);
});

import { expect, test } from 'vitest';
import { alignTimelines } from '#client/views/what-if/align-timelines.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';

const timeline = (durationMs: number, arrows: readonly (readonly [number: number, sentAt: number])[]): Timeline => ({
  durationMs,
  rows: [],
  splits: [],
  omittedNodeCount: 0,
  moments: [{ row: 0, at: 40, says: '' }],
  arrows: arrows.map(([number, sentAt]) => ({ from: 0, to: 1, label: '', number, sentAt, arrivesAt: null })),
});

test('two endings have the same scale, whichever begins earlier', () => {
  const one = timeline(100, [
    [4, 10],
    [5, 60],
  ]);
  const other = timeline(90, [
    [9, 80],
    [4, 30],
  ]);
  for (const [a, b] of [alignTimelines(one, other), alignTimelines(other, one).toReversed()] as [
    Timeline,
    Timeline,
  ][]) {
    expect([a.durationMs, b.durationMs]).toEqual([120, 120]);
    expect([a.arrows[0]!.sentAt, b.arrows[1]!.sentAt]).toEqual([30, 30]);
    expect([a.moments[0]!.at, b.moments[0]!.at]).toEqual([60, 40]);
  }
});

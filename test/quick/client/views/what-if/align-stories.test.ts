import { expect, test } from 'vitest';
import { alignStories } from '#client/views/what-if/align-stories.ts';
import type { StoryView } from '#src/room/lesson/story.ts';

const story = (lastsMs: number, arrows: readonly (readonly [number: number, sentAt: number])[]): StoryView => ({
  lastsMs,
  rows: [],
  splits: [],
  others: 0,
  moments: [{ row: 0, at: 40, says: '' }],
  arrows: arrows.map(([number, sentAt]) => ({ from: 0, to: 1, says: '', number, sentAt, arrivesAt: null })),
});

test('two endings have the same scale, whichever begins earlier', () => {
  const one = story(100, [
    [4, 10],
    [5, 60],
  ]);
  const other = story(90, [
    [9, 80],
    [4, 30],
  ]);
  for (const [a, b] of [alignStories(one, other), alignStories(other, one).toReversed()] as [StoryView, StoryView][]) {
    expect([a.lastsMs, b.lastsMs]).toEqual([120, 120]);
    expect([a.arrows[0]!.sentAt, b.arrows[1]!.sentAt]).toEqual([30, 30]);
    expect([a.moments[0]!.at, b.moments[0]!.at]).toEqual([60, 40]);
  }
});

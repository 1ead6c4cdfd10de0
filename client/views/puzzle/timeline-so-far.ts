import type { Timeline } from '#src/room/activity/timeline.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * Cuts a timeline off at the moment when the message with this number is sent. A player who steps through a puzzle
 * hasn't yet decided what comes after it.
 */
export function timelineSoFar(timeline: Timeline, number: number): Timeline {
  const message = timeline.arrows.find((arrow) => arrow.number === number);
  if (message === undefined) return timeline;
  const { sentAt: now } = message;
  const untilNow = <Interval extends { readonly from: Milliseconds; readonly to: Milliseconds }>(
    intervals: readonly Interval[],
  ): Interval[] =>
    intervals.filter(({ from }) => from < now).map((interval) => ({ ...interval, to: Math.min(interval.to, now) }));
  return {
    ...timeline,
    rows: timeline.rows.map((row) => ({ ...row, states: untilNow(row.states), rests: untilNow(row.rests) })),
    splits: untilNow(timeline.splits),
    arrows: timeline.arrows.filter((arrow) => (arrow.number ?? Infinity) <= number),
    moments: timeline.moments.filter(({ at }) => at <= now),
  };
}

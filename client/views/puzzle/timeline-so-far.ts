import type { Timeline } from '#src/room/activity/timeline.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * Cuts a timeline (a space-time diagram) off when a message is sent, for a student who goes through a puzzle message
 * by message. Its `splits` are network partitions, and its `moments` are captioned events.
 */
export function timelineSoFar(timeline: Timeline, messageNumber: number): Timeline {
  const message = timeline.arrows.find((arrow) => arrow.number === messageNumber);
  if (message === undefined) return timeline;
  const { sentAt: now } = message;
  const untilNow = <Interval extends { readonly from: Milliseconds; readonly to: Milliseconds }>(
    intervals: readonly Interval[],
  ): Interval[] =>
    intervals.filter(({ from }) => from < now).map((interval) => ({ ...interval, to: Math.min(interval.to, now) }));
  return {
    ...timeline,
    rows: timeline.rows.map((row) => ({ ...row, states: untilNow(row.states), outages: untilNow(row.outages) })),
    splits: untilNow(timeline.splits),
    arrows: timeline.arrows.filter((arrow) => (arrow.number ?? Infinity) <= messageNumber),
    moments: timeline.moments.filter(({ at }) => at <= now),
  };
}

import type { Timeline } from '#src/room/activity/timeline.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * Takes the timelines (space-time diagrams) of a simulated round with and without a change, and gives them one time
 * axis. Each counts time from its own left edge, so one of them is shifted. An arrow's `number` identifies its message
 * in both.
 */
export function alignTimelines(first: Timeline, second: Timeline): readonly [Timeline, Timeline] {
  // The rounds are the same until the first change, so the first message that both show was sent at the same time.
  const offsets = first.arrows.flatMap(({ number, sentAt }) => {
    const counterpart = number === undefined ? undefined : second.arrows.find((arrow) => arrow.number === number);
    return counterpart ? [{ number: number!, offsetMs: sentAt - counterpart.sentAt }] : [];
  });
  const { offsetMs } = offsets.sort((a, b) => a.number - b.number)[0] ?? { offsetMs: 0 };
  const shifted = [shiftedBy(first, Math.max(0, -offsetMs)), shiftedBy(second, Math.max(0, offsetMs))] as const;
  const durationMs = Math.max(...shifted.map((timeline) => timeline.durationMs));
  return [
    { ...shifted[0], durationMs },
    { ...shifted[1], durationMs },
  ];
}

function shiftedBy(timeline: Timeline, ms: Milliseconds): Timeline {
  const shift = <Interval extends { readonly from: Milliseconds; readonly to: Milliseconds }>(
    interval: Interval,
  ): Interval => ({
    ...interval,
    from: interval.from + ms,
    to: interval.to + ms,
  });
  return {
    ...timeline,
    durationMs: timeline.durationMs + ms,
    rows: timeline.rows.map((row) => ({
      ...row,
      states: row.states.map((state) => shift(state)),
      outages: row.outages.map((outage) => shift(outage)),
    })),
    arrows: timeline.arrows.map((arrow) => ({
      ...arrow,
      sentAt: arrow.sentAt + ms,
      arrivesAt: arrow.arrivesAt === null ? null : arrow.arrivesAt + ms,
    })),
    splits: timeline.splits.map((split) => shift(split)),
    moments: timeline.moments.map((moment) => ({ ...moment, at: moment.at + ms })),
  };
}

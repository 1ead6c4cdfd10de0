import type { Timeline } from '#src/room/activity/timeline.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * Puts the timelines of two endings of one round on the same scale, so that a time has the same x in both pictures.
 * Each may begin at another time of the round, so one of them is shifted.
 */
export function alignTimelines(first: Timeline, second: Timeline): readonly [Timeline, Timeline] {
  // The rounds are the same until the first change, so the first message that both show was sent at the same time.
  const offsets = first.arrows.flatMap(({ number, sentAt }) => {
    const counterpart = number === undefined ? undefined : second.arrows.find((arrow) => arrow.number === number);
    return counterpart ? [{ number: number!, offsetMs: sentAt - counterpart.sentAt }] : [];
  });
  const { offsetMs } = offsets.sort((a, b) => a.number - b.number)[0] ?? { offsetMs: 0 };
  const shifted = [shiftedBy(first, Math.max(0, -offsetMs)), shiftedBy(second, Math.max(0, offsetMs))] as const;
  const lastsMs = Math.max(...shifted.map((timeline) => timeline.lastsMs));
  return [
    { ...shifted[0], lastsMs },
    { ...shifted[1], lastsMs },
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
    lastsMs: timeline.lastsMs + ms,
    rows: timeline.rows.map((row) => ({
      ...row,
      states: row.states.map((state) => shift(state)),
      rests: row.rests.map((rest) => shift(rest)),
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

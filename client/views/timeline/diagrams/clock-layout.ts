import type { ClocksDiagram } from '#src/room/activity/diagram.ts';

/** The axes leave this share of the width free at each end. */
const MARGIN_SHARE = 0.06;

/** The least distance between two events, as a share of the width, so that their order can be seen. */
const MIN_GAP_SHARE = 0.028;

const TIME_OF_DAY = new Intl.DateTimeFormat('en-GB', {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  fractionalSecondDigits: 2,
});

/**
 * Lays out events on two time axes: when they really happened (`at`, drawn at `truth`), and what their nodes' clocks
 * read (`reads`, drawn at `belief`). Every x is a share of the width. Both axes have the same scale, so the line of a
 * clock that is right goes straight down. The readings' texts stand in equal columns, in the order of their points, so
 * they never overlap.
 */
export function clockLayoutOf({ readings }: ClocksDiagram) {
  const times = readings.flatMap(({ at, reads, uncertaintyMs = 0 }) => [
    at,
    reads - uncertaintyMs,
    reads + uncertaintyMs,
  ]);
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const xOf = (time: number) => MARGIN_SHARE + ((1 - 2 * MARGIN_SHARE) * (time - first)) / (last - first || 1);
  const byTruth = readings.toSorted((a, b) => a.at - b.at);
  const byClock = readings.toSorted((a, b) => a.reads - b.reads);
  const columnMiddleOf = (column: number) => (column + 0.5) / readings.length;
  const truthXs = byTruth.map(({ at }) => xOf(at));
  // Spreads events that are too close. Those of wrong clocks move first, because their lines are slanted anyway.
  for (let nth = 1; nth < truthXs.length; nth++)
    if (byTruth[nth]!.isWrong) truthXs[nth] = Math.min(1, Math.max(truthXs[nth]!, truthXs[nth - 1]! + MIN_GAP_SHARE));
  for (let nth = truthXs.length - 2; nth >= 0; nth--)
    truthXs[nth] = Math.min(truthXs[nth]!, truthXs[nth + 1]! - MIN_GAP_SHARE);
  const lines = byTruth.map((reading, nth) => {
    const { reads, uncertaintyMs } = reading;
    return {
      ...reading,
      truth: { x: truthXs[nth]! },
      belief: { x: xOf(reads), textX: columnMiddleOf(byClock.indexOf(reading)) },
      range: uncertaintyMs === undefined ? null : { from: xOf(reads - uncertaintyMs), to: xOf(reads + uncertaintyMs) },
      timeOfDay: TIME_OF_DAY.format(reads),
    };
  });
  return { byTruth: lines, byClock: lines.toSorted((a, b) => a.belief.textX - b.belief.textX) };
}

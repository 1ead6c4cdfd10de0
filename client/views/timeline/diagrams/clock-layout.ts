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
 * Lays out events on two time axes: when they really happened (drawn at `truth`), and what their nodes' clocks read
 * (drawn at `belief`). Every x is a share of the width. Both axes have the same scale, so the line that joins an
 * event's two points goes straight down if its clock is right. The readings' texts stand in equal columns (`textX`), in
 * the order of their points, so they never overlap.
 */
export function clockLayoutOf({ readings }: ClocksDiagram) {
  const times = readings.flatMap(({ trueTime, clockTime, uncertaintyMs = 0 }) => [
    trueTime,
    clockTime - uncertaintyMs,
    clockTime + uncertaintyMs,
  ]);
  const [earliest, latest] = [Math.min(...times), Math.max(...times)];
  const xOf = (time: number) => MARGIN_SHARE + ((1 - 2 * MARGIN_SHARE) * (time - earliest)) / (latest - earliest || 1);
  const byTruth = readings.toSorted((a, b) => a.trueTime - b.trueTime);
  const byClock = readings.toSorted((a, b) => a.clockTime - b.clockTime);
  const columnMiddleOf = (column: number) => (column + 0.5) / readings.length;
  const truthXs = byTruth.map(({ trueTime }) => xOf(trueTime));
  // Spreads events that are too close. Those of wrong clocks move first, because their lines are slanted anyway.
  for (let nth = 1; nth < truthXs.length; nth++)
    if (byTruth[nth]!.isWrong) truthXs[nth] = Math.min(1, Math.max(truthXs[nth]!, truthXs[nth - 1]! + MIN_GAP_SHARE));
  for (let nth = truthXs.length - 2; nth >= 0; nth--)
    truthXs[nth] = Math.min(truthXs[nth]!, truthXs[nth + 1]! - MIN_GAP_SHARE);
  const lines = byTruth.map((reading, nth) => {
    const { clockTime, uncertaintyMs } = reading;
    return {
      ...reading,
      truth: { x: truthXs[nth]! },
      belief: { x: xOf(clockTime), textX: columnMiddleOf(byClock.indexOf(reading)) },
      range:
        uncertaintyMs === undefined
          ? null
          : { from: xOf(clockTime - uncertaintyMs), to: xOf(clockTime + uncertaintyMs) },
      timeOfDay: TIME_OF_DAY.format(clockTime),
    };
  });
  return { byTruth: lines, byClock: lines.toSorted((a, b) => a.belief.textX - b.belief.textX) };
}

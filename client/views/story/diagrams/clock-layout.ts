import type { ClocksDiagram } from '#src/room/lesson/diagram.ts';

/** The axes leave this share of the width free at each end. */
const MARGIN = 0.06;

/** The least distance between two events, as a share of the width, so that their order can be seen. */
const MIN_GAP = 0.028;

const TIME_OF_DAY = new Intl.DateTimeFormat('en-GB', {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  fractionalSecondDigits: 2,
});

/**
 * Where the readings are drawn, as shares of the width. Both axes have the same scale, so the line of a clock that
 * is right goes straight down. The readings' texts stand in equal columns, in the order of their points, so they never overlap.
 */
export function clockLayoutOf({ readings }: ClocksDiagram) {
  const times = readings.flatMap(({ at, reads, uncertaintyMs = 0 }) => [
    at,
    reads - uncertaintyMs,
    reads + uncertaintyMs,
  ]);
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const xOf = (time: number) => MARGIN + ((1 - 2 * MARGIN) * (time - first)) / (last - first || 1);
  const byTruth = readings.toSorted((a, b) => a.at - b.at);
  const byClock = readings.toSorted((a, b) => a.reads - b.reads);
  const middleOf = (column: number) => (column + 0.5) / readings.length;
  const truthXs = byTruth.map(({ at }) => xOf(at));
  // A wrong clock's line is slanted anyway, so it's the one that makes room.
  for (let nth = 1; nth < truthXs.length; nth++)
    if (byTruth[nth]!.isWrong) truthXs[nth] = Math.min(1, Math.max(truthXs[nth]!, truthXs[nth - 1]! + MIN_GAP));
  for (let nth = truthXs.length - 2; nth >= 0; nth--)
    truthXs[nth] = Math.min(truthXs[nth]!, truthXs[nth + 1]! - MIN_GAP);
  const lines = byTruth.map((reading, nth) => {
    const { reads, uncertaintyMs } = reading;
    return {
      ...reading,
      truth: { x: truthXs[nth]! },
      belief: { x: xOf(reads), textX: middleOf(byClock.indexOf(reading)) },
      range: uncertaintyMs === undefined ? null : { from: xOf(reads - uncertaintyMs), to: xOf(reads + uncertaintyMs) },
      timeOfDay: TIME_OF_DAY.format(reads),
    };
  });
  return { byTruth: lines, byClock: lines.toSorted((a, b) => a.belief.textX - b.belief.textX) };
}

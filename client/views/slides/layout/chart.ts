import type { ChartPicture } from '#src/room/slides/slide.ts';
import { pathThrough } from './arrows.ts';
import { boxAround, GAP_PX, LINE_PX, shownText, textPiece, THING_PX, thingPiece } from './pieces.ts';
import { placesAround, type LayoutContext, type Sheet } from './sheet.ts';

/** Lays out a chart. Bars were measured, and a dashed line is theory. */

const MAX_STEPS = 5;
const NOTE_GAPS_PX = [GAP_PX, 30, 50];

/** Round numbers from 0 up to at least `max`. */
function ticksUpTo(max: number): number[] {
  const limit = Math.max(1, max);
  const power = 10 ** Math.floor(Math.log10(limit / MAX_STEPS));
  const step = Math.max(1, power * ([1, 2, 5].find((factor) => factor * power * MAX_STEPS >= limit) ?? 10));
  return Array.from({ length: Math.ceil(limit / step) + 1 }, (_, i) => i * step);
}

export function drawChart(sheet: Sheet, { x, y, series, notes }: ChartPicture, { cast }: LayoutContext): void {
  const { box } = sheet;
  const [xTicks, yTicks] = [ticksUpTo(x.max), ticksUpTo(y.max)];
  const [xMax, yMax] = [xTicks.at(-1)!, yTicks.at(-1)!];
  const tickPiece = (value: number, unit: string) =>
    textPiece(`${value.toLocaleString('en')}${unit}`, { ink: 'muted' });
  const left = box.left + tickPiece(yMax, y.unit).width + 2 * GAP_PX;
  const right = box.right - tickPiece(xMax, x.unit).width / 2;
  const [top, bottom] = [box.top + LINE_PX + THING_PX / 2, box.bottom - 2.5 * LINE_PX];
  const shareOf = (value: number, max: number) => Math.min(1, Math.max(0, value / max));
  const pointOf = ([across, up]: readonly [number, number]) => ({
    x: left + (right - left) * shareOf(across, xMax),
    y: bottom - (bottom - top) * shareOf(up, yMax),
  });

  const yLabel = textPiece(shownText(y.label, cast), { anchor: 'start', ink: 'muted' });
  sheet.put(yLabel, { x: box.left + yLabel.width / 2, y: box.top + LINE_PX / 2 });
  sheet.put(textPiece(shownText(x.label, cast), { ink: 'muted' }), {
    x: (left + right) / 2,
    y: box.bottom - LINE_PX / 2,
  });
  for (const tick of xTicks) sheet.put(tickPiece(tick, x.unit), { x: pointOf([tick, 0]).x, y: bottom + LINE_PX });
  for (const tick of yTicks) {
    const [piece, at] = [tickPiece(tick, y.unit), pointOf([0, tick])];
    sheet.put(piece, { x: left - 2 * GAP_PX - piece.width / 2, y: at.y });
    sheet.ground.push({
      kind: 'path',
      d: `M${left} ${at.y}H${right}`,
      stroke: 'faint',
      strokeWidth: tick === 0 ? 2 : 0.5,
    });
  }

  // A bar stands for one unit of the axis, unless there are more bars than units.
  const barCount = Math.max(...series.map(({ as, points }) => (as === 'bars' ? points.length : 0)));
  const barWidth = (0.8 * (right - left)) / Math.max(xMax, barCount);
  for (const { as, points, tone } of series) {
    const places = points.map(pointOf);
    const bars = places.map((place) => `M${place.x} ${bottom}V${place.y}h${-barWidth}V${bottom}z`).join('');
    if (as === 'theory') sheet.tracks.push(places);
    sheet.lines.push(
      as === 'bars'
        ? { kind: 'path', d: bars, fill: tone ?? 'faint' }
        : { kind: 'path', d: pathThrough(places), stroke: tone ?? 'text', strokeWidth: 4, isDashed: true },
    );
  }
  notes.forEach(({ thing, ...at }, nth) => {
    const dot = boxAround(pointOf([at.x, at.y]), { width: 18, height: 18 });
    const piece = thingPiece(thing, cast);
    const centres = NOTE_GAPS_PX.flatMap((gap) => Object.values(placesAround(dot, piece, gap)).flat());
    if (nth > 0 && !sheet.freePlace(piece, centres)) return;
    sheet.lines.push({ kind: 'box', box: dot, radius: 9, fill: thing.tone ?? 'text', stroke: 'paper' });
    sheet.put(piece, ...centres);
  });
}

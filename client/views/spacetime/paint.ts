import type { TimedArrow, TimePicture, Tone } from '#src/room/slides/slide.ts';
import { type CanvasColors, clearCanvas } from '../../ui/dom/canvas.ts';
import { arrowPaths } from '../marks/arrow.ts';
import type { Point } from '../marks/geometry.ts';

/**
 * Paints a time diagram of up to a thousand messages onto a canvas, several times a second. `../slides/layout/time.ts`
 * looks for a free place for each thing, which takes about twenty times as long. This draws no words.
 */

/** Maps the picture's times and lanes to pixels. */
export interface CanvasLayout {
  x(at: number): number;
  y(lane: number): number;
}

/** `line` and `tip` are SVG path data. The line is outlined, and the tip, such as an arrowhead, is filled. */
interface Stroke {
  readonly line?: string;
  readonly tip?: string;
  readonly weight: Weight;
  readonly tone?: Tone;
  readonly isDotted?: boolean;
}

/** Strokes of a later weight cover those of an earlier one. */
const WEIGHTS = ['faint', 'quiet', 'plain', 'bold'] as const;
type Weight = (typeof WEIGHTS)[number];

const LINE_WIDTHS_PX = { faint: 1, quiet: 1, plain: 1.5, bold: 2.4 };
const ALPHAS = { faint: 0.16, quiet: 0.55, plain: 0.85, bold: 1 };
const COLORS = { blue: 'var(--hue-blue)', pink: 'var(--hue-pink)', good: 'var(--good)', bad: 'var(--alarm)' };

const ARROWHEAD_PX = 8;
/** How far a message gets that hasn't arrived, as a share of its way, and at least to the right. */
const UNFINISHED_SHARE = 0.55;
const MIN_UNFINISHED_PX = 16;

/** These are relative to the current point. */
const DOT = 'm-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0';
const CROSS = 'm-4-4l8 8m0-8l-8 8';
const RING = 'm-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0';

/** A long path is slower than several short ones, because a canvas computes where its lines cross. */
const MAX_LINES_PER_PATH = 64;

const at = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** @param rings the places of the selected events */
export function strokesOf(
  { lanes, arrows, until }: TimePicture,
  layout: CanvasLayout,
  rings: readonly Point[],
): Stroke[] {
  const laneIndices = new Map(lanes.map(({ actor }, index) => [actor.id, index]));
  const onLanes = lanes.flatMap(({ events = [], outages = [] }, lane): Stroke[] => {
    const stretch = (from: number, to: number) => `M${layout.x(from)} ${layout.y(lane)}H${layout.x(to)}`;
    const whileUp = [...outages, { from: until }].map(({ from }, nth) => stretch(outages[nth - 1]?.to ?? 0, from));
    const whilePaused = outages.flatMap(({ state, from, to }) => (state === 'paused' ? stretch(from, to) : []));
    return [
      { line: whileUp.join(''), weight: 'quiet' },
      { line: whilePaused.join(''), weight: 'quiet', isDotted: true },
      ...events.map(({ thing: { tone }, at: time, weight }) => ({
        tip: `M${layout.x(time)} ${layout.y(lane)}${DOT}`,
        weight: weight ?? ('plain' as const),
        tone,
      })),
    ];
  });
  const pointOf = (id: string, time: number) => ({ x: layout.x(time), y: layout.y(laneIndices.get(id)!) });
  return [
    ...onLanes,
    ...arrows.flatMap((arrow) =>
      arrowStrokes(arrow, pointOf(arrow.from, arrow.at), pointOf(arrow.to, arrow.arrivesAt)),
    ),
    ...rings.map((point): Stroke => ({ line: `M${at(point)}${RING}`, weight: 'bold' })),
  ];
}

function arrowStrokes({ fate, carries: { tone }, weight: ownWeight }: TimedArrow, begin: Point, due: Point): Stroke[] {
  const weight: Weight = ownWeight ?? 'plain';
  if (fate === undefined)
    return [{ line: `M${at(begin)}L${at(due)}`, tip: arrowPaths(begin, due, ARROWHEAD_PX).head, weight, tone }];
  const end = {
    x: begin.x + Math.max(MIN_UNFINISHED_PX, UNFINISHED_SHARE * (due.x - begin.x)),
    y: begin.y + UNFINISHED_SHARE * (due.y - begin.y),
  };
  const way = { line: `M${at(begin)}L${at(end)}`, weight, isDotted: true };
  if (fate === 'flying') return [{ ...way, tone }];
  return [
    { ...way, tone: 'bad' },
    { line: `M${at(end)}${CROSS}`, weight, tone: 'bad' },
  ];
}

/** Strokes that look alike are drawn together for speed, and bold ones last. */
export function paint(canvas: HTMLCanvasElement, colors: CanvasColors, strokes: readonly Stroke[]): void {
  const context = clearCanvas(canvas);
  const strokesByLook = new Map<string, Stroke[]>();
  for (const stroke of WEIGHTS.flatMap((weight) => strokes.filter((each) => each.weight === weight))) {
    const look = `${stroke.weight} ${stroke.tone} ${stroke.isDotted}`;
    if (!strokesByLook.has(look)) strokesByLook.set(look, []);
    strokesByLook.get(look)!.push(stroke);
  }
  for (const alikeStrokes of strokesByLook.values()) {
    const { weight, tone, isDotted } = alikeStrokes[0]!;
    context.strokeStyle = context.fillStyle = colors.get(tone ? COLORS[tone] : 'var(--text)');
    context.lineWidth = LINE_WIDTHS_PX[weight];
    context.globalAlpha = ALPHAS[weight];
    context.setLineDash(isDotted ? [3, 3] : []);
    for (let i = 0; i < alikeStrokes.length; i += MAX_LINES_PER_PATH) {
      const chunk = alikeStrokes.slice(i, i + MAX_LINES_PER_PATH);
      context.stroke(new Path2D(chunk.map(({ line }) => line).join('')));
    }
    context.fill(new Path2D(alikeStrokes.map(({ tip }) => tip).join('')));
  }
}

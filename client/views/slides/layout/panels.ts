import type { Panel, Slide, Thing, TimePicture } from '#src/room/slides/slide.ts';
import { looksTheSame } from '#src/room/slides/view.ts';
import { type Cast, say, type Words } from '#src/room/slides/words.ts';
import { type Box, centreOf, widthOf } from '../../marks/geometry.ts';
import { drawChart } from './chart.ts';
import type { Mark } from './marks.ts';
import {
  column,
  framed,
  LINE_PX,
  linesOf,
  roundSign,
  row,
  shownText,
  signPiece,
  type Size,
  textPiece,
  thingPiece,
} from './pieces.ts';
import { type LevelOfDetail, grown, type LayoutContext, Sheet } from './sheet.ts';
import { drawRing } from './ring.ts';
import { drawStage } from './stage.ts';
import { drawTally } from './tally.ts';
import { drawTime } from './time.ts';
import { drawSeats } from './seats.ts';
import { drawSpread } from './spread.ts';
import { drawVectors } from './vectors.ts';
import { drawLists } from './lists.ts';
import { drawPlaces } from './places.ts';

/** Lays out panels beside or above each other, with as much detail as has room in all of them. */

export interface Drawing extends Size {
  readonly marks: readonly Mark[];
  /** How many pieces lie on others, or outside their panel. */
  readonly clashCount: number;
}

/** The room for pictures on a projector of 1280×720, and for a node's own on a phone. Pages scale them. */
export const FRAMES = {
  slide: { width: 1_200, height: 496 },
  /** Above a term's definition. */
  defining: { width: 1_200, height: 400 },
  live: { width: 1_200, height: 540 },
  idea: { width: 720, height: 476 },
  /** One of four pictures at the end of a lesson. */
  recalled: { width: 610, height: 280 },
  /** One of three pictures on the first lesson's last slide. */
  choice: { width: 384, height: 240 },
  question: { width: 720, height: 350 },
  /** At this width, words have 13 pixels on a phone of 390. */
  questionOnPhone: { width: 680, height: 350 },
  own: { width: 560, height: 400 },
  ownList: { width: 560, height: 560 },
} satisfies { [name: string]: Size };

export const frameOf = ({ idea, term }: Slide): Size => (idea ? FRAMES.idea : term ? FRAMES.defining : FRAMES.slide);

const PANEL_GAP_PX = 16;
const EQUAL_SIGN_PX = 60;
const PADDING_PX = 10;
const VERDICT_PX = 44;
/** Beside a caption that wraps, this much stays free for a verdict's sign. */
const CAPTION_MARGIN_PX = 40;
/** The height of all teams' stages, with their legend. */
const TEAMS_PX = 560;
const LEGEND: Size = { width: FRAMES.slide.width, height: 42 };

/** A slide keeps all names and things. */
const DETAILS: readonly LevelOfDetail[] = [
  { radius: 46 },
  { radius: 38 },
  { radius: 32 },
  { radius: 38, hasShortArrows: true },
  { radius: 32, hasShortArrows: true, hasShortHolds: true },
  { radius: 28 },
];

const LIVE_DETAILS: readonly LevelOfDetail[] = [
  { radius: 42 },
  { radius: 34 },
  { radius: 28, hasShortArrows: true, isCompact: true },
  { radius: 22, hasShortArrows: true, isCompact: true },
];

/** A lower row never has room for whole captions, so that isn't tried at each change. */
const MIN_FULL_ROW_PX = 150;

const liveDetailsFor = ({ height }: Size, panels: readonly Panel[]) => {
  const isTight = panels.some(
    ({ picture }) => picture.kind === 'stage' && height < picture.rows.length * MIN_FULL_ROW_PX,
  );
  return LIVE_DETAILS.filter(({ isCompact }) => isCompact || !isTight);
};

export const titleOf = ({ title, isImagined }: Panel): Words | undefined =>
  isImagined ? say`What if: ${title ?? []}` : title;

function drawPanel(panel: Panel, box: Box, detail: LevelOfDetail, context: LayoutContext): Omit<Drawing, keyof Size> {
  const { picture, isImagined, verdict } = panel;
  const frame = new Sheet(box);
  const inner = { ...grown(box, -PADDING_PX) };
  const paint = isImagined ? ({ stroke: 'muted', isDashed: true } as const) : ({ fill: 'panel' } as const);
  frame.ground.push({ kind: 'box', box: grown(box, -1), radius: 16, ...paint });
  const linesFor = (words: Words) => {
    const text = shownText(words, context.cast);
    return context.wrapsCaptions ? linesOf(text, widthOf(inner) - CAPTION_MARGIN_PX) : [text];
  };
  const title = titleOf(panel);
  for (const line of title ? linesFor(title) : []) {
    const piece = textPiece(line, { anchor: 'start' });
    frame.put(piece, { x: inner.left + 4 + piece.width / 2, y: inner.top + LINE_PX / 2 - 2 });
    inner.top += LINE_PX;
  }
  if (verdict) {
    const { says, tone } = verdict;
    const sign = (tone === 'good' || tone === 'bad') && signPiece(tone === 'good' ? 'yes' : 'no', 'paper');
    const lines = linesFor(says).map((line) => textPiece(line, { ink: 'paper', anchor: sign ? 'start' : 'middle' }));
    const content = row([sign, column(lines, 0)]);
    const height = VERDICT_PX + (lines.length - 1) * LINE_PX;
    const size = { width: Math.max(widthOf(box), content.width), height };
    frame.put(framed(content, size, 12, { fill: tone ?? 'text' }), {
      x: centreOf(box).x,
      y: box.bottom - height / 2,
    });
    inner.bottom -= height;
  }
  const sheet = new Sheet(inner);
  if (picture.kind === 'stage') drawStage(sheet, picture, detail, context);
  else if (picture.kind === 'time') drawTime(sheet, picture, detail, context);
  else if (picture.kind === 'chart') drawChart(sheet, picture, context);
  else if (picture.kind === 'ring') drawRing(sheet, picture, context);
  else if (picture.kind === 'spread') drawSpread(sheet, picture, context);
  else if (picture.kind === 'vectors') drawVectors(sheet, picture, context);
  else if (picture.kind === 'seats') drawSeats(sheet, picture, detail, context);
  else if (picture.kind === 'lists') drawLists(sheet, picture, context);
  else if (picture.kind === 'places') drawPlaces(sheet, picture, context);
  else drawTally(sheet, picture, detail, context);
  return { marks: [...frame.marks, ...sheet.marks], clashCount: frame.clashCount + sheet.clashCount };
}

/** The first that has no clash, or else the one with the fewest. */
function bestOf<Option>(options: readonly Option[], draw: (option: Option) => Drawing): Drawing {
  let best: Drawing | undefined;
  for (const option of options) {
    const drawing = draw(option);
    if (drawing.clashCount === 0) return drawing;
    if (best === undefined || drawing.clashCount < best.clashCount) best = drawing;
  }
  return best!;
}

/** Queues are long and low, so they stand above each other. */
const isLow = ({ picture }: Panel) =>
  picture.kind === 'stage' && picture.rows.length === 1 && picture.rows.flat().some(({ queue }) => queue);

export function layOut(
  panels: readonly Panel[],
  size: Size,
  context: LayoutContext,
  isStacked = panels.every(isLow),
): Drawing {
  const areAlike = context.seenBy !== undefined && looksTheSame(panels, context.seenBy);
  const gap = areAlike ? EQUAL_SIGN_PX - 2 * PADDING_PX : PANEL_GAP_PX;
  const step = ((isStacked ? size.height : size.width) + gap) / panels.length;
  const boxOf = (i: number): Box =>
    isStacked
      ? { left: 0, right: size.width, top: i * step, bottom: (i + 1) * step - gap }
      : { top: 0, bottom: size.height, left: i * step, right: (i + 1) * step - gap };
  const equalSign = roundSign('equal', 'text', { fill: 'light', stroke: 'text' }, EQUAL_SIGN_PX);
  return bestOf(context.isLive ? liveDetailsFor(size, panels) : DETAILS, (detail) => {
    const drawn = panels.map((panel, i) => drawPanel(panel, boxOf(i), detail, context));
    return {
      ...size,
      marks: [
        ...drawn.flatMap(({ marks }) => marks),
        ...(areAlike ? equalSign.at({ x: size.width / 2, y: size.height / 2 }) : []),
      ],
      clashCount: drawn.reduce((sum, { clashCount }) => sum + clashCount, 0),
    };
  });
}

/** The narrower a drawing is, the larger a phone shows its words. */
const PHONE_WIDTHS = [600, FRAMES.questionOnPhone.width, 720, 900, FRAMES.slide.width];

export function layOutForPhone(panels: readonly Panel[], context: LayoutContext): Drawing {
  const height = panels.length * FRAMES.slide.height * (panels.every(isLow) ? 0.6 : 1);
  const wrapping = { ...context, wrapsCaptions: true };
  return bestOf(PHONE_WIDTHS, (width) => layOut(panels, { width, height }, wrapping, /* isStacked */ true));
}

/** A time diagram of a whole round, which is too dense to be tried with several levels of detail. */
export function layOutDiagram(picture: TimePicture, size: Size, cast: Cast): Drawing {
  const box = { left: 0, top: 0, right: size.width, bottom: size.height };
  return { ...size, ...drawPanel({ picture }, box, { radius: 24, isCompact: true }, { cast, isDense: true }) };
}

/** How many teams of this size stand side by side during a round, and the room that each gets. */
export function teamGrid(teamCount: number, teamSize: number, hasLegend: boolean) {
  const [maxColumns, maxRows] = teamSize <= 2 ? [3, 5] : teamSize <= 4 ? [4, 2] : [2, 2];
  const shownCount = Math.max(1, Math.min(teamCount, maxColumns * maxRows));
  const rows = Math.ceil(shownCount / maxColumns);
  const columns = Math.ceil(shownCount / rows);
  const height = TEAMS_PX - (hasLegend ? LEGEND.height : 0);
  const size = { width: FRAMES.slide.width / columns - PADDING_PX, height: height / rows - PADDING_PX };
  return { shownCount, columns, size };
}

/** One line of signs, each with its words. */
export function layOutLegend(things: readonly Thing[]): Drawing {
  const line = row(
    things.map((thing) => thingPiece(thing, [])),
    PANEL_GAP_PX,
  );
  const marks = line.at({ x: LEGEND.width / 2, y: LEGEND.height / 2 });
  return { ...LEGEND, marks, clashCount: line.width > LEGEND.width ? 1 : 0 };
}

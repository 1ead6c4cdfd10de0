import type { StoryView } from '#src/room/lesson/story.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { arrowsOf, type DiagramLayout } from '../spacetime/arrows.ts';
import { arrowLabelsOf } from './arrow-labels.ts';

/** A narrow page has the names above the rows, and the captions below the picture. */
const NARROW_WIDTH_PX = 600;
const NAMES_COLUMN_PX = 148;
const RIGHT_MARGIN_PX = 10;
const TOP_MARGIN_PX = 26;
const AXIS_HEIGHT_PX = 40;

/** How much further apart the rows on either side of a split are, as a share of a step. */
const SPLIT_GAP_SHARE = 0.45;
const MAX_ROW_STEP_PX = 180;

const CAPTION_GAP_PX = 24;
const MAX_CAPTION_PX = 360;
const MIN_CAPTION_PX = 170;
/** The width that a caption needs for each letter, roughly, if it wraps into two lines. */
const CAPTION_LETTER_PX = 5.4;

/** The width of a letter in a row, as a part of half its height. */
const ROW_LETTER_SHARE = 0.6;
/** The width of a letter below a row. */
const SMALL_LETTER_PX = 7.6;
/** The width of a letter in the name of a cut. */
const CUT_LETTER_PX = 9;

/** A narrower box looks like a line, so words below it would seem to belong to its neighbour. */
const MIN_LABELLED_BOX_PX = 8;

/** The radius of a moment's mark, and the length of an arrowhead. */
export const MARK = 13;
/** A message belongs to a moment if it was sent or arrived this close to it. */
export const NEAR_MS: Milliseconds = 5;

const FEW_ARROWS = 6;

/**
 * Where everything of a story is drawn, in pixels.
 *
 * @param chosen the number of the message that is selected
 * @param scale how far along the time axis a time is, from 0 to 1
 */
export function layoutOf(
  story: StoryView,
  width: number,
  height: number,
  chosen: number | null = null,
  scale = (at: Milliseconds) => at / story.lastsMs,
) {
  const { rows, moments, splits, lastsMs } = story;
  const isNarrow = width < NARROW_WIDTH_PX;
  const left = isNarrow ? 0 : NAMES_COLUMN_PX;

  const splitRows = [...new Set(splits.map(({ is }) => is))];
  const stepsTo = (row: number) => row + SPLIT_GAP_SHARE * splitRows.filter((split) => split < row).length;
  const steps = stepsTo(rows.length - 1);
  const step = Math.min(MAX_ROW_STEP_PX, (height - TOP_MARGIN_PX - AXIS_HEIGHT_PX - 36) / Math.max(1, steps));
  const top = (height + TOP_MARGIN_PX - AXIS_HEIGHT_PX - step * steps) / 2;
  /** Half of a row's height. */
  const half = step > 90 && !isNarrow ? 19 : step > 50 ? 15 : 12;

  const x = (at: Milliseconds) => left + (width - left - RIGHT_MARGIN_PX) * scale(at);
  const y = (row: number) => top + step * stepsTo(row);
  /** The height of a split that's drawn below this row. */
  const splitY = (row: number) => (y(row) + y(row + 1)) / 2;

  /** Marks of one row stand side by side, even if both things happened at once. */
  const marks: number[] = [];
  for (const [i, { row, at }] of moments.entries()) {
    const other = marks.find((mark, j) => moments[j]!.row === row && Math.abs(mark - x(at)) < 2 * MARK);
    marks[i] = other === undefined ? x(at) : other + 2 * MARK;
  }

  const isMoment = (row: number, at: Milliseconds | null) =>
    at !== null && moments.some((one) => one.row === row && Math.abs(one.at - at) <= NEAR_MS);

  const layout: DiagramLayout = {
    from: 0,
    to: lastsMs,
    x,
    y,
    edge(row, at) {
      const isInState = rows[row]!.states.some(({ from, to }) => from <= at + NEAR_MS && to >= at - NEAR_MS);
      if (isInState) return half + 2;
      return moments.some((one) => one.row === row && Math.abs(x(one.at) - x(at)) < MARK) ? MARK + 2 : 2;
    },
    // Messages are lost where the class is split.
    stopY({ from, to, sentAt }) {
      const [upper, lower] = [Math.min(from, to), Math.max(from, to)];
      const split = splits.find(
        (one) => one.is >= upper && one.is < lower && one.from <= sentAt + 1 && one.to >= sentAt,
      );
      return split && splitY(split.is);
    },
  };

  /** An arrow is bold if it decided the story, or belongs to a moment. If there are only a few arrows, all are bold. */
  const messages = story.arrows.map((arrow) => {
    const isKey =
      arrow.role !== undefined ||
      story.arrows.length <= FEW_ARROWS ||
      (chosen !== null && arrow.number === chosen) ||
      isMoment(arrow.from, arrow.sentAt) ||
      isMoment(arrow.to, arrow.arrivesAt);
    const color = arrow.role === 'wrong' ? 'var(--alarm)' : 'var(--ink)';
    return { ...arrow, weight: isKey ? ('bold' as const) : ('quiet' as const), color };
  });
  const arrows = arrowsOf(messages, layout, MARK);

  /** The points of the line that shows a cut, from above the first row that it passes to below the last. */
  const cutPoints = (story.cut?.at ?? []).flatMap((at, row) =>
    at === null ? [] : [-1, 1].map((side) => ({ x: x(at), y: y(row) + side * (half + 8) })),
  );

  /** On a narrow page, the space above the first row is taken by its name. */
  const cutEnd = cutPoints.at(isNarrow ? -1 : 0);
  const cutName = cutEnd && {
    x: Math.min(cutEnd.x + 8, width - CUT_LETTER_PX * (story.cut?.says.length ?? 0)),
    y: cutEnd.y + (isNarrow ? 10 : 0),
  };

  const widthOf = (text: string) => ROW_LETTER_SHARE * half * text.length;

  /** Where a text in this row can begin without covering a mark. */
  const textX = (row: number, from: number, text: string) =>
    marks
      .filter((_, i) => moments[i]!.row === row)
      .sort((a, b) => a - b)
      .reduce(
        (start, mark) => (mark > start - MARK - 4 && mark < start + widthOf(text) + MARK ? mark + MARK + 7 : start),
        from + 9,
      );

  /** Where small words begin, so that they end within the picture. */
  const within = (from: number, text: string) => Math.min(from, width - SMALL_LETTER_PX * text.length);

  /**
   * What a node's states are called. If a box is too short, the words are below it. If there isn't room for all of
   * them, the longest states have theirs.
   */
  const labels = (row: number) => {
    const below: { readonly x: number; readonly end: number }[] = [];
    return rows[row]!.states.toSorted((a, b) => b.to - b.from - (a.to - a.from)).flatMap(({ is, from, to }) => {
      const [begin, end] = [x(from), x(to)];
      if (end - begin < MIN_LABELLED_BOX_PX) return [];
      const inside = textX(row, begin, is);
      if (inside + widthOf(is) < end) return { x: inside, is, from, isInside: true };
      const wide = SMALL_LETTER_PX * is.length;
      const start = within(begin, is);
      if (below.some((other) => start < other.end && other.x < start + wide)) return [];
      below.push({ x: start, end: start + wide });
      return { x: start, is, from, isInside: false };
    });
  };

  const texts = rows.flatMap((_row, row) =>
    labels(row).flatMap(({ x: start, is, isInside }) =>
      isInside ? [] : { x: start, y: y(row) + half + 9, width: SMALL_LETTER_PX * is.length },
    ),
  );
  const messageNames = arrowLabelsOf(
    arrows.filter(({ weight }) => weight === 'bold'),
    { left, right: width, rows: rows.map((_row, row) => y(row)), half, splits: splitRows.map(splitY), texts },
  );

  /** Each caption is above its moment, as far as its neighbours leave room. */
  const maxCaptionPx = Math.min(MAX_CAPTION_PX, (width - CAPTION_GAP_PX * (moments.length - 1)) / moments.length);
  const widths = moments.map(({ says }) =>
    Math.min(maxCaptionPx, Math.max(MIN_CAPTION_PX, CAPTION_LETTER_PX * says.length + 50)),
  );
  const lefts: number[] = [];
  for (const [i, mark] of marks.entries())
    lefts.push(Math.max(i === 0 ? 0 : lefts[i - 1]! + widths[i - 1]! + CAPTION_GAP_PX, mark - widths[i]! / 2));
  let end = width;
  for (const [i, wide] of [...widths.entries()].reverse()) {
    lefts[i] = Math.min(lefts[i]!, end - wide);
    end = lefts[i]! - CAPTION_GAP_PX;
  }
  const captions = moments.map(({ row, says }, i) => {
    /** The space before it. */
    const gap = lefts[i]! - (i === 0 ? 0 : lefts[i - 1]! + widths[i - 1]!);
    return { number: i + 1, says, gap, width: widths[i]!, at: { x: marks[i]!, y: y(row) } };
  });

  return {
    ...layout,
    isNarrow,
    left,
    half,
    splitY,
    arrows,
    messageNames,
    cutPoints,
    cutName,
    textX,
    within,
    labels,
    captions,
  };
}

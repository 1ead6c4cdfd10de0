import type { Arrow } from '../spacetime/arrows.ts';

/** The size of a label's letters, in pixels. */
const LETTER_WIDTH = 8.8;
const LINE_HEIGHT = 18;
/** Between an arrow and its label. */
const GAP = 10;

/** In a picture this narrow, all arrows are close together. */
const NARROW_WIDTH = 420;

interface Frame {
  readonly left: number;
  readonly right: number;
  /** The centre line of each row, from top to bottom. */
  readonly rows: readonly number[];
  /** Half of a row's height. */
  readonly half: number;
  /** The heights of the lines that show splits. */
  readonly splits: readonly number[];
  /** Other texts between the rows. */
  readonly texts: readonly Pick<ArrowLabel, 'x' | 'y' | 'width'>[];
}

interface LabelledArrow extends Pick<Arrow, 'begin' | 'end' | 'color'> {
  readonly says: string;
  readonly sentAt: number;
  readonly role?: string | undefined;
}

export interface ArrowLabel {
  /** `x` is the label's left end, and `y` its middle. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly says: string;
  readonly color: string;
  /** When its message left. */
  readonly sentAt: number;
}

/**
 * Writes what arrows carry beside them, in the space between two rows. Labels stay in the frame and never cover each
 * other. If there isn't room for all, the arrows that decided the story come first.
 */
export function arrowLabelsOf(arrows: readonly LabelledArrow[], frame: Frame): readonly ArrowLabel[] {
  const labels: ArrowLabel[] = [];
  const labelled: LabelledArrow[] = [];
  const isFree = ({ x, y, width }: ArrowLabel) =>
    x >= frame.left &&
    x + width <= frame.right &&
    frame.texts.every((other) => isApart({ x, y, width }, other, LINE_HEIGHT)) &&
    // Two labels right above each other would be read as one sentence.
    labels.every((other) => isApart({ x, y, width }, other, 2 * LINE_HEIGHT));
  const crossings = ({ x, y, width }: ArrowLabel) =>
    arrows.filter((arrow) => isAlongside(arrow, y) && xAt(arrow, y) > x && xAt(arrow, y) < x + width).length;

  const isNarrow = frame.right - frame.left < NARROW_WIDTH;
  /** People read from the left, so a label that begins right at an arrow seems to be that one's. */
  const seemsAnothers = ({ x, y, says }: ArrowLabel, own: LabelledArrow) =>
    x < xAt(own, y) &&
    arrows.some(
      (other) =>
        (isNarrow || other.role !== undefined) &&
        other.says !== says &&
        isAlongside(other, y) &&
        Math.abs(xAt(other, y) - x) < 2 * GAP,
    );

  for (const arrow of arrows.toSorted((a, b) => Number(b.role !== undefined) - Number(a.role !== undefined))) {
    // One label is enough for arrows that say the same side by side.
    const isSaid = labelled.some(
      ({ says, begin }) => says === arrow.says && Math.abs(begin.x - arrow.begin.x) < LETTER_WIDTH * says.length,
    );
    if (isSaid || arrow.says === '') continue;
    const [best] = candidatesFor(arrow, frame)
      .filter((label) => isFree(label) && !seemsAnothers(label, arrow))
      .sort((a, b) => crossings(a) - crossings(b));
    if (best === undefined) continue;
    labels.push(best);
    labelled.push(arrow);
  }
  return labels;
}

type Box = Frame['texts'][number];

const isApart = (one: Box, other: Box, minHeight: number) =>
  Math.abs(other.y - one.y) >= minHeight || other.x > one.x + one.width + GAP || one.x > other.x + other.width + GAP;

const isAlongside = ({ begin, end }: LabelledArrow, y: number) =>
  y >= Math.min(begin.y, end.y) - LINE_HEIGHT && y <= Math.max(begin.y, end.y) + LINE_HEIGHT;

/** The arrow's x at this height. Above or below the arrow, it's the x of the nearer end. */
function xAt({ begin, end }: LabelledArrow, y: number): number {
  const share = Math.min(1, Math.max(0, (y - begin.y) / (end.y - begin.y || 1)));
  return begin.x + share * (end.x - begin.x);
}

/** To the right and to the left of the arrow, in each gap between rows that it passes. */
function candidatesFor(arrow: LabelledArrow, { rows, half, splits }: Frame): ArrowLabel[] {
  const { says, color, sentAt } = arrow;
  const width = LETTER_WIDTH * says.length;
  const heights = rows.slice(1).flatMap((below, row) => {
    const middle = (rows[row]! + below) / 2;
    const hasThreeLines = below - rows[row]! - 2 * half >= 3 * LINE_HEIGHT + GAP;
    if (splits.includes(middle)) return [middle + LINE_HEIGHT, middle - LINE_HEIGHT];
    return hasThreeLines ? [middle, middle - LINE_HEIGHT, middle + LINE_HEIGHT] : [middle];
  });
  return heights
    .filter((y) => isAlongside(arrow, y))
    .flatMap((y) => {
      const ends = [xAt(arrow, y - LINE_HEIGHT / 2), xAt(arrow, y + LINE_HEIGHT / 2)];
      return [Math.max(...ends) + GAP, Math.min(...ends) - GAP - width].map((x) => ({
        x,
        y,
        width,
        says,
        color,
        sentAt,
      }));
    });
}

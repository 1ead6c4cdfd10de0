import type { Arrow } from '../spacetime/arrows.ts';

/** Places the labels of the messages' arrows in a space-time diagram, greedily. All lengths are in pixels. */

/** The approximate size of a label's letters. */
const LETTER_WIDTH = 8.8;
const LINE_HEIGHT = 18;
/** The space between an arrow and its label, and between two labels. */
const GAP = 10;

/** In a picture this narrow, all arrows are close together. */
const NARROW_WIDTH = 420;

interface Picture {
  readonly left: number;
  readonly right: number;
  /** The y of each row's centre line, from top to bottom. */
  readonly rowYs: readonly number[];
  readonly halfRowHeight: number;
  /** The y of each line that shows a network split. */
  readonly splitYs: readonly number[];
  /** Other texts between the rows, which labels must not cover. */
  readonly texts: readonly Pick<ArrowLabel, 'x' | 'y' | 'width'>[];
}

interface LabelledArrow extends Pick<Arrow, 'begin' | 'end' | 'color'> {
  readonly label: string;
  readonly sentAt: number;
  /** Set if the message has decided how a lab's round ended. */
  readonly emphasis?: string | undefined;
}

export interface ArrowLabel {
  /** `x` is the label's left end, and `y` its middle. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly text: string;
  readonly color: string;
  /** When the arrow's message was sent. */
  readonly sentAt: number;
}

/**
 * Puts each arrow's label beside it, in the space between two rows, where it crosses the fewest arrows. Labels stay in
 * the picture and never cover each other. If there isn't room for all, the arrows with `emphasis` come first.
 */
export function arrowLabelsOf(arrows: readonly LabelledArrow[], picture: Picture): readonly ArrowLabel[] {
  const labels: ArrowLabel[] = [];
  const labelledArrows: LabelledArrow[] = [];
  const isFree = ({ x, y, width }: ArrowLabel) =>
    x >= picture.left &&
    x + width <= picture.right &&
    picture.texts.every((other) => isApart({ x, y, width }, other, LINE_HEIGHT)) &&
    // Two labels right above each other would be read as one sentence.
    labels.every((other) => isApart({ x, y, width }, other, 2 * LINE_HEIGHT));
  const crossingCount = ({ x, y, width }: ArrowLabel) =>
    arrows.filter((arrow) => isAlongside(arrow, y) && xAt(arrow, y) > x && xAt(arrow, y) < x + width).length;

  const isNarrow = picture.right - picture.left < NARROW_WIDTH;
  /** People read from the left, so a label that begins right at another arrow seems to belong to that arrow. */
  const isMisleading = ({ x, y, text }: ArrowLabel, ownArrow: LabelledArrow) =>
    x < xAt(ownArrow, y) &&
    arrows.some(
      (other) =>
        (isNarrow || other.emphasis !== undefined) &&
        other.label !== text &&
        isAlongside(other, y) &&
        Math.abs(xAt(other, y) - x) < 2 * GAP,
    );

  for (const arrow of arrows.toSorted((a, b) => Number(b.emphasis !== undefined) - Number(a.emphasis !== undefined))) {
    // One label is enough for neighbouring arrows with the same text.
    const hasLabelNearby = labelledArrows.some(
      ({ label, begin }) => label === arrow.label && Math.abs(begin.x - arrow.begin.x) < LETTER_WIDTH * label.length,
    );
    if (hasLabelNearby || arrow.label === '') continue;
    const [best] = candidatesFor(arrow, picture)
      .filter((label) => isFree(label) && !isMisleading(label, arrow))
      .sort((a, b) => crossingCount(a) - crossingCount(b));
    if (best === undefined) continue;
    labels.push(best);
    labelledArrows.push(arrow);
  }
  return labels;
}

type Box = Picture['texts'][number];

const isApart = (box: Box, other: Box, minYDistance: number) =>
  Math.abs(other.y - box.y) >= minYDistance || other.x > box.x + box.width + GAP || box.x > other.x + other.width + GAP;

/** Whether a label at this y would be next to the arrow. */
const isAlongside = ({ begin, end }: LabelledArrow, y: number) =>
  y >= Math.min(begin.y, end.y) - LINE_HEIGHT && y <= Math.max(begin.y, end.y) + LINE_HEIGHT;

/** The arrow's x at this height. Above or below the arrow, it's the x of the nearer end. */
function xAt({ begin, end }: LabelledArrow, y: number): number {
  const share = Math.min(1, Math.max(0, (y - begin.y) / (end.y - begin.y || 1)));
  return begin.x + share * (end.x - begin.x);
}

/** A label may go to the right or to the left of its arrow, in each gap between rows that the arrow passes. */
function candidatesFor(arrow: LabelledArrow, { rowYs, halfRowHeight, splitYs }: Picture): ArrowLabel[] {
  const { label, color, sentAt } = arrow;
  const width = LETTER_WIDTH * label.length;
  const ys = rowYs.slice(1).flatMap((nextRowY, row) => {
    const middle = (rowYs[row]! + nextRowY) / 2;
    const fitsThreeLines = nextRowY - rowYs[row]! - 2 * halfRowHeight >= 3 * LINE_HEIGHT + GAP;
    if (splitYs.includes(middle)) return [middle + LINE_HEIGHT, middle - LINE_HEIGHT];
    return fitsThreeLines ? [middle, middle - LINE_HEIGHT, middle + LINE_HEIGHT] : [middle];
  });
  return ys
    .filter((y) => isAlongside(arrow, y))
    .flatMap((y) => {
      const arrowXs = [xAt(arrow, y - LINE_HEIGHT / 2), xAt(arrow, y + LINE_HEIGHT / 2)];
      return [Math.max(...arrowXs) + GAP, Math.min(...arrowXs) - GAP - width].map((x) => ({
        x,
        y,
        width,
        text: label,
        color,
        sentAt,
      }));
    });
}

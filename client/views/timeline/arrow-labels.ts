import type { Arrow } from '../spacetime/arrows.ts';

/** Places the labels of a timeline's arrows, greedily. All lengths are in pixels, and `says` is a label's text. */

/** The approximate size of a label's letters. */
const LETTER_WIDTH = 8.8;
const LINE_HEIGHT = 18;
/** Between an arrow and its label. */
const GAP = 10;

/** In a picture this narrow, all arrows are close together. */
const NARROW_WIDTH = 420;

/** The picture in which labels are placed. */
interface Frame {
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
  readonly says: string;
  readonly sentAt: number;
  /** Set if the message has decided the round. */
  readonly role?: string | undefined;
}

export interface ArrowLabel {
  /** `x` is the label's left end, and `y` its middle. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly says: string;
  readonly color: string;
  /** When the arrow's message was sent. */
  readonly sentAt: number;
}

/**
 * Puts each arrow's label beside it, in the space between two rows, where it crosses the fewest arrows. Labels stay in
 * the frame and never cover each other. If there isn't room for all, the arrows that decided the round come first.
 */
export function arrowLabelsOf(arrows: readonly LabelledArrow[], frame: Frame): readonly ArrowLabel[] {
  const labels: ArrowLabel[] = [];
  const labelledArrows: LabelledArrow[] = [];
  const isFree = ({ x, y, width }: ArrowLabel) =>
    x >= frame.left &&
    x + width <= frame.right &&
    frame.texts.every((other) => isApart({ x, y, width }, other, LINE_HEIGHT)) &&
    // Two labels right above each other would be read as one sentence.
    labels.every((other) => isApart({ x, y, width }, other, 2 * LINE_HEIGHT));
  const crossingCount = ({ x, y, width }: ArrowLabel) =>
    arrows.filter((arrow) => isAlongside(arrow, y) && xAt(arrow, y) > x && xAt(arrow, y) < x + width).length;

  const isNarrow = frame.right - frame.left < NARROW_WIDTH;
  /** People read from the left, so a label that begins right at another arrow seems to belong to that arrow. */
  const isMisleading = ({ x, y, says }: ArrowLabel, ownArrow: LabelledArrow) =>
    x < xAt(ownArrow, y) &&
    arrows.some(
      (other) =>
        (isNarrow || other.role !== undefined) &&
        other.says !== says &&
        isAlongside(other, y) &&
        Math.abs(xAt(other, y) - x) < 2 * GAP,
    );

  for (const arrow of arrows.toSorted((a, b) => Number(b.role !== undefined) - Number(a.role !== undefined))) {
    // One label is enough for neighbouring arrows with the same text.
    const hasLabelNearby = labelledArrows.some(
      ({ says, begin }) => says === arrow.says && Math.abs(begin.x - arrow.begin.x) < LETTER_WIDTH * says.length,
    );
    if (hasLabelNearby || arrow.says === '') continue;
    const [best] = candidatesFor(arrow, frame)
      .filter((label) => isFree(label) && !isMisleading(label, arrow))
      .sort((a, b) => crossingCount(a) - crossingCount(b));
    if (best === undefined) continue;
    labels.push(best);
    labelledArrows.push(arrow);
  }
  return labels;
}

type Box = Frame['texts'][number];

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

/**
 * The possible places of a label: to the right and to the left of its arrow, in each gap between rows that it passes.
 */
function candidatesFor(arrow: LabelledArrow, { rowYs, halfRowHeight, splitYs }: Frame): ArrowLabel[] {
  const { says, color, sentAt } = arrow;
  const width = LETTER_WIDTH * says.length;
  const ys = rowYs.slice(1).flatMap((nextRowY, row) => {
    const middle = (rowYs[row]! + nextRowY) / 2;
    const hasThreeLines = nextRowY - rowYs[row]! - 2 * halfRowHeight >= 3 * LINE_HEIGHT + GAP;
    if (splitYs.includes(middle)) return [middle + LINE_HEIGHT, middle - LINE_HEIGHT];
    return hasThreeLines ? [middle, middle - LINE_HEIGHT, middle + LINE_HEIGHT] : [middle];
  });
  return ys
    .filter((y) => isAlongside(arrow, y))
    .flatMap((y) => {
      const arrowXs = [xAt(arrow, y - LINE_HEIGHT / 2), xAt(arrow, y + LINE_HEIGHT / 2)];
      return [Math.max(...arrowXs) + GAP, Math.min(...arrowXs) - GAP - width].map((x) => ({
        x,
        y,
        width,
        says,
        color,
        sentAt,
      }));
    });
}

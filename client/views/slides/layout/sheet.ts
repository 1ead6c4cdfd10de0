import type { Cast } from '#src/room/slides/words.ts';
import type { Box, Point } from '../../marks/geometry.ts';
import type { Mark } from './marks.ts';
import { boxAround, type Piece } from './pieces.ts';

/** How much a picture shows. A panel tries less and less, until all of it has room. */
export interface LevelOfDetail {
  readonly radius: number;
  readonly hasShortArrows?: true;
  readonly hasShortHolds?: true;
  /** A caption has one line, and the sign of what an actor holds lies on the edge of its disc. */
  readonly isCompact?: true;
}

export interface LayoutContext {
  readonly cast: Cast;
  /** What this node can see is lit. */
  readonly seenBy?: string | undefined;
  /** The picture keeps changing. Its actors then stay where they are, and a thing that finds no room is left out. */
  readonly isLive?: boolean;
  /** A time diagram has a whole round's messages, at a page's scale. Words that find no room are left out. */
  readonly isDense?: boolean;
  /** A panel's title and verdict may take several lines. On a phone, one long line would shrink the whole picture. */
  readonly wrapsCaptions?: boolean;
}

/** Points along a line. */
type Track = readonly Point[];

const doOverlap = (a: Box, b: Box) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
const contains = ({ left, top, right, bottom }: Box, { x, y }: Point) => x > left && x < right && y > top && y < bottom;

export const grown = ({ left, top, right, bottom }: Box, by: number): Box => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
});

export const boundsOf = (boxes: readonly Box[]): Box => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  top: Math.min(...boxes.map(({ top }) => top)),
  right: Math.max(...boxes.map(({ right }) => right)),
  bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
});

/** A picture while it's being laid out. It knows what is taken, so each piece can go to the first of its places that is free. */
export class Sheet {
  readonly box: Box;
  /** The layers, from the lowest. */
  readonly ground: Mark[] = [];
  readonly lines: Mark[] = [];
  readonly pieces: Mark[] = [];
  /** How many pieces have found no free place. */
  clashCount = 0;
  /** The lines that later pieces keep off. */
  readonly tracks: Track[] = [];
  readonly #taken: Box[] = [];

  constructor(box: Box) {
    this.box = box;
  }

  get marks(): Mark[] {
    return [...this.ground, ...this.lines, ...this.pieces];
  }

  /** @param crossed the lines that the piece may lie on */
  freePlace(piece: Piece, centres: readonly Point[], crossed: readonly Track[] = []): Point | undefined {
    const limits = grown(this.box, 0.5);
    return centres.find((centre) => {
      const box = boxAround(centre, piece);
      return (
        contains(limits, { x: box.left, y: box.top }) &&
        contains(limits, { x: box.right, y: box.bottom }) &&
        !this.#taken.some((other) => doOverlap(grown(box, -0.5), other)) &&
        !this.tracks.some((track) => !crossed.includes(track) && track.some((point) => contains(box, point)))
      );
    });
  }

  /** Takes a place without drawing the piece. If none is free, that's the first. */
  reserve(piece: Piece, centres: readonly Point[], crossed: readonly Track[] = []): Point {
    const free = this.freePlace(piece, centres, crossed);
    if (free === undefined && piece.width > 0) this.clashCount += 1;
    const centre = free ?? centres[0]!;
    this.#taken.push(boxAround(centre, piece));
    return centre;
  }

  put(piece: Piece, ...centres: readonly Point[]): Box {
    const centre = this.reserve(piece, centres);
    this.pieces.push(...piece.at(centre));
    return boxAround(centre, piece);
  }

  light(box: Box): void {
    this.ground.push({ kind: 'box', box: grown(box, 9), radius: 24, fill: 'light' });
  }
}

/** The centres at which a piece stands beside a box: to its left, to its right, above it, and at its corners. */
export function placesAround(box: Box, { width, height }: Piece, gap: number) {
  const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
  const [left, right] = [box.left - gap - width / 2, box.right + gap + width / 2];
  const [above, below] = [box.top - gap - height / 2, box.bottom + gap + height / 2];
  // A piece that is higher than the box may also begin at its top, or end at its bottom.
  const heights = [y, box.top + height / 2, box.bottom - height / 2];
  const widths = [x, box.right - width / 2, box.left + width / 2, x - width / 2, x + width / 2, left, right];
  return {
    left: heights.map((each) => ({ x: left, y: each })),
    right: heights.map((each) => ({ x: right, y: each })),
    above: widths.map((each) => ({ x: each, y: above })),
    below: widths.map((each) => ({ x: each, y: below })),
  };
}

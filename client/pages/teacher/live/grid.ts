import type { LiveClass, LiveLink, Wire } from '#src/room/live/live-class.ts';
import { placeOf, rowsOf, wire } from '#src/room/live/seating.ts';
import { distance, type Point } from '../../../views/marks/geometry.ts';
import { trackBetween } from '../../../views/slides/layout/arrows.ts';
import { LINE_PX } from '../../../views/slides/layout/pieces.ts';

/** Where the live class's seats and wires are on the projector. It depends on the number of seats and the frame alone. */

export const CLASS_FRAME = { width: 836, height: 516 };

/** Beside the three lists, the class is small. */
export const SMALL_CLASS_FRAME = { width: 340, height: 230 };

/** A handful of nodes don't drift further apart than this. */
const MAX_CELL_PX = 240;

/** In a smaller cell, a name would leave no room for the link below it. */
const MIN_CELL_FOR_NAMES_PX = 100;

/** A sleeper's face shrinks to this share, so that links can go round it. */
export const SLEEPER_SCALE = 0.62;

export class Grid {
  readonly frame: typeof CLASS_FRAME;
  readonly cell: { readonly width: number; readonly height: number };
  readonly radius: number;
  /** The height of a name below its face. It's 0 in a hall. */
  readonly namePx: number;
  readonly #seats: LiveClass['seats'];
  readonly #centres: readonly Point[];

  constructor(seats: LiveClass['seats'], frame = CLASS_FRAME) {
    this.frame = frame;
    const rows = rowsOf(seats.length);
    const [columnCount, rowCount] = [rows[0]?.length ?? 1, rows.length || 1];
    const width = Math.min(MAX_CELL_PX, (frame.width - 8) / columnCount);
    const height = Math.min(MAX_CELL_PX, (frame.height - 8) / rowCount);
    this.cell = { width, height };
    this.namePx = Math.min(width, height) >= MIN_CELL_FOR_NAMES_PX ? LINE_PX - 2 : 0;
    this.radius = Math.round(Math.min(width, height) * (this.namePx > 0 ? 0.235 : frame === CLASS_FRAME ? 0.28 : 0.36));
    this.#seats = seats;
    this.#centres = seats.map((_, seat) => {
      const { column, row } = placeOf(seat);
      return {
        x: frame.width / 2 + (column - (columnCount - 1) / 2) * width,
        y: frame.height / 2 + (row - (rowCount - 1) / 2) * height - this.namePx / 2,
      };
    });
  }

  centreOf(seat: number): Point {
    return this.#centres[seat]!;
  }

  /** The middle of a seat's face and name together. */
  middleOf(seat: number): Point {
    const { x, y } = this.centreOf(seat);
    return { x, y: y + this.namePx / 2 };
  }

  /** The line between a wire's two cells, on which a wall stands. */
  borderOf([a, b]: Wire): readonly [Point, Point] {
    const { x, y } = this.middleOfWire([a, b]);
    const { width, height } = this.cell;
    if (this.#isUpright([a, b]))
      return [
        { x: x - width / 2, y },
        { x: x + width / 2, y },
      ];
    const middleY = this.middleOf(a).y;
    return [
      { x, y: middleY - height / 2 },
      { x, y: middleY + height / 2 },
    ];
  }

  middleOfWire([a, b]: Wire): Point {
    const [from, to] = [this.exitOf(a, b), this.exitOf(b, a)];
    return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  }

  /** Where the wire to a neighbouring seat leaves this one's face, or its name. */
  exitOf(seat: number, towards: number): Point {
    const [from, to] = [this.centreOf(seat), this.centreOf(towards)];
    const gap = this.radius + 3 + (to.y > from.y ? this.namePx : 0);
    return along(from, to, gap);
  }

  /** The points of a link. A bridge keeps clear of the faces that it passes: it cuts their corners, or bows round them. */
  trackOf(route: readonly number[]): Point[] {
    const clearance = this.radius * 1.25;
    const detours = route.slice(1, -1).flatMap((seat, index) => {
      const centre = this.centreOf(seat);
      const [entry, exit] = [route[index]!, route[index + 2]!].map((other) =>
        along(centre, this.centreOf(other), clearance),
      ) as [Point, Point];
      const isStraight = entry.x === exit.x || entry.y === exit.y;
      if (!isStraight || this.#seats[seat]!.state === 'absent') return [entry, exit];
      // It bows to the same side in both directions.
      const side = entry.x + entry.y < exit.x + exit.y ? -1 : 1;
      return trackBetween(entry, exit, side * this.radius);
    });
    return [this.exitOf(route[0]!, route[1]!), ...detours, this.exitOf(route.at(-1)!, route.at(-2)!)];
  }

  /** Whether a line that the teacher has drawn crosses the wire, anywhere between its seats. */
  isCrossed([a, b]: Wire, stroke: readonly Point[]): boolean {
    const [p, q] = [this.centreOf(a), this.centreOf(b)];
    const areOnOppositeSides = (from: Point, to: Point, one: Point, other: Point) =>
      isLeftOf(from, to, one) !== isLeftOf(from, to, other);
    return stroke
      .slice(1)
      .some((to, i) => areOnOppositeSides(p, q, stroke[i]!, to) && areOnOppositeSides(stroke[i]!, to, p, q));
  }

  #isUpright([a, b]: Wire): boolean {
    return this.centreOf(a).x === this.centreOf(b).x;
  }
}

/** Where a link is labelled and clicked. Only a bridge has more than one wire. */
export function middleWireOf({ route }: LiveLink): Wire {
  const step = Math.floor(route.length / 2);
  return wire(route[step - 1]!, route[step]!);
}

const isLeftOf = (from: Point, to: Point, { x, y }: Point) =>
  (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x);

/** The point that is so many pixels from one towards the other. */
export function along(from: Point, to: Point, px: number): Point {
  const share = px / (distance(from, to) || 1);
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}

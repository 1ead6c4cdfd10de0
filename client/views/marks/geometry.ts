/** A point on the screen, in pixels. `y` grows downwards. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Disc extends Point {
  readonly radius: number;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export const widthOf = (box: Box): number => box.right - box.left;
export const heightOf = (box: Box): number => box.bottom - box.top;
export const centreOf = ({ left, top, right, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
});

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** The line between two discs, from edge to edge, leaving `gap` pixels at each end. */
export function lineBetween(a: Disc, b: Disc, gap: number): readonly [Point, Point] {
  const length = distance(a, b) || 1;
  const pointAt = (distanceFromA: number): Point => ({
    x: a.x + ((b.x - a.x) * distanceFromA) / length,
    y: a.y + ((b.y - a.y) * distanceFromA) / length,
  });
  return [pointAt(Math.min(a.radius + gap, length / 2)), pointAt(Math.max(length - b.radius - gap, length / 2))];
}

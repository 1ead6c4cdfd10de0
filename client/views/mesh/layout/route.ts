import { type Disc, distance, type Point } from './geometry.ts';
import type { NodePlace, NodePlaces } from './places.ts';

/** In a crowd, other nodes stand between the ends of a link. It mustn't look as if it were theirs. */

/** How far above the faces of a row a link runs. */
const LIFT_PX = 5;

/** Where a link is drawn from and to. If it would run through a row of faces, it runs along their top. */
export function endsOfLink(a: NodePlace, b: NodePlace, places: NodePlaces): readonly [Disc, Disc] {
  const isBetween = ({ x, y }: Point) => y === a.y && (x - a.x) * (x - b.x) < 0;
  if (!a.cell || a.y !== b.y || ![...places.values()].some(isBetween)) return [a, b];
  const topOf = ({ x, y, radius }: Disc): Disc => ({ x, y: y - radius - LIFT_PX, radius: 0 });
  return [topOf(a), topOf(b)];
}

/** The middle comes first, so it wins if all are free. */
const MARK_SHARES = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8];
/** A mark that is this far from a face or a name doesn't touch it. */
const CLEAR_PX = 16;

/** How far along a line, from 0 to 1, a mark such as scissors is clearest of faces and names. */
export function freeShareOf([from, to]: readonly [Point, Point], places: NodePlaces): number {
  const obstacles = [...places.values()].flatMap((disc) => [disc, { ...disc, y: disc.y + 1.5 * disc.radius }]);
  const clearances = MARK_SHARES.map((share) => {
    const point = { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
    return Math.min(CLEAR_PX, ...obstacles.map((disc) => distance(point, disc) - disc.radius));
  });
  return MARK_SHARES[clearances.indexOf(Math.max(...clearances))]!;
}

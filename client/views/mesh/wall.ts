import { type Box, centreOf, distance, type Point } from './layout/geometry.ts';
import type { NodePlaces } from './layout/places.ts';

/**
 * The geometry of walls. A wall is a network partition, which the teacher makes by drawing a stroke between nodes. This
 * file finds the nodes on each side of a stroke, and makes the SVG paths for strokes and walls.
 */

/** The borders between the rectangles (`area`) in which a partition's sides are drawn, each from its start to its end. */
export function wallsBetween(places: NodePlaces, box: Box): [Point, Point][] {
  const areas = new Set([...places.values()].flatMap(({ area }) => area ?? []));
  const walls: [Point, Point][] = [];
  for (const { left, top, right, bottom } of areas) {
    const corner = { x: left, y: top };
    if (left !== box.left) walls.push([corner, { x: left, y: bottom }]);
    if (top !== box.top) walls.push([corner, { x: right, y: top }]);
  }
  return walls;
}

/** An SVG path for a stroke, with curves between the middles of its segments. */
export function smoothPath(line: readonly Point[]): string {
  const format = (value: number): string => value.toFixed(1);
  const [first, last] = [line[0]!, line.at(-1)!];
  let path = `M${format(first.x)} ${format(first.y)}`;
  for (let i = 1; i + 1 < line.length; i++) {
    const [a, b] = [line[i]!, line[i + 1]!];
    path += `Q${format(a.x)} ${format(a.y)} ${format((a.x + b.x) / 2)} ${format((a.y + b.y) / 2)}`;
  }
  return `${path}L${format(last.x)} ${format(last.y)}`;
}

/** A shorter stroke is only a click with an unsteady hand. */
const MIN_STROKE_PX = 24;
/** How much of a stroke's end decides the direction in which it's extended. */
const TAIL_PX = 40;
/** If a stroke's ends are closer to each other than this share of its length, it's a lasso. */
const MAX_LASSO_GAP_SHARE = 0.45;

export interface StrokeSplit {
  /** The ids of the nodes inside a lasso, or to the right of a line in the direction in which it was drawn. */
  readonly one: readonly string[];
  readonly other: readonly string[];
}

/**
 * A line is extended beyond both ends and cuts the picture in two; a lasso separates inside from outside. Null if the
 * stroke is too short.
 */
export function splitByStroke(
  stroke: readonly Point[],
  nodePositions: ReadonlyMap<string, Point>,
  box: Box,
  isLasso = false,
): StrokeSplit | null {
  const pathLength = lengthOf(stroke);
  if (pathLength < MIN_STROKE_PX) return null;
  const gapPx = distance(stroke[0]!, stroke.at(-1)!);
  const polygon = isLasso || gapPx < pathLength * MAX_LASSO_GAP_SHARE ? stroke : oneSideOf(stroke, box);
  const one: string[] = [];
  const other: string[] = [];
  for (const [id, point] of nodePositions) (isInside(point, polygon) ? one : other).push(id);
  return { one, other };
}

/** A polygon around one side: the stroke, extended out of the picture, and a way back far outside. */
function oneSideOf(stroke: readonly Point[], box: Box): Point[] {
  const middle = centreOf(box);
  const extensionPx = 4 * Math.hypot(box.right - box.left, box.bottom - box.top);
  const start = pointBeyondEnd(stroke.toReversed(), extensionPx);
  const end = pointBeyondEnd(stroke, extensionPx);
  const arcStartAngle = Math.atan2(end.y - middle.y, end.x - middle.x);
  let sweepAngle = Math.atan2(start.y - middle.y, start.x - middle.x) - arcStartAngle;
  if (sweepAngle < 0) sweepAngle += 2 * Math.PI;
  const steps = 16;
  const arc = Array.from({ length: steps + 1 }, (_, i) => {
    const angle = arcStartAngle + (sweepAngle * i) / steps;
    return { x: middle.x + 2 * extensionPx * Math.cos(angle), y: middle.y + 2 * extensionPx * Math.sin(angle) };
  });
  return [start, ...stroke, end, ...arc];
}

function pointBeyondEnd(stroke: readonly Point[], extensionPx: number): Point {
  const end = stroke.at(-1)!;
  let tailStart = stroke[0]!;
  for (let i = stroke.length - 2; i >= 0; i--) {
    if (distance(stroke[i]!, end) < TAIL_PX) continue;
    tailStart = stroke[i]!;
    break;
  }
  const length = distance(tailStart, end) || 1;
  return {
    x: end.x + ((end.x - tailStart.x) * extensionPx) / length,
    y: end.y + ((end.y - tailStart.y) * extensionPx) / length,
  };
}

function lengthOf(stroke: readonly Point[]): number {
  let pathLength = 0;
  for (let i = 1; i < stroke.length; i++) pathLength += distance(stroke[i - 1]!, stroke[i]!);
  return pathLength;
}

/** Walls add up: a new one splits every group of nodes that it runs through. */
export function splitGroups(
  groups: readonly (readonly string[])[],
  { one, other }: Pick<StrokeSplit, 'one' | 'other'>,
): string[][] {
  const pick = (group: readonly string[], side: readonly string[]): string[] => group.filter((id) => side.includes(id));
  return groups.flatMap((group) => [pick(group, one), pick(group, other)]).filter((group) => group.length > 0);
}

/** Whether the point is inside the polygon, by the even-odd rule. */
function isInside(point: Point, polygon: readonly Point[]): boolean {
  let inside = false;
  for (let i = 0, j = polygon.length - 1; i < polygon.length; j = i++) {
    const a = polygon[i]!;
    const b = polygon[j]!;
    const crosses = a.y > point.y !== b.y > point.y && point.x < ((b.x - a.x) * (point.y - a.y)) / (b.y - a.y) + a.x;
    if (crosses) inside = !inside;
  }
  return inside;
}

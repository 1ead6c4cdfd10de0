import { type Box, centreOf, distance, type Point } from './layout/geometry.ts';
import type { Places } from './layout/ring.ts';

/** Far outside of any picture. */
const FAR_PX = 5_000;

/** An SVG path along the borders between the groups' areas. They run from edge to edge of the picture. */
export function wallPath(places: Places, box: Box): string {
  const areas = new Set([...places.values()].flatMap(({ area }) => area ?? []));
  const lines = [...areas].map((area) => {
    const left = area.left === box.left ? -FAR_PX : area.left;
    const top = area.top === box.top ? -FAR_PX : area.top;
    const right = area.right === box.right ? FAR_PX : area.right;
    const bottom = area.bottom === box.bottom ? FAR_PX : area.bottom;
    return `M${left} ${bottom}V${top}H${right}`;
  });
  return lines.join('');
}

/** An SVG path for a stroke, with curves between the middles of its segments. */
export function smooth(line: readonly Point[]): string {
  const f = (value: number): string => value.toFixed(1);
  const [first, last] = [line[0]!, line.at(-1)!];
  let path = `M${f(first.x)} ${f(first.y)}`;
  for (let i = 1; i + 1 < line.length; i++) {
    const [a, b] = [line[i]!, line[i + 1]!];
    path += `Q${f(a.x)} ${f(a.y)} ${f((a.x + b.x) / 2)} ${f((a.y + b.y) / 2)}`;
  }
  return `${path}L${f(last.x)} ${f(last.y)}`;
}

/** Anything shorter is a click with an unsteady hand. */
const MIN_STROKE_PX = 24;
/** How much of a stroke's end decides the direction in which it's extended. */
const TAIL_PX = 40;
/** If a stroke's ends are closer to each other than this share of its length, it's a lasso. */
const LASSO_MAX_GAP = 0.45;

export interface Split {
  /** To the right of the stroke, in the direction it was drawn, or inside it. */
  readonly one: readonly string[];
  readonly other: readonly string[];
}

/**
 * A line is extended beyond both ends and cuts the picture in two; a lasso separates inside from outside. Null if the
 * stroke is too short.
 */
export function splitByStroke(
  stroke: readonly Point[],
  nodes: ReadonlyMap<string, Point>,
  box: Box,
  lasso = false,
): Split | null {
  const pathLength = lengthOf(stroke);
  if (pathLength < MIN_STROKE_PX) return null;
  const ends = distance(stroke[0]!, stroke.at(-1)!);
  const area = lasso || ends < pathLength * LASSO_MAX_GAP ? stroke : oneSideOf(stroke, box);
  const one: string[] = [];
  const other: string[] = [];
  for (const [id, point] of nodes) (isInside(point, area) ? one : other).push(id);
  return { one, other };
}

/** A polygon around one side: the stroke, extended out of the picture, and a way back far outside. */
function oneSideOf(stroke: readonly Point[], box: Box): Point[] {
  const middle = centreOf(box);
  const extensionPx = 4 * Math.hypot(box.right - box.left, box.bottom - box.top);
  const start = pointBeyondEnd(stroke.toReversed(), extensionPx);
  const end = pointBeyondEnd(stroke, extensionPx);
  const from = Math.atan2(end.y - middle.y, end.x - middle.x);
  let turn = Math.atan2(start.y - middle.y, start.x - middle.x) - from;
  if (turn < 0) turn += 2 * Math.PI;
  const steps = 16;
  const back = Array.from({ length: steps + 1 }, (_, i) => {
    const angle = from + (turn * i) / steps;
    return { x: middle.x + 2 * extensionPx * Math.cos(angle), y: middle.y + 2 * extensionPx * Math.sin(angle) };
  });
  return [start, ...stroke, end, ...back];
}

function pointBeyondEnd(stroke: readonly Point[], extensionPx: number): Point {
  const end = stroke.at(-1)!;
  let from = stroke[0]!;
  for (let i = stroke.length - 2; i >= 0; i--) {
    if (distance(stroke[i]!, end) < TAIL_PX) continue;
    from = stroke[i]!;
    break;
  }
  const length = distance(from, end) || 1;
  return {
    x: end.x + ((end.x - from.x) * extensionPx) / length,
    y: end.y + ((end.y - from.y) * extensionPx) / length,
  };
}

function lengthOf(stroke: readonly Point[]): number {
  let pathLength = 0;
  for (let i = 1; i < stroke.length; i++) pathLength += distance(stroke[i - 1]!, stroke[i]!);
  return pathLength;
}

/** Walls add up: a new one splits every group that it runs through. */
export function splitGroups(
  groups: readonly (readonly string[])[],
  { one, other }: Pick<Split, 'one' | 'other'>,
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

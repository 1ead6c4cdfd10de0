import { distance, type Point } from './geometry.ts';

/** The SVG paths of an arrow: a line to stroke, and a head to fill, which is `headPx` long and has its tip at `to`. */
export function arrowPaths(from: Point, to: Point, headPx: number): { line: string; head: string } {
  const length = distance(from, to) || 1;
  const [dx, dy] = [((to.x - from.x) * headPx) / length, ((to.y - from.y) * headPx) / length];
  const [baseX, baseY] = [to.x - dx, to.y - dy];
  // The head's base reaches 0.42 of the head's length to each side.
  return {
    line: `M${from.x} ${from.y}L${baseX} ${baseY}`,
    head: `M${to.x} ${to.y}L${baseX - 0.42 * dy} ${baseY + 0.42 * dx}L${baseX + 0.42 * dy} ${baseY - 0.42 * dx}z`,
  };
}

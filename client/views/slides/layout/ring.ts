import type { RingPicture } from '#src/room/slides/slide.ts';
import { centreOf, heightOf, type Point, widthOf } from '../../marks/geometry.ts';
import { fitText } from '#src/room/slides/text-width.ts';
import { arrowPaths } from '../../marks/arrow.ts';
import { pathThrough, trackBetween } from './arrows.ts';
import type { Ink } from './marks.ts';
import { boxAround, FONT_PX, GAP_PX, LINE_PX, row, shownText, textPiece } from './pieces.ts';
import type { LayoutContext, Sheet } from './sheet.ts';

/** Lays out a ring. Labels stand in a column on each side, as near to their places as there's room. */

const LABEL_PX = 160;
const KEY_INSET_PX = 22;
/** With more places than this, their dots are small. */
const MAX_LARGE_PLACES = 30;
const ARC_STEPS = 40;
/** An arrow keeps this many points of its track clear of each place. */
const ARROW_GAP_STEPS = 3;

export function drawRing(
  sheet: Sheet,
  { places, keys, ranges, arrows = [] }: RingPicture,
  { cast }: LayoutContext,
): void {
  const { box } = sheet;
  const centre = centreOf(box);
  const radius = Math.min(heightOf(box) / 2 - LINE_PX / 2, widthOf(box) / 2 - LABEL_PX);
  const pointAt = (share: number, distance = radius): Point => ({
    x: centre.x + distance * Math.sin(2 * Math.PI * share),
    y: centre.y - distance * Math.cos(2 * Math.PI * share),
  });
  const arc = (from: number, length: number, distance = radius) =>
    Array.from({ length: ARC_STEPS + 1 }, (_, i) => pointAt(from + (i / ARC_STEPS) * length, distance));
  const dot = (at: Point, size: number, fill: Ink) =>
    sheet.pieces.push({ kind: 'box', box: boxAround(at, { width: size, height: size }), radius: size, fill });

  const outline = boxAround(centre, { width: 2 * radius, height: 2 * radius });
  sheet.lines.push({ kind: 'box', box: outline, radius, stroke: 'faint' });
  // Arrows need the middle for themselves.
  if (arrows.length === 0) {
    const turn = arc(-0.12, 0.24, 0.5 * radius);
    sheet.lines.push(
      { kind: 'path', d: pathThrough(turn), stroke: 'faint' },
      { kind: 'path', d: arrowPaths(turn.at(-4)!, turn.at(-1)!, 14).head, fill: 'faint' },
    );
    sheet.put(textPiece('clockwise', { ink: 'muted' }), centre);
  }
  for (const { from, to, tone = 'muted' as const } of arrows) {
    const track = trackBetween(pointAt(from), pointAt(to)).slice(ARROW_GAP_STEPS, -ARROW_GAP_STEPS);
    if (track.length <= ARROW_GAP_STEPS) continue;
    sheet.lines.push(
      { kind: 'path', d: pathThrough(track.slice(0, -ARROW_GAP_STEPS)), stroke: tone, strokeWidth: 4 },
      { kind: 'path', d: arrowPaths(track[0]!, track.at(-1)!, 18).head, fill: tone },
    );
  }
  for (const { from, to, tone } of ranges)
    sheet.lines.push({ kind: 'path', d: pathThrough(arc(from, (to - from + 1) % 1)), stroke: tone, strokeWidth: 7 });
  for (const { at, tone } of keys) dot(pointAt(at, radius - KEY_INSET_PX), 9, tone ?? 'faint');

  const lines = Array.from({ length: Math.floor(heightOf(box) / LINE_PX) }, (_, i) => box.top + (i + 0.5) * LINE_PX);
  for (const { at, tone, label } of places) {
    const [place, ink] = [pointAt(at), tone ?? 'text'] as const;
    dot(place, places.length > MAX_LARGE_PLACES ? 8 : 18, ink);
    if (!label) continue;
    const count = textPiece(`${label.keyCount ?? ''}`, { ink });
    const name = fitText(shownText(label.name, cast), LABEL_PX - count.width - 3 * GAP_PX, FONT_PX);
    const piece = row([textPiece(name, { ink }), count]);
    const side = place.x < centre.x ? -1 : 1;
    const edgeX = centre.x + side * (radius + 2 * GAP_PX);
    const nearestFirst = lines.toSorted((a, b) => Math.abs(a - place.y) - Math.abs(b - place.y));
    const { y } = centreOf(
      sheet.put(piece, ...nearestFirst.map((line) => ({ x: edgeX + (side * piece.width) / 2, y: line }))),
    );
    sheet.ground.push({ kind: 'path', d: pathThrough([place, { x: edgeX, y }]), stroke: 'faint', strokeWidth: 1 });
  }
}

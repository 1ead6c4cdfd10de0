import type { PlacesPicture } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { arrowPaths } from '../../marks/arrow.ts';
import { widthOf } from '../../mesh/layout/geometry.ts';
import {
  column,
  framed,
  GAP_PX,
  paragraphPiece,
  type Piece,
  roundSign,
  THING_PX,
  thingPiece,
  enlarged,
} from './pieces.ts';
import { grown, type Setting, type Sheet } from './sheet.ts';

/** Lays out open boxes, with the values that were written to each above it. Only the last value gets in. */

type Value = PlacesPicture['places'][number][number];

/** A single thing with this much room is drawn larger. */
const WIDE_PLACE = { minPx: 400, scale: 1.6 };
const ARROW_HEAD_PX = 18;

export function drawPlaces(sheet: Sheet, { places }: PlacesPicture, { cast }: Setting): void {
  const { box } = sheet;
  const placePx = widthOf(box) / places.length;
  places.forEach((values, placeIndex) => {
    const kept = values.at(-1);
    if (!kept) return;
    const [left, valuePx] = [box.left + placeIndex * placePx, placePx / values.length];
    const scale =
      valuePx >= WIDE_PLACE.minPx && values.every(({ things }) => things.length === 1) ? WIDE_PLACE.scale : 1;
    const pieceOf = (value: Value) => enlarged(valuePiece(value, cast, valuePx / scale - 3 * GAP_PX), scale);
    const inside = pieceOf({ things: kept.things });
    const x = left + placePx / 2;
    const walls = grown(sheet.put(inside, { x, y: box.bottom - 2 * GAP_PX - inside.height / 2 }), GAP_PX);
    const d = `M${walls.left} ${walls.top - GAP_PX}V${walls.bottom}H${walls.right}V${walls.top - GAP_PX}`;
    sheet.lines.push({ kind: 'path', d, stroke: 'text', strokeWidth: 5 });
    values.forEach((value, i) => {
      const piece = pieceOf(value);
      const valueX = left + (i + 0.5) * valuePx;
      const from = {
        x: valueX,
        y: sheet.put(piece, { x: valueX, y: box.top + GAP_PX + piece.height / 2 }).bottom + GAP_PX,
      };
      const to = {
        x: x + (Math.sign(valueX - x) * inside.width) / 4,
        y: walls.top - (value === kept ? GAP_PX : THING_PX / 2 + GAP_PX),
      };
      const ink = value.things[0]?.tone ?? 'text';
      sheet.lines.push({ kind: 'path', d: `M${from.x} ${from.y}L${to.x} ${to.y}`, stroke: ink, strokeWidth: 4 });
      if (value === kept) sheet.lines.push({ kind: 'path', d: arrowPaths(from, to, ARROW_HEAD_PX).head, fill: ink });
      else sheet.put(roundSign('no', 'paper', { fill: 'bad' }), to);
    });
  });
}

/** Several things that are one value share a frame. */
function valuePiece({ things, note }: Value, cast: Cast, maxWidth: number): Piece {
  const pills = column(
    things.map((thing) => thingPiece(thing, cast, /* isShort */ false, maxWidth)),
    GAP_PX,
  );
  const size = { width: pills.width + 2 * GAP_PX, height: pills.height + 2 * GAP_PX };
  const paint = { fill: 'paper', stroke: things[0]?.tone ?? 'faint', strokeWidth: 4 } as const;
  return column(
    [note && paragraphPiece(note, cast, maxWidth), things.length > 1 ? framed(pills, size, 14, paint) : pills],
    GAP_PX,
  );
}

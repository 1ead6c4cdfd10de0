import type { PlacesPicture } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { arrowPaths } from '../../marks/arrow.ts';
import { widthOf, heightOf, type Box, type Point } from '../../marks/geometry.ts';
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
  textPiece,
} from './pieces.ts';
import { grown, type LayoutContext, type Sheet } from './sheet.ts';

/** Lays out open boxes, with arrows from the values that were written to them. Only a box's last value gets in. */

type Value = PlacesPicture['places'][number][number];

/** A single thing with this much room is drawn larger. */
const WIDE_PLACE = { minPx: 400, scale: 1.6 };
const ARROW_HEAD_PX = 18;
const ROW_ARROW_PX = 40;

export function drawPlaces(sheet: Sheet, { places }: PlacesPicture, { cast }: LayoutContext): void {
  const written = places.filter((values) => values.length > 0);
  if (written.length === 1) drawOnePlace(sheet, written[0]!, cast);
  else drawRows(sheet, written, cast);
}

/** The values stand side by side above their box. */
function drawOnePlace(sheet: Sheet, values: readonly Value[], cast: Cast): void {
  const { box } = sheet;
  const [kept, valuePx, x] = [values.at(-1)!, widthOf(box) / values.length, box.left + widthOf(box) / 2];
  const scale = valuePx >= WIDE_PLACE.minPx && values.every(({ things }) => things.length === 1) ? WIDE_PLACE.scale : 1;
  const pieceOf = (value: Value) => enlarged(valuePiece(value, cast, valuePx / scale - 3 * GAP_PX), scale);
  const inside = pieceOf({ things: kept.things });
  const walls = drawBox(sheet, inside, { x, y: box.bottom - 2 * GAP_PX - inside.height / 2 });
  const owner = textPiece('at each node', { ink: 'muted' });
  if (values.length > 1 && walls.right + owner.width + 3 * GAP_PX < box.right)
    sheet.put(owner, { x: walls.right + 2 * GAP_PX + owner.width / 2, y: walls.bottom - owner.height });
  values.forEach((value, i) => {
    const [piece, valueX] = [pieceOf(value), box.left + (i + 0.5) * valuePx];
    const { bottom } = sheet.put(piece, { x: valueX, y: box.top + GAP_PX + piece.height / 2 });
    const to = {
      x: x + (Math.sign(valueX - x) * inside.width) / 4,
      y: walls.top - (value === kept ? GAP_PX : THING_PX / 2 + GAP_PX),
    };
    drawWrite(sheet, value, { x: valueX, y: bottom + GAP_PX }, to, value === kept);
  });
}

/** Side by side, several boxes would be too narrow for a word. So each gets a row, with its values on the left. */
function drawRows(sheet: Sheet, places: PlacesPicture['places'], cast: Cast): void {
  const { box } = sheet;
  const [rowPx, valuePx] = [heightOf(box) / places.length, (widthOf(box) - ROW_ARROW_PX) / 2];
  const pieceOf = (value: Value) => valuePiece(value, cast, valuePx - 3 * GAP_PX);
  places.forEach((values, row) => {
    const [kept, y] = [values.at(-1)!, box.top + (row + 0.5) * rowPx];
    const walls = drawBox(sheet, pieceOf({ things: kept.things }), { x: box.right - valuePx / 2, y });
    values.forEach((value, i) => {
      const valueY = box.top + (row + (i + 0.5) / values.length) * rowPx;
      const { right } = sheet.put(pieceOf(value), { x: box.left + valuePx / 2, y: valueY });
      drawWrite(sheet, value, { x: right + GAP_PX, y: valueY }, { x: walls.left - GAP_PX, y: valueY }, value === kept);
    });
  });
}

function drawBox(sheet: Sheet, inside: Piece, at: Point): Box {
  const walls = grown(sheet.put(inside, at), GAP_PX);
  const d = `M${walls.left} ${walls.top - GAP_PX}V${walls.bottom}H${walls.right}V${walls.top - GAP_PX}`;
  sheet.lines.push({ kind: 'path', d, stroke: 'text', strokeWidth: 5 });
  return walls;
}

function drawWrite(sheet: Sheet, { things }: Value, from: Point, to: Point, isKept: boolean): void {
  const ink = things[0]?.tone ?? 'text';
  sheet.lines.push({ kind: 'path', d: `M${from.x} ${from.y}L${to.x} ${to.y}`, stroke: ink, strokeWidth: 4 });
  if (isKept) sheet.lines.push({ kind: 'path', d: arrowPaths(from, to, ARROW_HEAD_PX).head, fill: ink });
  else sheet.put(roundSign('no', 'paper', { fill: 'bad' }), to);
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

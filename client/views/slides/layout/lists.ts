import type { ListsPicture } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { type Box, centreOf, widthOf } from '../../marks/geometry.ts';
import {
  column,
  GAP_PX,
  paragraphPiece,
  type Piece,
  row,
  signPiece,
  textPiece,
  THING_PX,
  thingPiece,
  enlarged,
} from './pieces.ts';
import { grown, type Setting, type Sheet } from './sheet.ts';

/** Lays out lists side by side. If a list is too long, its things lose their faces, and then the last are only counted. */

type List = ListsPicture['lists'][number];

const BETWEEN_PX = 56;
const PADDING_PX = 10;
/** If no list is longer than this, their things stand below each other, and are drawn larger. */
const SHORT_LIST = { maxLength: 4, maxScale: 1.4 };

export function drawLists(sheet: Sheet, { lists, between }: ListsPicture, { cast }: Setting): void {
  const { box } = sheet;
  const betweenPx = between ? BETWEEN_PX - PADDING_PX : 0;
  const stepPx = (widthOf(box) - betweenPx + PADDING_PX) / lists.length;
  const areAllShort = lists.every(({ things, moreCount }) => things.length <= SHORT_LIST.maxLength && moreCount === 0);
  lists.forEach((list, i) => {
    const left = box.left + i * stepPx + (i > 0 ? betweenPx : 0);
    drawList(sheet, list, { ...box, left, right: left + stepPx - PADDING_PX }, cast, areAllShort);
  });
  const x = box.left + stepPx - PADDING_PX + BETWEEN_PX / 2;
  if (between === 'wall') sheet.ground.push({ kind: 'wall', from: { x, y: box.top }, to: { x, y: box.bottom } });
  else if (between) sheet.put(signPiece(between, 'text', BETWEEN_PX), { x, y: centreOf(box).y });
}

function drawList(sheet: Sheet, list: List, box: Box, cast: Cast, areAllShort: boolean): void {
  const { tone } = list;
  sheet.ground.push({
    kind: 'box',
    box,
    radius: 14,
    fill: 'paper',
    stroke: tone ?? 'faint',
    strokeWidth: tone ? 4 : 2,
  });
  const inner = grown(box, -PADDING_PX);
  const [{ x }, width] = [centreOf(box), widthOf(inner)];
  const title = paragraphPiece(list.title, cast, width);
  const note = paragraphPiece(list.note ?? [], cast, width);
  const top = sheet.put(title, { x, y: inner.top + title.height / 2 }).bottom + GAP_PX;
  const bottom = sheet.put(note, { x, y: inner.bottom - note.height / 2 }).top;
  if (areAllShort && list.things.length > 0) {
    const pills = column(
      list.things.map((thing) => thingPiece(thing, cast, /* isShort */ false, width)),
      GAP_PX,
    );
    const scale = Math.min(SHORT_LIST.maxScale, width / pills.width, (bottom - top) / pills.height);
    if (scale >= 1) return void sheet.put(enlarged(pills, scale), { x, y: (top + bottom) / 2 });
  }
  const lines = linesThatFit(list, cast, width, Math.floor((bottom - top) / (THING_PX + GAP_PX)));
  const things = column(
    lines.map((pieces) => row(pieces)),
    GAP_PX,
  );
  sheet.put(things, { x, y: (top + bottom) / 2 });
}

function linesThatFit({ things, moreCount }: List, cast: Cast, width: number, maxLines: number): Piece[][] {
  const linesOf = (pills: readonly Piece[]) => {
    const restCount = moreCount + things.length - pills.length;
    const pieces = restCount > 0 ? [...pills, textPiece(`${restCount} more`)] : pills;
    // With a line for each thing, two lists can be read across.
    return pieces.length <= maxLines ? pieces.map((piece) => [piece]) : wrapped(pieces, width);
  };
  const withFaces = linesOf(things.map((thing) => thingPiece(thing, cast, /* isShort */ false, width)));
  if (withFaces.length <= maxLines) return withFaces;
  const pills = things.map((thing) => thingPiece(thing, cast, /* isShort */ true, width));
  while (pills.length > 0 && linesOf(pills).length > maxLines) pills.pop();
  return linesOf(pills);
}

function wrapped(pieces: readonly Piece[], width: number): Piece[][] {
  const lines: Piece[][] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    if (last && row([...last, piece]).width <= width) last.push(piece);
    else lines.push([piece]);
  }
  return lines;
}

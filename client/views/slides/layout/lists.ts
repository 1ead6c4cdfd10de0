import type { ListsPicture } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { type Box, centreOf, heightOf, widthOf } from '../../marks/geometry.ts';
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
import { grown, type LayoutContext, type Sheet } from './sheet.ts';

/** Lays out lists side by side. If a list is too long, its things lose their faces, and then the last are only counted. */

type List = ListsPicture['lists'][number];

const BETWEEN_PX = 56;
const PADDING_PX = 10;
/** If no list is longer than this, their things stand below each other, and are drawn larger. */
const SHORT_LIST = { maxLength: 4, maxScale: 1.4 };
/** Things this narrow, such as dots, are only there to be counted. They get the first scale at which all lists fit. */
const TOKENS = { maxWidthPx: 1.5 * THING_PX, scales: [1.75, 1.5, 1.25, 1] };

export function drawLists(sheet: Sheet, { lists, between }: ListsPicture, { cast }: LayoutContext): void {
  const { box } = sheet;
  const betweenPx = between ? BETWEEN_PX - PADDING_PX : 0;
  const stepPx = (widthOf(box) - betweenPx + PADDING_PX) / lists.length;
  const areAllShort = lists.every(({ things, moreCount }) => things.length <= SHORT_LIST.maxLength && moreCount === 0);
  const rooms = lists.map((list, i) => {
    const left = box.left + i * stepPx + (i > 0 ? betweenPx : 0);
    return drawFrame(sheet, list, { ...box, left, right: left + stepPx - PADDING_PX }, cast);
  });
  const heaps = areAllShort ? undefined : heapsOf(lists, rooms, cast);
  lists.forEach((list, i) =>
    sheet.put(heaps?.[i] ?? thingsOf(list, rooms[i]!, cast, areAllShort), centreOf(rooms[i]!)),
  );
  const x = box.left + stepPx - PADDING_PX + BETWEEN_PX / 2;
  if (between === 'wall') sheet.ground.push({ kind: 'wall', from: { x, y: box.top }, to: { x, y: box.bottom } });
  else if (between) sheet.put(signPiece(between, 'text', BETWEEN_PX), { x, y: centreOf(box).y });
}

/** Returns the room that is left for the list's things. */
function drawFrame(sheet: Sheet, list: List, box: Box, cast: Cast): Box {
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
  return { ...inner, top, bottom };
}

/** Lists of tokens, all enlarged alike so that they can be compared. Undefined for any other lists. */
function heapsOf(lists: readonly List[], rooms: readonly Box[], cast: Cast): Piece[] | undefined {
  const tokens = lists.map(({ things }, i) =>
    things.map((thing) => thingPiece(thing, cast, /* isShort */ false, widthOf(rooms[i]!))),
  );
  if (lists.some(({ moreCount }) => moreCount > 0) || tokens.flat().some(({ width }) => width > TOKENS.maxWidthPx))
    return undefined;
  const heapsAt = (scale: number) =>
    tokens.map((pieces, i) => enlarged(stacked(wrapped(pieces, widthOf(rooms[i]!) / scale)), scale));
  return TOKENS.scales.map(heapsAt).find((heaps) => heaps.every(({ height }, i) => height <= heightOf(rooms[i]!)));
}

function thingsOf(list: List, room: Box, cast: Cast, areAllShort: boolean): Piece {
  const [width, height] = [widthOf(room), heightOf(room)];
  if (areAllShort && list.things.length > 0) {
    const pills = column(
      list.things.map((thing) => thingPiece(thing, cast, /* isShort */ false, width)),
      GAP_PX,
    );
    const scale = Math.min(SHORT_LIST.maxScale, width / pills.width, height / pills.height);
    if (scale >= 1) return enlarged(pills, scale);
  }
  return stacked(linesThatFit(list, cast, width, Math.floor(height / (THING_PX + GAP_PX))));
}

const stacked = (lines: readonly Piece[][]): Piece =>
  column(
    lines.map((pieces) => row(pieces)),
    GAP_PX,
  );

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

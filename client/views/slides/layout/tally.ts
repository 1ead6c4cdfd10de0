import type { TallyPicture } from '#src/room/slides/slide.ts';
import { heightOf, widthOf } from '../../marks/geometry.ts';
import { facePiece, GAP_PX, type Piece, row, textPiece, thingPiece } from './pieces.ts';
import type { LevelOfDetail, LayoutContext, Sheet } from './sheet.ts';

/** Lays out a tally. Each row has its count and its label, and below them the faces of as many groups as fit. */

const COUNT_PX = 44;
const GROUP_GAP_PX = 26;
/** Faces shrink to this before any are left out. */
const MIN_RADIUS_PX = 18;
/** Room for ‘+ 75’. */
const REST_PX = 70;

export function drawTally(sheet: Sheet, { rows }: TallyPicture, detail: LevelOfDetail, { cast }: LayoutContext): void {
  const { box } = sheet;
  // Single faces need no gap to tell their groups apart.
  const gapPx = rows.every(({ groups }) => groups.every(({ length }) => length === 1)) ? 2 : GROUP_GAP_PX;
  const radiusForAll = Math.min(
    ...rows.map(({ groups }) =>
      Math.floor((widthOf(box) / groups.length - gapPx) / Math.max(1, ...groups.map(({ length }) => length)) / 2),
    ),
  );
  const radius = Math.min(
    0.75 * detail.radius,
    Math.max(MIN_RADIUS_PX, radiusForAll),
    heightOf(box) / rows.length / 2 - COUNT_PX * 0.7,
  );
  const putLeft = (piece: Piece, y: number) => sheet.put(piece, { x: box.left + 2 * GAP_PX + piece.width / 2, y });
  rows.forEach(({ of, groups }, i) => {
    const heading = row([textPiece(`${groups.length}`, { fontPx: COUNT_PX }), thingPiece(of, cast)], 2 * GAP_PX);
    const all = groups.map((ids) =>
      row(
        ids.map((id) => facePiece({ id }, cast, radius)),
        0,
      ),
    );
    const groupPx = gapPx + Math.max(0, ...all.map(({ width }) => width));
    const shown =
      all.length * groupPx <= widthOf(box) ? all : all.slice(0, Math.floor((widthOf(box) - REST_PX) / groupPx));
    const rest = shown.length < all.length && textPiece(`+ ${all.length - shown.length}`);
    const middle = box.top + ((i + 0.5) * heightOf(box)) / rows.length;
    putLeft(heading, middle - radius - 1);
    putLeft(row([...shown, rest], gapPx), middle + heading.height / 2 + 1);
  });
}

import type { SeatsPicture } from '#src/room/slides/slide.ts';
import { heightOf, widthOf } from '../../marks/geometry.ts';
import { actorPiece, column, GAP_PX, LINE_PX, MIN_NAME_PX, namePiece, thingPiece, THING_PX } from './pieces.ts';
import type { LevelOfDetail, LayoutContext, Sheet } from './sheet.ts';

/** Lays out groups as rows of seats. */

/** Room at each end of a row, for a thing. */
const END_PX = 175;
/** In a narrower picture, a thing's sign stands for it, if it has one. */
const MIN_WIDTH_FOR_TEXTS_PX = 1_000;
const WALL_PX = 24;

export function drawSeats(sheet: Sheet, { rows }: SeatsPicture, detail: LevelOfDetail, { cast }: LayoutContext): void {
  const { box } = sheet;
  const isNarrow = widthOf(box) < MIN_WIDTH_FOR_TEXTS_PX;
  const endWidths = rows.flatMap(({ left, right }) =>
    [left, right].map((thing) => (thing ? thingPiece(thing, cast, isNarrow).width : 0)),
  );
  const endPx = isNarrow ? Math.max(THING_PX, ...endWidths) + GAP_PX : END_PX;
  const rowPx = heightOf(box) / rows.length;
  // A crown takes up half a radius above its face.
  const radius = Math.min(detail.radius, (rowPx - LINE_PX - 2) / 2.5);
  rows.forEach(({ actors, wallBefore, left, right }, rowIndex) => {
    const top = box.top + rowIndex * rowPx;
    const y = top + rowPx / 2 + radius / 4;
    if (rowIndex > 0)
      sheet.ground.push({ kind: 'path', d: `M${box.left} ${top}H${box.right}`, stroke: 'faint', strokeWidth: 1 });
    const wallIndex = actors.findIndex(({ id }) => id === wallBefore);
    const wallPx = wallIndex < 0 ? 0 : WALL_PX;
    const seatPx = (widthOf(box) - 2 * endPx - wallPx) / actors.length;
    actors.forEach((actor, i) => {
      const name = seatPx >= MIN_NAME_PX && namePiece(actor, cast, seatPx - GAP_PX);
      const x = box.left + endPx + (i + 0.5) * seatPx + (i >= wallIndex ? wallPx : 0);
      sheet.put(column([actorPiece(actor, cast, radius), name]), { x, y });
    });
    if (wallIndex >= 0) {
      const x = box.left + endPx + wallIndex * seatPx + wallPx / 2;
      sheet.ground.push({ kind: 'wall', from: { x, y: top + GAP_PX }, to: { x, y: top + rowPx - GAP_PX } });
    }
    if (left) sheet.put(thingPiece(left, cast, isNarrow), { x: box.left + endPx / 2, y: y - LINE_PX / 2 });
    if (right) sheet.put(thingPiece(right, cast, isNarrow), { x: box.right - endPx / 2, y: y - LINE_PX / 2 });
  });
}

import type { SpreadPicture } from '#src/room/slides/slide.ts';
import { arrowPaths } from '../../marks/arrow.ts';
import { type Box, centreOf, distance, heightOf, type Point, widthOf } from '../../marks/geometry.ts';
import { pathThrough, trackBetween } from './arrows.ts';
import { actorPiece, column, GAP_PX, LINE_PX, MIN_NAME_PX, namePiece, shownText, textPiece } from './pieces.ts';
import type { LayoutContext, Sheet } from './sheet.ts';

/** Lays out the way of some news as a tree that grows to the right. Faces shrink until the whole class has room. */

const MAX_RADIUS_PX = 38;
/** A smaller face goes without its name. */
const MIN_NAMED_RADIUS_PX = 22;
const MISSED_BOX = { minPx: 220, share: 0.22 };
/** A growing tree has room for this many hops from the start, so its faces needn't move sideways. */
const MIN_LIVE_COLUMNS = 6;
/** Up to this many columns with headings, an empty one is drawn, too. */
const MAX_HEADED_COLUMNS = 9;

export function drawSpread(sheet: Sheet, picture: SpreadPicture, context: LayoutContext): void {
  const { missed, columnName } = picture;
  const { box } = sheet;
  const edge = box.right - (missed ? Math.max(MISSED_BOX.minPx, MISSED_BOX.share * widthOf(box)) : 0);
  drawTree(sheet, picture, { ...box, top: box.top + (columnName ? LINE_PX : 0), right: edge }, context);
  if (missed) drawMissed(sheet, missed, { ...box, left: edge + GAP_PX }, context);
}

function drawTree(
  sheet: Sheet,
  { reached, columnName }: SpreadPicture,
  box: Box,
  { cast, isLive }: LayoutContext,
): void {
  const used = [...new Set(reached.map(({ hops }) => hops))].sort((a, b) => a - b);
  const allCount = (used.at(-1) ?? 0) + 1;
  const hopCounts = columnName && allCount <= MAX_HEADED_COLUMNS ? [...Array(allCount).keys()] : used;
  const columns = hopCounts.map((count) => reached.filter(({ hops }) => hops === count));
  const columnPx = widthOf(box) / Math.max(columns.length, isLive ? MIN_LIVE_COLUMNS : 1);
  const tightestRowPx = heightOf(box) / Math.max(1, ...columns.map(({ length }) => length));
  const radius = Math.min(MAX_RADIUS_PX, 0.3 * columnPx, 0.46 * tightestRowPx);

  if (columnName) drawHeadings(sheet, shownText(columnName, cast), hopCounts, box, columnPx);

  const centres = new Map<string | undefined, Point>();
  columns.forEach((nodes, columnIndex) => {
    // In their tellers' order, no two of the arrows that were news cross.
    const sorted = nodes.toSorted((a, b) => (centres.get(a.toldBy)?.y ?? 0) - (centres.get(b.toldBy)?.y ?? 0));
    sorted.forEach(({ actor }, rowIndex) => {
      const x = box.left + (columnIndex + 0.5) * columnPx;
      const y = box.top + ((rowIndex + 0.5) * heightOf(box)) / nodes.length;
      centres.set(actor.id, { x, y });
      sheet.put(actorPiece(actor, cast, radius), { x, y });
    });
  });

  const drawArrow = (from: Point | undefined, to: Point, bend: number, isDashed = false) => {
    if (!from) return;
    const isClear = (point: Point) => Math.min(distance(point, from), distance(point, to)) > radius + 2;
    const track = trackBetween(from, to, bend).filter(isClear);
    if (track.length < 3) return;
    sheet.tracks.push(track);
    sheet.lines.push(
      {
        kind: 'path',
        d: pathThrough(bend ? track.slice(0, -1) : [track[0]!, track.at(-2)!]),
        stroke: 'blue',
        isDashed,
        strokeWidth: 1 + radius / 12,
      },
      { kind: 'path', d: arrowPaths(track.at(-3)!, track.at(-1)!, 5 + radius / 3).head, fill: 'blue' },
    );
  };
  for (const { actor, toldBy, hasAsked } of reached) {
    const centre = centres.get(actor.id)!;
    const teller = centres.get(toldBy);
    drawArrow(
      teller,
      centre,
      teller && columnName ? bendAround([...centres.values()], teller, centre, radius) : 0,
      hasAsked,
    );
  }

  const hasRoomForNames = tightestRowPx >= 2 * (radius + LINE_PX);
  for (const { actor, hops } of hasRoomForNames ? reached : (columns[0] ?? [])) {
    const { x, y } = centres.get(actor.id)!;
    const name = columnPx >= MIN_NAME_PX && namePiece(actor, cast, columnPx);
    if (!name) continue;
    // The first node's name may move to the left edge, away from its arrows.
    const xs = hops > 0 ? [x] : [x, box.left + name.width / 2];
    const places = xs.flatMap((each) => [1, -1].map((side) => ({ x: each, y: y + side * (radius + LINE_PX / 2 + 2) })));
    if (sheet.freePlace(name, places)) sheet.put(name, ...places);
  }
}

function drawHeadings(sheet: Sheet, name: string, counts: readonly number[], box: Box, columnPx: number): void {
  const hasRoom = textPiece(`${name} ${counts.at(-1)}`).width < columnPx;
  counts.forEach((count, i) => {
    const [full, short] = count === 0 ? ['start', name] : [`${name} ${count}`, `${count}`];
    const left = box.left + i * columnPx;
    sheet.put(textPiece(hasRoom ? full : short), { x: left + columnPx / 2, y: box.top - LINE_PX / 2 });
    if (i > 0)
      sheet.ground.push({ kind: 'path', d: `M${left} ${box.top}V${box.bottom}`, stroke: 'faint', strokeWidth: 0.5 });
  });
}

/** An arrow that skips columns bends as little as it can without crossing a face. */
function bendAround(faces: readonly Point[], from: Point, to: Point, radius: number): number {
  const others = faces.filter((face) => face !== from && face !== to);
  const isClear = (bend: number) =>
    trackBetween(from, to, bend).every((point) => others.every((face) => distance(point, face) > radius + GAP_PX));
  return [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5].map((radii) => radii * radius).find(isClear) ?? 0;
}

function drawMissed(
  sheet: Sheet,
  { label, actors }: NonNullable<SpreadPicture['missed']>,
  box: Box,
  { cast }: LayoutContext,
): void {
  sheet.ground.push({ kind: 'box', box, radius: 14, fill: 'paper', stroke: 'faint' });
  const { bottom: top } = sheet.put(textPiece(shownText(label, cast)), {
    x: centreOf(box).x,
    y: box.top + LINE_PX / 2 + GAP_PX,
  });
  const [width, height] = [widthOf(box) - 2 * GAP_PX, box.bottom - top - GAP_PX];
  const columnCount = Math.max(1, Math.round(Math.sqrt((actors.length * width) / height)));
  const [columnPx, rowPx] = [width / columnCount, height / Math.ceil(actors.length / columnCount)];
  const hasNames = columnPx >= MIN_NAME_PX + GAP_PX && rowPx >= 2 * MIN_NAMED_RADIUS_PX + LINE_PX + GAP_PX;
  const radius = Math.min(MAX_RADIUS_PX, 0.45 * columnPx, 0.45 * (rowPx - (hasNames ? LINE_PX : 0)));
  actors.forEach((actor, i) =>
    sheet.put(column([actorPiece(actor, cast, radius), hasNames && namePiece(actor, cast, columnPx - GAP_PX)]), {
      x: box.left + GAP_PX + ((i % columnCount) + 0.5) * columnPx,
      y: top + (Math.floor(i / columnCount) + 0.5) * rowPx,
    }),
  );
}

import { counted } from '#src/lesson/lab-kit/wording.ts';
import type { TimePicture, TimeLane } from '#src/room/slides/slide.ts';
import type { Box, Point } from '../../marks/geometry.ts';
import { fitText } from '#src/room/slides/text-width.ts';
import { drawArrows, pathThrough, trackBetween } from './arrows.ts';
import type { Ink } from './marks.ts';
import {
  actorPiece,
  column,
  framed,
  GAP_PX,
  LINE_PX,
  namePiece,
  type Piece,
  row,
  shownText,
  textPiece,
  THING_PX,
  thingPiece,
  boxAround,
} from './pieces.ts';
import { boundsOf, type LevelOfDetail, type LayoutContext, type Sheet, placesAround } from './sheet.ts';

/**
 * Lays out a time diagram: on a slide, under ‘What if …?’, in a puzzle or in an editor. Only a class's whole trace has too
 * many messages for this, and is painted by `../../spacetime/paint.ts`.
 */

const MAX_NAME_PX = 130;
const EVENT_PX = 18;
/** Roles, outages and the axis have smaller letters than what the picture is about. */
const SMALL_FONT_PX = 22;
const MAX_ROLE_PX = 170;
/** Where a cut's label may lie on its line. Messages mostly cross that in the middle. */
const CUT_LABEL_SHARES = [0.82, 0.18, 0.7, 0.3, 0.5];

const smallText = (text: string, ink: Ink): Piece => textPiece(text, { ink, fontPx: SMALL_FONT_PX });

/** Three dots, which stand above a lane so that they take none of its room. */
const gapPiece: Piece = {
  width: 28,
  height: 8,
  at: ({ x, y }) =>
    [-10, 0, 10].map((dx) => ({
      kind: 'box',
      box: boxAround({ x: x + dx, y }, { width: 7, height: 7 }),
      radius: 4,
      fill: 'text',
    })),
};

export const leftOutText = (count: number): string => `${counted(count, 'event')} left out`;

function putIfFree(sheet: Sheet, piece: Piece, centres: readonly Point[]): void {
  const centre = sheet.freePlace(piece, centres);
  if (centre) sheet.put(piece, centre);
}

/** How far a span or an event reaches out from its lane at that time. It would hide the head of an arrow. */
function coveredPxAt(lane: TimeLane | undefined, time: number): number {
  if (lane?.spans.some(({ from, to }) => from <= time && time <= to)) return THING_PX / 2;
  return lane?.events?.some(({ at }) => at === time) ? EVENT_PX / 2 : 0;
}

/** Returns the points along its line. */
function drawCut(sheet: Sheet, points: readonly Point[], left: number): Point[] {
  const [first, last] = [points[0], points.at(-1)];
  if (!first || !last) return [];
  const past = [{ x: left, y: first.y }, ...points, { x: left, y: last.y }];
  sheet.ground.push({ kind: 'path', d: `${pathThrough(past)}z`, fill: 'muted', opacity: 0.14 });
  sheet.lines.push({ kind: 'path', d: pathThrough(points), stroke: 'text', strokeWidth: 3, isDashed: true });
  const track = points.slice(1).flatMap((point, i) => trackBetween(points[i]!, point));
  sheet.tracks.push(track);
  return track;
}

export function drawTime(
  sheet: Sheet,
  { lanes, arrows, until, cut, walls = [], ticks, leftOutCount }: TimePicture,
  detail: LevelOfDetail,
  context: LayoutContext,
): void {
  const { box } = sheet;
  const { cast, seenBy, isDense } = context;
  const { radius } = detail;
  const names = lanes.map(({ actor }) => {
    const [name, role] = [namePiece(actor, cast, MAX_NAME_PX), shownText(actor.role ?? [], cast)];
    if (name === null || !isDense) return name ?? textPiece(role);
    return column([name, smallText(fitText(role, MAX_ROLE_PX, SMALL_FONT_PX), 'muted')], -4);
  });
  const ends = lanes.map(({ actor }) =>
    column((actor.holds ?? []).map((thing) => thingPiece(thing, cast, detail.hasShortHolds))),
  );
  const headWidth = Math.max(2 * radius, ...names.map(({ width }) => width));
  const endWidth = Math.max(0, ...ends.map(({ width }) => width));
  const [left, right] = [box.left + headWidth + GAP_PX, box.right - endWidth - 2 * GAP_PX];
  const topPx = Math.max(1.2 * radius, lanes[0]?.events?.length ? 1.5 * THING_PX + GAP_PX : 0);
  const [top, bottom] = [box.top + topPx, box.bottom - radius - (names.at(-1)?.height ?? 0) - GAP_PX];
  const xOf = (time: number) => left + (right - left) * Math.min(1, Math.max(0, time / until || 0));
  const yOf = (id: string) =>
    top + ((bottom - top) * lanes.findIndex(({ actor }) => actor.id === id)) / Math.max(1, lanes.length - 1);

  const axisY = box.bottom - LINE_PX / 2 - GAP_PX;
  for (const { at } of ticks ?? [])
    sheet.ground.push({ kind: 'path', d: `M${xOf(at)} ${box.top}V${axisY - LINE_PX / 2}`, stroke: 'paper' });
  const wallYOf = (below: number) => top + ((bottom - top) * (below + 0.5)) / Math.max(1, lanes.length - 1);
  for (const { below, from, to } of walls)
    sheet.lines.push({
      kind: 'wall',
      from: { x: xOf(from), y: wallYOf(below) },
      to: { x: xOf(to), y: wallYOf(below) },
    });

  /** Words that have no room in their place are put beside it, once all spans have theirs. */
  const asides: { readonly piece: Piece; readonly box: Box }[] = [];
  lanes.forEach(({ actor, spans, gaps = [], outages = [] }, i) => {
    const [x, y] = [box.left + headWidth / 2, yOf(actor.id)];
    sheet.lines.push({ kind: 'path', d: `M${x} ${y}H${box.right - endWidth / 2}`, stroke: 'faint' });
    const parts = [
      sheet.put(actorPiece(actor, cast, radius), { x, y }),
      sheet.put(names[i]!, { x, y: y + radius + (names[i]!.height + GAP_PX) / 2 }),
      sheet.put(ends[i]!, { x: box.right - endWidth / 2, y }),
    ];
    if (actor.id === seenBy) sheet.light(boundsOf(parts));
    for (const { thing, from, to } of spans) {
      const label = textPiece(shownText(thing.text ?? [], cast), { ink: thing.tone ? 'paper' : 'text' });
      const size = { width: Math.max(0, xOf(to) - xOf(from)), height: THING_PX };
      const isInside = label.width <= size.width || !isDense;
      if (label.width > size.width) sheet.clashCount += 1;
      const paint = { fill: thing.tone ?? 'paper', stroke: thing.tone ?? 'muted' } as const;
      const bar = sheet.put(framed(isInside ? label : row([]), size, 6, paint), { x: (xOf(from) + xOf(to)) / 2, y });
      if (!isInside && size.width >= EVENT_PX / 2)
        asides.push({ piece: smallText(shownText(thing.text ?? [], cast), thing.tone ?? 'text'), box: bar });
    }
    for (const at of gaps)
      sheet.pieces.push(...gapPiece.at({ x: xOf(at) + GAP_PX, y: y - THING_PX / 2 - gapPiece.height }));
    for (const { state, from, to } of outages) {
      const lineY = y + THING_PX / 2 + GAP_PX;
      const d = `M${xOf(from)} ${lineY}H${xOf(to)}`;
      sheet.lines.push({ kind: 'path', d, stroke: 'bad', strokeWidth: 4, isDashed: true });
      const line = { left: xOf(from), right: xOf(to), top: y - THING_PX / 2, bottom: lineY };
      asides.unshift({ piece: smallText(state === 'down' ? 'crashed' : state, 'bad'), box: line });
    }
  });
  const drawEvents = () =>
    lanes.forEach(({ actor, spans, events = [] }, i) => {
      const gapPx = GAP_PX / 2 + (spans.length > 0 ? (THING_PX - EVENT_PX) / 2 : 0);
      for (const { thing, at } of events) {
        const dot = boxAround({ x: xOf(at), y: yOf(actor.id) }, { width: EVENT_PX, height: EVENT_PX });
        sheet.pieces.push({ kind: 'box', box: dot, radius: EVENT_PX / 2, fill: thing.tone ?? 'text', stroke: 'paper' });
        const piece = thingPiece(thing, cast);
        const { above, below } = placesAround(dot, piece, gapPx);
        // Messages run between the lanes, so the outer side is tried first.
        sheet.put(piece, ...(i === lanes.length - 1 ? [...below, ...above] : [...above, ...below]));
      }
    });
  // A dense diagram leaves words out for lack of room, but never an event.
  if (isDense) drawEvents();
  const cutPoints = cut ? lanes.map(({ actor }, i) => ({ x: xOf(cut.at[i] ?? 0), y: yOf(actor.id) })) : [];
  const cutTrack = drawCut(sheet, cutPoints, left);
  const routes = arrows.map((arrow) => {
    const receiver = lanes.find(({ actor }) => actor.id === arrow.to);
    const [fromY, toY] = [yOf(arrow.from), yOf(arrow.to)];
    const endY = toY - Math.sign(toY - fromY) * coveredPxAt(receiver, arrow.arrivesAt);
    const track = trackBetween({ x: xOf(arrow.at), y: fromY }, { x: xOf(arrow.arrivesAt), y: endY });
    // A message that was lost to a partition dies at its wall.
    const wallYs = walls.flatMap(({ below, from, to }) =>
      from <= arrow.arrivesAt && arrow.at <= to ? wallYOf(below) : [],
    );
    const diesAt = track.findIndex(({ y }) => wallYs.some((wallY) => (y - wallY) * (fromY - wallY) <= 0));
    return { arrow, track, diesAt: diesAt === -1 ? undefined : diesAt };
  });
  for (const { piece, box: place } of asides) {
    const { above, below } = placesAround(place, piece, 0);
    putIfFree(sheet, piece, [...below, ...above]);
  }
  drawArrows(sheet, routes, detail, context);
  if (cut && cutTrack.length > 0) {
    const label = thingPiece({ text: cut.label }, cast);
    const onLine = CUT_LABEL_SHARES.map((share) => cutTrack[Math.floor(share * cutTrack.length)]!);
    const centres = [
      ...onLine,
      { x: Math.min(Math.max(cutTrack.at(-1)!.x, left + label.width / 2), box.right - label.width / 2), y: axisY },
    ];
    sheet.pieces.push(...label.at(sheet.reserve(label, centres, [cutTrack])));
  }
  if (!isDense) drawEvents();
  // These give way to all else, and the first keeps clear of the last lane's name.
  for (const { at, label } of ticks ?? []) {
    const piece = smallText(label, 'muted');
    putIfFree(sheet, piece, [{ x: Math.max(xOf(at), left + piece.width / 2), y: axisY + GAP_PX }]);
  }
  if (ticks) return;
  const onAxis = ({ width }: Piece) =>
    [(left + right) / 2, box.right - width / 2, left + width / 2, box.left + width / 2].map((x) => ({ x, y: axisY }));
  const axisLabel = textPiece('time →', { ink: 'muted' });
  if (leftOutCount === undefined) return void sheet.put(axisLabel, ...onAxis(axisLabel));
  const note = row([gapPiece, textPiece(leftOutText(leftOutCount), { ink: 'muted' })]);
  sheet.put(note, ...onAxis(note));
  putIfFree(sheet, axisLabel, onAxis(axisLabel));
}

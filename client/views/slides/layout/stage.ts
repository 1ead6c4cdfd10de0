import type { Actor, Arrow, StagePicture } from '#src/room/slides/slide.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { type Box, centreOf, distance, heightOf, type Point, widthOf } from '../../marks/geometry.ts';
import { drawArrows, type Route, trackBetween } from './arrows.ts';
import {
  actorPiece,
  boxAround,
  bubblePiece,
  column,
  facePiece,
  framed,
  GAP_PX,
  LINE_PX,
  namePiece,
  type Piece,
  roundSign,
  row,
  shownText,
  textPiece,
  THING_PX,
  thingPiece,
  MIN_NAME_PX,
} from './pieces.ts';
import { boundsOf, type LevelOfDetail, grown, placesAround, type LayoutContext, type Sheet } from './sheet.ts';

/** Lays out a stage. Messages run between its rows, so each actor's caption stands on the side that faces away. */

interface Placed {
  readonly actor: Actor;
  readonly centre: Point;
  readonly body: Box;
  /** With its caption. */
  readonly bounds: Box;
  /** Where its messages arrive: at itself, or at the end of its queue. */
  readonly door: Box;
}

const WALL_PX = 18;
const HULL_MARGIN_PX = 12;
const MAX_SPACING_PX = 620;
/** The least that leaves room for a thing on an arrow. */
const MIN_ROW_GAP_PX = 62;
const MAX_QUEUE_PLACE_PX = 64;
/** Room in front of a queue, for a caller and its message. */
const CALLER_PX = 280;

export function drawStage(sheet: Sheet, picture: StagePicture, detail: LevelOfDetail, context: LayoutContext): void {
  const placed = placeActors(sheet, picture, detail, context);
  const wallX = drawWall(sheet, picture, placed);
  drawHulls(sheet, picture, placed, context.cast);
  const routes = picture.arrows.flatMap((arrow) => routeOf(arrow, picture.arrows, placed, wallX) ?? []);
  drawArrows(sheet, routes, detail, context);
  for (const each of placed) {
    const bubble = drawThought(sheet, each, context);
    if (each.actor.id !== context.seenBy) continue;
    sheet.light(each.bounds);
    if (bubble) sheet.light(bubble);
  }
}

function captionOf(actor: Actor, maxWidth: number, detail: LevelOfDetail, { cast }: LayoutContext): Piece {
  const name = maxWidth >= MIN_NAME_PX ? namePiece(actor, cast, maxWidth) : null;
  const role = actor.role && textPiece(shownText(actor.role, cast), { ink: name ? 'muted' : 'text' });
  const holds = (actor.holds ?? []).filter(({ sign }) => !detail.isCompact || !sign);
  const things = holds.map((thing) => thingPiece(thing, cast, detail.hasShortHolds));
  if (detail.isCompact) {
    const bare = holds.map(({ text = [], tone = 'text' as const }) => textPiece(shownText(text, cast), { ink: tone }));
    return row([[...bare, name, role].find((piece) => piece && piece.width <= maxWidth + GAP_PX)]);
  }
  return column([name, role, row(things).width <= maxWidth ? row(things) : column(things)]);
}

function drawBadge(sheet: Sheet, { holds = [] }: Actor, body: Box): void {
  const { sign, tone } = holds[0] ?? {};
  if (!sign) return;
  const badge = roundSign(
    sign,
    tone ? 'paper' : 'text',
    { fill: tone ?? 'paper', stroke: tone ? 'paper' : 'muted' },
    LINE_PX,
  );
  sheet.pieces.push(...badge.at({ x: body.right, y: body.bottom - LINE_PX / 3 }));
}

function placeActors(
  sheet: Sheet,
  { rows, hulls = [] }: StagePicture,
  detail: LevelOfDetail,
  context: LayoutContext,
): Placed[] {
  const { radius } = detail;
  const box =
    hulls.length > 0
      ? { ...sheet.box, left: sheet.box.left + HULL_MARGIN_PX, right: sheet.box.right - HULL_MARGIN_PX }
      : sheet.box;
  const middle = centreOf(box);
  const placedRows = rows.map((actors, rowIndex) => {
    const isLast = rowIndex === rows.length - 1;
    const hasQueueInRow = actors.length > 1 && actors.at(-1)?.queue !== undefined;
    const spacing = Math.min(MAX_SPACING_PX, widthOf(box) / actors.length);
    const besidePx = spacing / 2 - radius - 2 * GAP_PX;
    const isBeside = !isLast && actors.length <= 2 && (besidePx >= MIN_NAME_PX || detail.isCompact);
    const maxWidth = isBeside ? besidePx : spacing - GAP_PX - (hulls.length > 0 ? HULL_MARGIN_PX : 0);
    const captions = actors.map((actor) => captionOf(actor, maxWidth, detail, context));
    const crownPx = actors.some(({ leads }) => leads) ? 0.45 * radius : 0.2 * radius;
    // While a round runs, room for a name and a thing is kept, so that an actor stays in place when it gets something.
    const keptPx = context.isLive && isLast ? LINE_PX + (detail.isCompact ? 0 : THING_PX + 2) : 0;
    const captionPx = GAP_PX + Math.max(keptPx, ...captions.map(({ height }) => height));
    const lowest = box.bottom - captionPx - radius - (hulls.length > 0 ? THING_PX + HULL_MARGIN_PX : 0);
    const highest = box.top + radius + crownPx + (isBeside ? 0 : captionPx);
    const y = rows.length === 1 ? Math.min(lowest, middle.y) : isLast ? lowest : highest;
    return actors.map((actor, i): Placed => {
      const caption = captions[i]!;
      const marginPx = Math.max(radius, caption.width / 2) + GAP_PX;
      // A queue takes all the room between its row's ends.
      const atEnd = i === 0 ? box.left + marginPx : box.right - marginPx;
      const centre = { x: hasQueueInRow ? atEnd : middle.x + (i - (actors.length - 1) / 2) * spacing, y };
      const body = sheet.put(actorPiece(actor, context.cast, radius), centre);
      if (detail.isCompact) drawBadge(sheet, actor, body);
      const around = placesAround(body, caption, GAP_PX);
      const beside = placesAround(body, caption, 2 * GAP_PX)[centre.x < middle.x - 1 ? 'left' : 'right'];
      const above = { x: centre.x, y: around.above[0]!.y - crownPx };
      const captionBox = sheet.put(caption, ...(isLast ? [around.below[0]!] : isBeside ? beside : [above]));
      const queue = drawQueue(sheet, actor, body, hasQueueInRow ? CALLER_PX : 0, context.cast);
      return {
        actor,
        centre,
        body,
        bounds: boundsOf([body, captionBox]),
        door: hasQueueInRow ? (queue ?? body) : body,
      };
    });
  });
  const [upper, lower] = placedRows.map((actors) => actors[0]?.body);
  if (upper && lower && lower.top - upper.bottom < MIN_ROW_GAP_PX) sheet.clashCount += 1;
  return placedRows.flat();
}

/** A lane that is open to the left, and ends at the actor. */
function drawQueue(sheet: Sheet, { queue }: Actor, body: Box, keptFreePx: number, cast: Cast): Box | null {
  if (!queue) return null;
  const right = body.left - GAP_PX;
  const placePx = Math.min(MAX_QUEUE_PLACE_PX, (right - sheet.box.left - keptFreePx) / queue.room);
  const size = { width: placePx * queue.room, height: placePx + 12 };
  const centre = { x: right - size.width / 2, y: centreOf(body).y };
  const { left, top, bottom } = boxAround(centre, size);
  const waiting = queue.of.slice(0, queue.room).flatMap((id, i) => {
    const piece = id
      ? facePiece({ id }, cast, placePx / 2 - 1)
      : roundSign('letter', 'muted', { fill: 'paper', stroke: 'muted' }, placePx - 2);
    return piece.at({ x: right - (i + 0.5) * placePx, y: centre.y });
  });
  const lane = sheet.put(
    {
      ...size,
      at: () => [{ kind: 'path', d: `M${left} ${top}H${right}V${bottom}H${left}`, stroke: 'text' }, ...waiting],
    },
    centre,
  );
  if (queue.note) {
    const note = textPiece(shownText(queue.note, cast));
    const { above, below } = placesAround(lane, note, GAP_PX);
    sheet.put(note, ...above, ...below);
  }
  return lane;
}

function drawWall(sheet: Sheet, { wallBefore, hulls }: StagePicture, placed: readonly Placed[]): number | null {
  const index = placed.findIndex(({ actor }) => actor.id === wallBefore);
  const [before, after] = [placed[index - 1], placed[index]];
  if (!before || !after) return null;
  const x = (before.bounds.right + after.bounds.left) / 2;
  if (hulls && after.body.left - before.body.right < WALL_PX + HULL_MARGIN_PX) sheet.clashCount += 1;
  // Between long names, the wall ends above them.
  const hasRoom = after.bounds.left - before.bounds.right >= WALL_PX;
  const [from, to] = [
    { x, y: hulls && hasRoom ? sheet.box.top + LINE_PX : after.body.top - 10 },
    { x, y: hasRoom ? sheet.box.bottom : after.body.bottom },
  ];
  sheet.ground.push({ kind: 'wall', from, to });
  return x;
}

function drawHulls(sheet: Sheet, { hulls = [] }: StagePicture, placed: readonly Placed[], cast: Cast): void {
  const lowest = Math.max(...placed.map(({ bounds }) => bounds.bottom));
  const bottom = Math.min(sheet.box.bottom - THING_PX, lowest + HULL_MARGIN_PX);
  const drawn = hulls.flatMap(({ around, label, tone = 'muted' as const }, nth) => {
    const members = placed.filter(({ actor }) => around.includes(actor.id));
    if (members.length === 0) return [];
    // Two hulls differ in size, so that both outlines can be followed where they overlap.
    const box = { ...grown(boundsOf(members.map(({ bounds }) => bounds)), HULL_MARGIN_PX - 7 * nth), bottom };
    sheet.ground.push({ kind: 'box', box, radius: 18, fill: tone, opacity: 0.07, stroke: tone, strokeWidth: 3 });
    const text = textPiece(shownText(label, cast), { ink: 'paper' });
    return { box, tab: framed(text, { width: text.width + 12, height: THING_PX }, 6, { fill: tone }) };
  });
  if (drawn.length === 0) return;
  // Two labels stand at their hulls' outer ends, or side by side if the hulls are too narrow for that.
  const [all, tabs] = [boundsOf(drawn.map(({ box }) => box)), drawn.map(({ tab }) => tab)];
  const labels = row(tabs, Math.max(GAP_PX, widthOf(all) - row(tabs, 0).width));
  const xs = [centreOf(all).x, sheet.box.left + labels.width / 2, sheet.box.right - labels.width / 2];
  sheet.put(labels, ...xs.map((x) => ({ x, y: bottom + THING_PX / 2 })));
}

function routeOf(arrow: Arrow, all: readonly Arrow[], placed: readonly Placed[], wallX: number | null): Route | null {
  const [from, to] = [arrow.from, arrow.to].map((id) => placed.find(({ actor }) => actor.id === id));
  if (!from || !to) return null;
  const isInRow = from.centre.y === to.centre.y;
  const passesOthers = isInRow && Math.abs(placed.indexOf(from) - placed.indexOf(to)) > 1;
  const hasOpposite = all.some((other) => other.from === arrow.to && other.to === arrow.from);
  const isSteep = Math.abs(to.centre.y - from.centre.y) > Math.abs(to.centre.x - from.centre.x);
  const overOthers = Math.sign(to.centre.x - from.centre.x) * (0.8 * heightOf(from.body) + THING_PX / 2);
  const bend = passesOthers ? overOthers : hasOpposite ? (isSteep ? 70 : 36) : 0;
  const isClear = (point: Point, { centre, body, actor }: Placed) =>
    distance(point, centre) > (actor.sign ? 0.62 : 0.5) * widthOf(body) + 4;
  // A shallow arrow would cross the neighbours of its lower end, so it meets that one from above.
  const isShallow = !isInRow && Math.abs(to.centre.x - from.centre.x) > 1.4 * Math.abs(to.centre.y - from.centre.y);
  const endAt = ({ centre, body }: Placed, other: Placed) =>
    isShallow && centre.y > other.centre.y ? { x: centre.x, y: body.top - 2 } : centre;
  const track = trackBetween(endAt(from, to), endAt(to, from), bend).filter(
    (point) => isClear(point, from) && isClear(point, to) && (to.door === to.body || point.x < to.door.left),
  );
  const atWall = wallX !== null && isInRow ? track.findIndex(({ x }) => x > wallX !== from.centre.x > wallX) : -1;
  return { arrow, track, diesAt: atWall > 0 ? atWall : undefined };
}

/** A bubble is as wide as finds room. */
const BUBBLE_WIDTHS_PX = [300, 200, 140, 100];
const BUBBLE_GAP_PX = 24;

function drawThought(sheet: Sheet, { actor, body, centre }: Placed, { cast, isLive }: LayoutContext): Box | null {
  const { thinks } = actor;
  if (!thinks) return null;
  const options = BUBBLE_WIDTHS_PX.map((width) => {
    const piece = bubblePiece(thinks, cast, width);
    const { left, right, above } = placesAround(body, piece, BUBBLE_GAP_PX);
    return {
      piece,
      centres: centre.x <= centreOf(sheet.box).x ? [...left, ...right, ...above] : [...right, ...left, ...above],
    };
  });
  const fitting = options.find(({ piece, centres }) => sheet.freePlace(piece, centres));
  if (!fitting && isLive) return null;
  const { piece, centres } = fitting ?? options[0]!;
  const box = sheet.put(piece, ...centres);
  const nearest = {
    x: Math.min(box.right, Math.max(box.left, centre.x)),
    y: Math.min(box.bottom, Math.max(box.top, centre.y)),
  };
  const [length, radius] = [distance(centre, nearest), widthOf(body) / 2];
  for (const [share, size] of [
    [0.22, 7],
    [0.7, 11],
  ] as const) {
    const along = (radius + share * (length - radius)) / length;
    const at = { x: centre.x + along * (nearest.x - centre.x), y: centre.y + along * (nearest.y - centre.y) };
    sheet.pieces.push({
      kind: 'box',
      box: boxAround(at, { width: size, height: size }),
      radius: size,
      fill: 'paper',
      stroke: 'text',
    });
  }
  return box;
}

import type { Arrow, TimedArrow } from '#src/room/slides/slide.ts';
import { canSee, hasArrived } from '#src/room/slides/view.ts';
import { arrowPaths } from '../../marks/arrow.ts';
import { distance, type Point } from '../../marks/geometry.ts';
import { boxAround, type Piece, roundSign, signPiece, THING_PX, thingPiece } from './pieces.ts';
import type { LevelOfDetail, LayoutContext, Sheet } from './sheet.ts';

/** Draws messages, on a stage and in a time diagram alike. */

export interface Route {
  readonly arrow: Arrow & Pick<TimedArrow, 'weight' | 'number' | 'isSelected' | 'diamond'>;
  /** Points along its whole way. */
  readonly track: readonly Point[];
  /** The index of the point at which it dies, if it's lost. */
  readonly diesAt?: number | undefined;
}

const STEP_PX = 4;
const HEAD_PX = 18;
/** How far a message that hasn't arrived has got, and where a thing may lie on that way. */
const UNFINISHED_SHARE = 0.78;
const THING_SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

/** A parabola whose middle lies `bend` pixels to the left of the straight way. */
export function trackBetween(from: Point, to: Point, bend = 0): Point[] {
  const length = distance(from, to) || 1;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const count = Math.ceil((length + Math.abs(bend)) / STEP_PX);
  return Array.from({ length: count + 1 }, (_, i) => {
    const share = i / count;
    const offset = (4 * share * (1 - share) * bend) / length;
    return { x: from.x + share * dx + offset * dy, y: from.y + share * dy - offset * dx };
  });
}

export const pathThrough = (points: readonly Point[]): string =>
  points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x.toFixed(1)} ${y.toFixed(1)}`).join('');

export function drawArrows(
  sheet: Sheet,
  routes: readonly Route[],
  detail: LevelOfDetail,
  context: LayoutContext,
): void {
  const drawable = routes.filter(({ track }) => track.length * STEP_PX > 2 * HEAD_PX);
  if (!context.isLive) sheet.clashCount += routes.length - drawable.length;
  for (const { track } of drawable) sheet.tracks.push(track);
  const ways = drawable.map((route) => drawLine(sheet, route));
  const isRepeat = ({ arrow }: Route, i: number) =>
    drawable.slice(0, i).some((earlier) => areAlike(earlier.arrow, arrow));
  const mayGoWithout = (route: Route, i: number) =>
    !route.arrow.isSelected && (route.arrow.weight === 'faint' || isRepeat(route, i));
  const things = drawable.map((route, i) => ({ ...route, way: ways[i]!, isOptional: mayGoWithout(route, i) }));
  const rankOf = ({ arrow, isOptional }: (typeof things)[number]) => (arrow.isSelected ? 0 : isOptional ? 2 : 1);
  // Of the arrows of a broadcast, or of equal replies, only the first must have room to say what it carries.
  things.sort((a, b) => rankOf(a) - rankOf(b));
  const drawn = new Set<string>();
  for (const thing of things)
    if (thing.arrow.carries.text ?? thing.arrow.carries.sign ?? !context.isDense)
      if (drawThing(sheet, thing, detail, context)) drawn.add(JSON.stringify(thing.arrow.carries.text));
  // In a dense diagram, a label may have found no room on any of its arrows. It's then put beside one.
  for (const { arrow, way } of context.isDense ? things : []) {
    const label = JSON.stringify(arrow.carries.text);
    if (arrow.carries.text && !drawn.has(label) && drawBeside(sheet, thingPiece(arrow.carries, context.cast), way))
      drawn.add(label);
  }
  drawable.forEach((route, i) => drawChoice(sheet, route, ways[i]!));
}

/** Returns whether there was room. The piece may lie on other arrows. */
function drawBeside(sheet: Sheet, piece: Piece, way: readonly Point[]): boolean {
  const centres = THING_SHARES.flatMap((share) => {
    const { x, y } = way[Math.floor(share * way.length)]!;
    return [1, -1].map((side) => ({ x: x + (side * piece.width) / 2, y }));
  });
  if (!sheet.freePlace(piece, centres, sheet.tracks)) return false;
  sheet.pieces.push(...piece.at(sheet.reserve(piece, centres, sheet.tracks)));
  return true;
}

const DIAMOND_PX = 12;

/** A diamond lies near the arrow's start, clear of its thing and of the next lane. */
function drawChoice(sheet: Sheet, { arrow: { number, isSelected, diamond } }: Route, way: readonly Point[]): void {
  const d = pathThrough([way[0]!, way.at(-1)!]);
  if (isSelected) sheet.ground.push({ kind: 'path', d, stroke: 'light', strokeWidth: THING_PX + 8 });
  if (diamond) {
    const px = DIAMOND_PX;
    const { x, y } = way.find((point) => distance(point, way[0]!) >= 3 * px) ?? way.at(-1)!;
    const shape = `M${x} ${y - px}l${px} ${px}l${-px} ${px}l${-px} ${-px}z`;
    sheet.pieces.push({
      kind: 'path',
      d: shape,
      fill: diamond === 'filled' ? 'accent' : 'paper',
      stroke: 'accent',
      strokeWidth: 3,
    });
  }
  if (number !== undefined) sheet.pieces.push({ kind: 'target', d, number });
}

const areAlike = (one: Arrow, other: Arrow) =>
  (one.from === other.from || one.to === other.to) && JSON.stringify(one.carries) === JSON.stringify(other.carries);

/** Returns the part of the way on which its thing may lie. */
function drawLine(sheet: Sheet, { arrow, track, diesAt }: Route): readonly Point[] {
  const isFaint = arrow.weight === 'faint';
  const ink = arrow.carries.tone ?? (isFaint ? 'faint' : arrow.weight === 'bold' ? 'text' : 'muted');
  const endSign = endSignOf(arrow, isFaint ? 28 : 46);
  const lastIndex = hasArrived(arrow) ? track.length - 1 : Math.floor(UNFINISHED_SHARE * track.length);
  const travelled = track.slice(0, (arrow.fate === 'lost' ? (diesAt ?? lastIndex) : lastIndex) + 1);
  const shaft = travelled.slice(0, Math.max(1, travelled.length - Math.floor(HEAD_PX / STEP_PX)));
  const rest = track.slice(travelled.length);
  sheet.lines.push({ kind: 'path', d: pathThrough(shaft), stroke: ink, strokeWidth: isFaint ? 2.5 : 4 });
  if (rest.length > 0) sheet.lines.push({ kind: 'path', d: pathThrough(rest), stroke: 'faint', isDashed: true });
  if (endSign === null) {
    sheet.lines.push({ kind: 'path', d: arrowPaths(shaft.at(-1)!, travelled.at(-1)!, HEAD_PX).head, fill: ink });
    return shaft;
  }
  sheet.pieces.push(...endSign.at((arrow.fate === 'lost' ? travelled : shaft).at(-1)!));
  return arrow.fate === 'lost' ? shaft : shaft.slice(0, Math.max(1, shaft.length - 5));
}

function endSignOf({ fate }: Arrow, crossPx: number): Piece | null {
  if (fate === 'lost') return signPiece('no', 'bad', crossPx);
  return fate === 'refused' ? roundSign('refused', 'paper', { fill: 'text' }) : null;
}

/** Returns whether there was room. */
function drawThing(
  sheet: Sheet,
  { arrow, track, way, isOptional }: Route & { readonly way: readonly Point[]; readonly isOptional: boolean },
  detail: LevelOfDetail,
  context: LayoutContext,
): boolean {
  const { cast, seenBy, isLive, isDense } = context;
  const centres = THING_SHARES.map((share) => way[Math.floor(share * way.length)]!);
  const end = way.at(-1)!;
  /** A thing mustn't cover its arrow's head. */
  const placesFor = ({ width, height }: Piece) =>
    centres.filter(({ x, y }) => Math.abs(x - end.x) >= width / 2 || Math.abs(y - end.y) >= height / 2);
  const forms = (isLive || isOptional ? [detail.hasShortArrows, true] : [detail.hasShortArrows]).map((isShort) =>
    thingPiece(arrow.carries, cast, isShort),
  );
  // In a fan of arrows, a thing may have to cross the neighbouring lines. Its middle is still on its own.
  const crossings = isLive || isOptional ? [[track]] : [[track], sheet.tracks];
  const fitting = crossings
    .flatMap((crossed) => forms.map((form) => ({ form, crossed })))
    .find(({ form, crossed }) => sheet.freePlace(form, placesFor(form), crossed));
  if (!fitting && (isLive || isDense || isOptional)) return false;
  if (!fitting) sheet.clashCount += 1;
  const piece = fitting?.form ?? forms[0]!;
  const centre = sheet.reserve(piece, fitting ? placesFor(piece) : centres, fitting?.crossed);
  const from = { x: way[0]!.x - centre.x, y: way[0]!.y - centre.y };
  const key = JSON.stringify([arrow.from, arrow.to, arrow.carries]);
  // In a team's small picture, a moving thing would cover the faces.
  if (detail.isCompact) sheet.pieces.push(...piece.at(centre));
  else sheet.pieces.push({ kind: 'travelling', key, from, marks: piece.at(centre) });

  if (seenBy === undefined || !canSee(seenBy, arrow)) return true;
  const index = track.indexOf(centre);
  const nearPart = arrow.from === seenBy ? track.slice(0, index + 1) : track.slice(index);
  sheet.ground.push({ kind: 'path', d: pathThrough(nearPart), stroke: 'light', strokeWidth: THING_PX + 18 });
  sheet.light(boxAround(centre, piece));
  return true;
}

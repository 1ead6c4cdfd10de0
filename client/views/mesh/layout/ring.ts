import { type Box, centreOf, type Disc, heightOf, middleOf, type Point, widthOf } from './geometry.ts';

/** Where a node is drawn. Each group lies on an oval, so that no link passes under a node. */

export interface NodePlace extends Disc {
  /** Its side of the wall, or its team's tile. Null for a bridge, and if its name may go anywhere. */
  readonly area: Box | null;
  /** In a crowded group, names point outwards, like rays: this way, in radians clockwise from the right. */
  readonly ray: number | null;
  /** The distance to its neighbours. */
  readonly spacing: number;
  /** In a lecture, there may be no room for names. */
  readonly isNameless?: boolean;
}

export type Places = ReadonlyMap<string, NodePlace>;

export interface GroupArea {
  readonly members: readonly string[];
  readonly area: Box;
}

/** The largest disc is visible from the back row on a projector. The smallest can still show a node's state. */
const MAX_RADIUS = 24;
const MIN_RADIUS = 9;
const CENTRE_RADIUS = 30;
/** If neighbours are closer than this, their names overlap. */
const UPRIGHT_SPACING_PX = 66;
/** In an area narrower than this, upright names need `NARROW_SPACING_PX`, because there's no room beside the oval. */
const NARROW_PX = 720;
const NARROW_SPACING_PX = 80;
/** From a group's oval to the edge of its area: half a name, a crown above, a name and a line below. */
const MARGIN = { beside: 62, above: 42, below: 64 };
/** A name below its disc, and the space around it. */
const NAME_PX = 32;
/** From a disc to the lower edge of its name. */
const NAME_ENDS_PX = 25;
/** Names that point outwards need up to this much space around the oval. */
const RAY_PX = 120;
/** Names that the last row can read: the room for seven letters, and what keeps them apart on an oval or in rows. */
const LARGE_RAY_PX = { length: 100, spacing: 18, row: 24, minRadius: 50 };
/** In a crowded group, a disc's radius is this share of the distance to its neighbours. */
const CROWDED_RADIUS_SHARE = 0.34;
/** The largest radius of a disc, as a share of the spacing. With more, discs would cover each other. */
const MAX_RADIUS_SHARE = 0.42;
/** An oval flatter or taller than this no longer looks like a ring. */
const MAX_ASPECT_RATIO = 2;
/** A large class gets a flatter oval, because it needs the whole edge of the picture for its nodes. */
const MAX_CROWDED_ASPECT_RATIO = 4;
/** An oval is never squeezed below this diameter by its aspect ratio, so that two nodes fit side by side. */
const PAIR_PX = 130;
/** The least distance between nodes whose names point outwards: the height of such a name. */
const RAY_SPACING_PX = 10.5;
/** With more nodes, and in more groups, names that point outwards would reach into other groups. */
export const MAX_WITH_RAYS = { nodes: 24, groups: 4 };
/** A team's tile needs this height for two rows of discs with their names. */
const MIN_TEAM_HEIGHT_PX = 170;
/** A team in two columns: the room for a name on each side, for the discs between them, and for one row. */
const COLUMNS_PX = { name: 72, shortestName: 50, between: 30, row: 14, around: 18 };

/**
 * `wall` is the space to keep from a wall between the groups. Nodes in `previous` move as little as possible; the
 * others are new. If `isProjected`, large names matter more than a large oval.
 */
export function placeGroups(
  groups: readonly GroupArea[],
  wall = 0,
  previous: ReadonlyMap<string, Point> = new Map(),
  isProjected = true,
): Places {
  const areManyGroups =
    groups.length > MAX_WITH_RAYS.groups && sum(groups.map(({ members }) => members.length)) > MAX_WITH_RAYS.nodes;
  const ringsWithNames = groups.map(
    ({ members: { length }, area }) =>
      ringIn(area, length, wall, areManyGroups, isProjected) ?? columnsIn(area, length, wall),
  );
  const haveRoomForNames = !ringsWithNames.includes(null);
  const rings = groups.map(({ members, area }, i) => ({
    members,
    area,
    ...(haveRoomForNames ? ringsWithNames[i]! : ringWithoutNames(area, members.length, wall)),
  }));
  const nearest = Math.min(...rings.map(({ spacing }) => spacing));
  const minRadius = Math.min(MIN_RADIUS, nearest * (areManyGroups ? CROWDED_RADIUS_SHARE : MAX_RADIUS_SHARE));
  const radius = Math.max(minRadius, Math.min(MAX_RADIUS, ...rings.map((ring) => ring.radius)));
  return new Map(
    rings.flatMap(({ members, area, ring, names, spacing }) => {
      const isSideways = names === 'sideways';
      const common = { radius, area: wall > 0 || isSideways ? area : null, spacing, isNameless: !haveRoomForNames };
      const points = isSideways ? inColumns(ring, members) : around(ring, members, previous);
      return points.map(([id, point]): [string, NodePlace] => [
        id,
        { ...point, ...common, ray: rayOf(point, ring, names) },
      ]);
    }),
  );
}

function rayOf({ x, y }: Point, ring: Oval, names: Ring['names']): number | null {
  if (names === 'sideways') return x < ring.x ? Math.PI : 0;
  // At a right angle to the oval: names that all pointed away from its centre would meet.
  return names === 'rays' ? Math.atan2((y - ring.y) / ring.ry ** 2, (x - ring.x) / ring.rx ** 2) : null;
}

/** Places one node in the middle, and the others on an oval around it. */
export function placeAround(centreId: string, ids: readonly string[], box: Box): Places {
  const others = ids.filter((id) => id !== centreId);
  const around = others.length > 1 ? others : ids;
  // Names are above or below their discs, so both need the same space.
  const ring = { ...box, top: box.top + MARGIN.below - MARGIN.above };
  const places = placeGroups([{ members: around, area: ring }], 0, new Map(), false);
  if (around === ids) return places;
  return new Map([
    ...places,
    [centreId, { ...centreOf(box), radius: CENTRE_RADIUS, area: null, ray: null, spacing: 130 }],
  ]);
}

interface Oval extends Point {
  readonly rx: number;
  readonly ry: number;
}

interface Ring {
  readonly ring: Oval;
  readonly names: 'upright' | 'rays' | 'sideways' | null;
  readonly spacing: number;
  /** The largest radius of a disc at which all discs and names fit. */
  readonly radius: number;
}

/** A group's oval. Null if there's no room for names. */
function ringIn(area: Box, count: number, wall: number, isOneOfMany: boolean, isProjected: boolean): Ring | null {
  const beside = Math.min(MARGIN.beside, widthOf(area) * 0.22) + wall;
  const upright = ovalIn(
    area,
    beside,
    MARGIN.above + wall / 2,
    MARGIN.below,
    isOneOfMany ? MAX_CROWDED_ASPECT_RATIO : MAX_ASPECT_RATIO,
  );
  const spacing = spacingOf(upright, count);
  const isRoomy = !isOneOfMany || heightOf(area) >= (count > 2 ? MIN_TEAM_HEIGHT_PX : MIN_TEAM_HEIGHT_PX / 2);
  const aboveName = area.bottom - upright.y - upright.ry - NAME_ENDS_PX;
  const radius = Math.min((spacing - NAME_PX) / 2, aboveName);
  if (isRoomy && spacing >= (widthOf(area) < NARROW_PX ? NARROW_SPACING_PX : UPRIGHT_SPACING_PX))
    return { ring: upright, names: 'upright', spacing, radius };
  const room = (side: number): number => Math.min(RAY_PX, 36 + side * 0.15) + wall / 2;
  const ovalWith = (minRoomPx: number): Oval => {
    const [aside, above] = [widthOf(area), heightOf(area)].map((side) => Math.max(minRoomPx, room(side)));
    return ovalIn(area, aside!, above!, above!, MAX_CROWDED_ASPECT_RATIO);
  };
  const forLargeNames = ovalWith(LARGE_RAY_PX.length);
  const hasRoom = isProjected && Math.min(forLargeNames.rx, forLargeNames.ry) >= LARGE_RAY_PX.minRadius;
  const areLarge = hasRoom && spacingOf(forLargeNames, count) >= LARGE_RAY_PX.spacing;
  // In a low area, names that point upwards would be cut, but two columns may still hold large ones.
  const columns = isProjected && !areLarge && !isOneOfMany ? columnsIn(area, count, wall, LARGE_RAY_PX.length) : null;
  if (columns !== null && columns.spacing >= LARGE_RAY_PX.row && columns.ring.rx >= COLUMNS_PX.between) return columns;
  const ring = areLarge ? forLargeNames : ovalWith(0);
  const crowded = spacingOf(ring, count);
  if (isOneOfMany || crowded < RAY_SPACING_PX) return null;
  return { ring, names: 'rays', spacing: crowded, radius: crowded * CROWDED_RADIUS_SHARE };
}

/** An oval whose nodes are in two columns, with their names to the left and right. Null if there's no room for that. */
function columnsIn(area: Box, count: number, wall: number, namePx = COLUMNS_PX.name): Ring | null {
  const { shortestName, between, row, around } = COLUMNS_PX;
  const rows = Math.ceil(count / 2);
  const [width, height] = [widthOf(area) - wall, heightOf(area) - wall];
  const spacing = Math.min((height - around) / rows, UPRIGHT_SPACING_PX);
  if (spacing < row || width < 2 * shortestName + between) return null;
  const ry = (rows * spacing) / 2;
  const rx = Math.max(between / 2, Math.min(width / 2 - namePx - spacing / 4, MAX_ASPECT_RATIO * ry));
  return { ring: { ...centreOf(area), rx, ry }, names: 'sideways', spacing, radius: Math.min(spacing, rx) / 4 };
}

function ringWithoutNames(area: Box, count: number, wall: number): Ring {
  const margin = Math.min(MAX_RADIUS + MIN_RADIUS, Math.min(widthOf(area), heightOf(area)) / 4) + wall / 2;
  const ring = ovalIn(area, 1.5 * margin, margin, margin);
  const spacing = spacingOf(ring, count);
  return { ring, names: null, spacing, radius: Math.min(spacing * CROWDED_RADIUS_SHARE, margin / 3) };
}

function ovalIn(
  { left, top, right, bottom }: Box,
  beside: number,
  above: number,
  below: number,
  flattest = MAX_ASPECT_RATIO,
): Oval {
  const rx = Math.max(1, (right - left) / 2 - beside);
  const ry = Math.max(1, (bottom - top - above - below) / 2);
  // In a low area, the margins shrink.
  const share = Math.min(1, (bottom - top) / (above + below));
  return {
    ...centreOf({ left, top: top + above * share, right, bottom: bottom - below * share }),
    rx: Math.min(rx, Math.max(ry * flattest, PAIR_PX / 2)),
    ry: Math.min(ry, Math.max(rx * flattest, PAIR_PX / 2)),
  };
}

/** The distance between neighbours on the oval. If there are only two nodes, they're at its ends. */
function spacingOf({ rx, ry }: Oval, count: number): number {
  if (count === 1) return Infinity;
  return count === 2 ? 2 * Math.max(rx, ry) : (Math.PI * (rx + ry)) / count;
}

const WHOLE_TURN = 2 * Math.PI;

const EDGE_POINTS = 256;

/** Equal angles would crowd the ends of a long oval, so this converts between angles and equal steps along its edge. */
function edgeOf({ rx, ry }: Oval) {
  const angles = Array.from({ length: EDGE_POINTS + 1 }, (_, i) => (WHOLE_TURN * i) / EDGE_POINTS);
  const lengths = [0];
  for (const [i, angle] of angles.slice(1).entries()) {
    const [dx, dy] = [Math.sin(angle) - Math.sin(angles[i]!), Math.cos(angle) - Math.cos(angles[i]!)];
    lengths.push(lengths[i]! + Math.hypot(rx * dx, ry * dy));
  }
  const turns = lengths.map((length) => (WHOLE_TURN * length) / lengths.at(-1)!);
  const convert = (value: number, from: readonly number[], to: readonly number[]) => {
    const within = ((value % WHOLE_TURN) + WHOLE_TURN) % WHOLE_TURN;
    const next = Math.max(
      1,
      from.findIndex((each) => each >= within),
    );
    const share = (within - from[next - 1]!) / (from[next]! - from[next - 1]!);
    return to[next - 1]! + share * (to[next]! - to[next - 1]!);
  };
  return {
    turnOf: (angle: number) => convert(angle, angles, turns),
    angleOf: (turn: number) => convert(turn, turns, angles),
  };
}

/** Places nodes clockwise on the oval. They keep their order, and newcomers enter at the top. */
function around(ring: Oval, ids: readonly string[], previous: ReadonlyMap<string, Point>): [string, Point][] {
  const { x, y, rx, ry } = ring;
  if (ids.length === 1) return [[ids[0]!, { x, y }]];
  const middle = middleOf(ids.flatMap((id) => previous.get(id) ?? []));
  const edge = edgeOf(ring);
  const turnOf = (point: Point): number =>
    edge.turnOf(Math.atan2((point.x - middle.x) / rx, (middle.y - point.y) / ry));
  const turns = new Map(ids.map((id) => [id, previous.has(id) ? turnOf(previous.get(id)!) : WHOLE_TURN]));
  const order = ids.toSorted((a, b) => turns.get(a)! - turns.get(b)! || (a < b ? -1 : 1));
  const step = WHOLE_TURN / ids.length;
  const turned = order.flatMap((id, i) => (previous.has(id) ? turns.get(id)! - i * step : []));
  let start = Math.atan2(sum(turned.map(Math.sin)), sum(turned.map(Math.cos)));
  // Two nodes are side by side, or one above the other.
  const level = rx >= ry ? -Math.PI / 2 : 0;
  if (ids.length === 2) start = level - Math.PI * Math.round((level - start) / Math.PI);
  return order.map((id, i) => {
    const angle = edge.angleOf(start + i * step);
    return [id, { x: x + rx * Math.sin(angle), y: y - ry * Math.cos(angle) }];
  });
}

/** Places nodes in two columns, row by row. If their number is odd, the last row has a gap. */
function inColumns({ x, y, rx, ry }: Oval, ids: readonly string[]): [string, Point][] {
  const rows = Math.ceil(ids.length / 2);
  return ids.toSorted().map((id, i) => {
    const down = (2 * Math.floor(i / 2) + 1) / rows - 1;
    const across = Math.sqrt(1 - down ** 2) * (i % 2 === 0 ? -1 : 1);
    return [id, { x: x + rx * across, y: y + ry * down }];
  });
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

import { type DrawnMesh, groupsByNode } from '../drawn-mesh.ts';
import { type Box, centreOf, distance, heightOf, middleOf, type Point, widthOf } from './geometry.ts';
import { MAX_WITH_RAYS, type GroupArea, placeGroups, type Places } from './ring.ts';

/** The margin between a group and the wall, and the extra margin if there are bridge nodes on the wall. */
const WALL_PX = 14;
const BRIDGE_PX = 40;
/** The distance between two bridges, and their offset from the middle of a border, where other nodes' links run. */
const BRIDGE_SPACING_PX = 108;
const ASIDE_PX = 46;

/**
 * Places all nodes, with bridges on the borders between groups. Nodes in `previous` move as little as possible; the
 * others are new.
 */
export function placeNodes(
  { groups, isPartitioned }: Pick<DrawnMesh, 'groups' | 'isPartitioned'>,
  box: Box,
  previous: ReadonlyMap<string, Point> = new Map(),
): Places {
  const sides = groupsByNode(groups);
  const bridges = [...sides.keys()].filter((id) => sides.get(id)!.length > 1).sort();
  const withoutBridges = groups
    .map((group) => group.filter((id) => !bridges.includes(id)))
    .filter(({ length }) => length > 0);
  const wall = isPartitioned ? WALL_PX + (bridges.length > 0 ? BRIDGE_PX : 0) : 0;
  const parts = isPartitioned ? divide(withoutBridges, box, previous) : tile(withoutBridges, box, MIN_TILE_WIDTH_PX);
  const places = new Map(placeGroups(parts, wall, previous));
  // Without names, tiles may be as narrow as they like.
  if (!isPartitioned && [...places.values()][0]?.isNameless)
    return placeGroups(tile(withoutBridges, box, 1), wall, previous);
  const radius = [...places.values()][0]?.radius ?? 0;
  for (const [i, id] of bridges.entries()) {
    const [a = box, b = box] = sides
      .get(id)!
      .flatMap((side) => parts.find(({ members }) => groups[side]!.includes(members[0]!))?.area ?? []);
    const aside = (i - (bridges.length - 1) / 2) * BRIDGE_SPACING_PX - ASIDE_PX;
    places.set(id, {
      ...nearestIn(box, onBorder(a, b, aside), radius),
      radius,
      area: null,
      ray: null,
      spacing: BRIDGE_SPACING_PX,
    });
  }
  return places;
}

/** Dragged nodes push others aside. `dragged` has shares of the picture, from 0 to 1. */
export function withDragged(places: Places, dragged: ReadonlyMap<string, Point>, box: Box): Places {
  const draggedPoints = new Map(
    [...dragged].map(([id, { x, y }]) => [id, { x: box.left + x * widthOf(box), y: box.top + y * heightOf(box) }]),
  );
  return new Map(
    [...places].map(([id, place]) => {
      let point = draggedPoints.get(id) ?? place;
      if (!draggedPoints.has(id))
        for (const other of draggedPoints.values()) {
          const push = (place.radius * 2.5) / (distance(point, other) || 1);
          if (push > 1) point = { x: other.x + (point.x - other.x) * push, y: other.y + (point.y - other.y) * push };
        }
      return [id, { ...place, ...nearestIn(box, point, place.radius + 3) }];
    }),
  );
}

/** Each group counts as this many more nodes, so that a lone node's side of the wall isn't a slit. */
const SPARE_NODES = 2;
/** The smallest aspect ratio of a side of the wall, in either orientation. */
const MIN_SIDE_ASPECT_RATIO = 0.7;

/**
 * Divides the box among the groups, by their size. Groups stay on the side where their nodes already are, so a wall
 * stays where somebody drew it.
 */
function divide(groups: readonly (readonly string[])[], box: Box, previous: ReadonlyMap<string, Point>): GroupArea[] {
  if (groups.length < 2) return groups.map((members) => ({ members, area: box }));
  const middles = new Map(
    groups.map((members) => {
      const known = members.flatMap((id) => previous.get(id) ?? []);
      return [members, known.length > 0 ? middleOf(known) : centreOf(box)];
    }),
  );
  const spread = (axis: 'x' | 'y'): number => {
    const all = [...middles.values()].map((middle) => middle[axis]);
    return Math.max(...all) - Math.min(...all);
  };
  const [width, height] = [widthOf(box), heightOf(box)];
  const lean = (spread('x') * height + 1) / (spread('y') * width + 1);
  const isSideways = width * Math.max(MIN_SIDE_ASPECT_RATIO, Math.min(1 / MIN_SIDE_ASPECT_RATIO, lean)) >= height;
  const axis = isSideways ? 'x' : 'y';
  const order = groups.toSorted((a, b) => middles.get(a)![axis] - middles.get(b)![axis]);
  const [firsts, others] = [order.slice(0, order.length / 2), order.slice(order.length / 2)];
  const weight = (subset: typeof order): number => subset.flat().length + subset.length * SPARE_NODES;
  const share = weight(firsts) / weight(order);
  const [x, y] = [box.left + width * share, box.top + height * share];
  return [
    ...divide(firsts, isSideways ? { ...box, right: x } : { ...box, bottom: y }, previous),
    ...divide(others, isSideways ? { ...box, left: x } : { ...box, top: y }, previous),
  ];
}

/** A tile's width divided by its height. Tiles are wide, because the names below the discs take up width. */
const TILE_ASPECT_RATIO = 1.5;
/** Enough for two discs with their names. */
const MIN_TILE_WIDTH_PX = 180;

/** Lays out groups without a wall between them in a grid. */
function tile(groups: readonly (readonly string[])[], box: Box, narrowest: number): GroupArea[] {
  const shape = widthOf(box) / heightOf(box) / TILE_ASPECT_RATIO;
  const maxColumns = Math.min(groups.length, Math.floor(widthOf(box) / narrowest));
  const fitting = Math.max(1, Math.min(maxColumns, Math.round(Math.sqrt(groups.length * shape))));
  const rows = Math.ceil(groups.length / fitting);
  // In a large class, the tiles are spread evenly over the rows, because a nearly empty last row would waste space.
  const columns = groups.flat().length > MAX_WITH_RAYS.nodes ? Math.ceil(groups.length / rows) : fitting;
  const [width, height] = [widthOf(box) / columns, heightOf(box) / rows];
  return groups.map((members, i) => {
    const left = box.left + (i % columns) * width;
    const top = box.top + Math.floor(i / columns) * height;
    return { members, area: { left, top, right: left + width, bottom: top + height } };
  });
}

/** The nearest point in the box that is at least `margin` away from its edges. */
export function nearestIn({ left, top, right, bottom }: Box, { x, y }: Point, margin = 0): Point {
  return {
    x: Math.max(left + margin, Math.min(right - margin, x)),
    y: Math.max(top + margin, Math.min(bottom - margin, y)),
  };
}

function onBorder(a: Box, b: Box, aside: number): Point {
  const { x, y } = nearestIn(a, centreOf(b));
  return x === a.left || x === a.right ? { x, y: y + aside } : { x: x + aside, y };
}

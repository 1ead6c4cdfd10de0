import { type DrawnMesh, groupIndicesByNode } from '../drawn-mesh.ts';
import { placeCrowds } from './crowd.ts';
import { type Box, centreOf, distance, heightOf, centroidOf, type Point, widthOf } from './geometry.ts';
import type { GroupArea, NodePlaces } from './places.ts';
import { MAX_WITH_RAYS, placeGroups } from './ring.ts';

/**
 * Gives each group of nodes its area in the picture of the class, and places the nodes. Groups are either the sides of
 * a network partition, with a wall drawn between them, or a lab's teams. A bridge is a node that can reach two sides,
 * and it's drawn on the wall.
 */

/** The margin between a group and the wall, and the extra margin if there are bridge nodes on the wall. */
const WALL_MARGIN_PX = 14;
const BRIDGE_MARGIN_PX = 40;
/** The distance between two bridges on a wall. */
const BRIDGE_SPACING_PX = 108;
/** Bridges are shifted from the middle of the wall by this much, because other nodes' links run there. */
const BRIDGE_OFFSET_PX = 46;

/** Places all nodes, with bridges on the groups' borders. Nodes in `previousPoints` move as little as possible. */
export function placeNodes(
  { groups, isPartitioned, isCrowd }: Pick<DrawnMesh, 'groups' | 'isPartitioned' | 'isCrowd'>,
  box: Box,
  previousPoints: ReadonlyMap<string, Point> = new Map(),
): NodePlaces {
  const groupIndices = groupIndicesByNode(groups);
  const bridges = [...groupIndices.keys()].filter((id) => groupIndices.get(id)!.length > 1).sort();
  const withoutBridges = groups
    .map((group) => group.filter((id) => !bridges.includes(id)))
    .filter(({ length }) => length > 0);
  const wallMarginPx = isPartitioned ? WALL_MARGIN_PX + (bridges.length > 0 ? BRIDGE_MARGIN_PX : 0) : 0;
  const groupAreas = isPartitioned
    ? divide(withoutBridges, box, previousPoints)
    : tile(withoutBridges, box, MIN_TILE_WIDTH_PX);
  const places = new Map((isCrowd ? placeCrowds : placeGroups)(groupAreas, wallMarginPx, previousPoints));
  // If there's no room for names anyway, tiles need no minimum width.
  if (!isCrowd && !isPartitioned && [...places.values()][0]?.isNameless)
    return placeGroups(tile(withoutBridges, box, MIN_NAMELESS_TILE_WIDTH_PX), wallMarginPx, previousPoints);
  const { radius = 0, cell } = [...places.values()][0] ?? {};
  for (const [i, id] of bridges.entries()) {
    // The areas of the two groups that this bridge connects.
    const [a = box, b = box] = groupIndices
      .get(id)!
      .flatMap((groupIndex) => groupAreas.find(({ members }) => groups[groupIndex]!.includes(members[0]!))?.area ?? []);
    const offsetPx = (i - (bridges.length - 1) / 2) * Math.max(BRIDGE_SPACING_PX, cell?.height ?? 0) - BRIDGE_OFFSET_PX;
    places.set(id, {
      ...nearestIn(box, onBorder(a, b, offsetPx), radius),
      radius,
      ...(cell?.fontPx && { cell }),
      area: null,
      // A bridge's name is upright, and doesn't point outwards as on a crowded ring.
      rayAngle: null,
      spacing: BRIDGE_SPACING_PX,
    });
  }
  return places;
}

/**
 * Moves dragged nodes to their points, which are given as shares of the box's width and height. Other nodes are pushed
 * away until they are 2.5 radii from each dragged one.
 */
export function withDragged(places: NodePlaces, draggedShares: ReadonlyMap<string, Point>, box: Box): NodePlaces {
  const draggedPoints = new Map(
    [...draggedShares].map(([id, { x, y }]) => [
      id,
      { x: box.left + x * widthOf(box), y: box.top + y * heightOf(box) },
    ]),
  );
  return new Map(
    [...places].map(([id, place]) => {
      let point = draggedPoints.get(id) ?? place;
      if (!draggedPoints.has(id))
        for (const other of draggedPoints.values()) {
          const pushFactor = (place.radius * 2.5) / (distance(point, other) || 1);
          if (pushFactor > 1)
            point = { x: other.x + (point.x - other.x) * pushFactor, y: other.y + (point.y - other.y) * pushFactor };
        }
      return [id, { ...place, ...nearestIn(box, point, place.radius + 3) }];
    }),
  );
}

/** Each group counts as this many more nodes, so that a side with one node doesn't get too narrow an area. */
const EXTRA_GROUP_WEIGHT = 2;
/** The smallest aspect ratio of a side of the wall, in either orientation. */
const MIN_SIDE_ASPECT_RATIO = 0.7;

/**
 * Divides the box among the groups, by their size. Groups stay on the side where their nodes already are, so a wall
 * stays roughly where the teacher drew it with the pointer.
 */
function divide(
  groups: readonly (readonly string[])[],
  box: Box,
  previousPoints: ReadonlyMap<string, Point>,
): GroupArea[] {
  if (groups.length < 2) return groups.map((members) => ({ members, area: box }));
  const centroids = new Map(
    groups.map((members) => {
      const previousPositions = members.flatMap((id) => previousPoints.get(id) ?? []);
      return [members, previousPositions.length > 0 ? centroidOf(previousPositions) : centreOf(box)];
    }),
  );
  const spread = (axis: 'x' | 'y'): number => {
    const coordinates = [...centroids.values()].map((middle) => middle[axis]);
    return Math.max(...coordinates) - Math.min(...coordinates);
  };
  const [width, height] = [widthOf(box), heightOf(box)];
  // Above 1 if the groups were further apart from left to right than from top to bottom, relative to the box.
  const horizontalBias = (spread('x') * height + 1) / (spread('y') * width + 1);
  const isSideBySide =
    width * Math.max(MIN_SIDE_ASPECT_RATIO, Math.min(1 / MIN_SIDE_ASPECT_RATIO, horizontalBias)) >= height;
  const axis = isSideBySide ? 'x' : 'y';
  const sortedGroups = groups.toSorted((a, b) => centroids.get(a)![axis] - centroids.get(b)![axis]);
  const [firstHalf, secondHalf] = [
    sortedGroups.slice(0, sortedGroups.length / 2),
    sortedGroups.slice(sortedGroups.length / 2),
  ];
  const weight = (subset: typeof sortedGroups): number => subset.flat().length + subset.length * EXTRA_GROUP_WEIGHT;
  const firstShare = weight(firstHalf) / weight(sortedGroups);
  const [x, y] = [box.left + width * firstShare, box.top + height * firstShare];
  return [
    ...divide(firstHalf, isSideBySide ? { ...box, right: x } : { ...box, bottom: y }, previousPoints),
    ...divide(secondHalf, isSideBySide ? { ...box, left: x } : { ...box, top: y }, previousPoints),
  ];
}

/** A tile's width divided by its height. Tiles are wide, because the names below the discs take up width. */
const TILE_ASPECT_RATIO = 1.5;
/** Enough for two discs with their names. */
const MIN_TILE_WIDTH_PX = 180;
const MIN_NAMELESS_TILE_WIDTH_PX = 1;

/** Lays out groups without a wall between them in a grid. */
function tile(groups: readonly (readonly string[])[], box: Box, minWidthPx: number): GroupArea[] {
  const columnToRowRatio = widthOf(box) / heightOf(box) / TILE_ASPECT_RATIO;
  const maxColumns = Math.min(groups.length, Math.floor(widthOf(box) / minWidthPx));
  const idealColumns = Math.max(1, Math.min(maxColumns, Math.round(Math.sqrt(groups.length * columnToRowRatio))));
  const rows = Math.ceil(groups.length / idealColumns);
  // In a large class, the tiles are spread evenly over the rows, because a nearly empty last row would waste space.
  const columns = groups.flat().length > MAX_WITH_RAYS.nodes ? Math.ceil(groups.length / rows) : idealColumns;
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

/** A point on the border of two adjacent areas, `offsetPx` along it from the point nearest to the centre of `b`. */
function onBorder(a: Box, b: Box, offsetPx: number): Point {
  const { x, y } = nearestIn(a, centreOf(b));
  return x === a.left || x === a.right ? { x, y: y + offsetPx } : { x: x + offsetPx, y };
}

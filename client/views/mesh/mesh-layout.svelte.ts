// Keeps track of where each node is in the picture of the class. It lays the nodes out, animates their moves, and finds
// what is under the pointer.

import { cubicOut } from 'svelte/easing';
import { prefersReducedMotion, Tween } from 'svelte/motion';
import type { DrawnMesh } from './drawn-mesh.ts';
import { type Box, distance, heightOf, type Point, widthOf } from './layout/geometry.ts';
import { placeNames } from './layout/name-layout.ts';
import { placeNodes, withDragged } from './layout/placement.ts';
import type { NodePlaces } from './layout/places.ts';
import { endsOfLink } from './layout/route.ts';

const MOVE_MS = 500;
/** How close to a link the pointer must be. */
const LINK_REACH_PX = 9;

export class MeshLayout {
  box = $state.raw<Box>({ left: 0, top: 0, right: 0, bottom: 0 });
  #mesh = $state.raw<DrawnMesh>({ nodes: [], links: [], groups: [], isPartitioned: false });
  readonly #tween = new Tween<NodePlaces>(new Map(), { easing: cubicOut, interpolate: interpolatePlaces });
  /** Where each node's name is drawn. */
  readonly names = $derived(placeNames(this.#mesh.nodes, this.targetPlaces, this.box));
  /** The inputs of the last layout, as JSON. The nodes are only laid out again if they change. */
  #layoutKey = '';
  /** Where the layout puts each node, before any dragging. */
  #layoutPlaces: NodePlaces = new Map();
  /** Where the nodes last stood in a crowd. They go back there after a look at the links, or a lab. */
  #crowdPlaces: NodePlaces = new Map();
  /** Where nodes were dragged to, as shares of the box's width and height, so that they follow a resize. */
  #draggedShares = new Map<string, Point>();

  /** Where the nodes are in this animation frame. */
  get places(): NodePlaces {
    return this.#tween.current;
  }

  /** Where the nodes will be once they've stopped moving. */
  get targetPlaces(): NodePlaces {
    return this.#tween.target;
  }

  /** Lays the nodes out in `box`, and moves them there. After a resize they jump, unless they're already moving. */
  arrange(mesh: DrawnMesh, box: Box): void {
    const wasCrowd = this.#mesh.isCrowd;
    this.#mesh = mesh;
    const layoutKey = JSON.stringify([mesh.groups, mesh.isPartitioned, mesh.isCrowd, box]);
    if (layoutKey === this.#layoutKey) return;
    this.#layoutKey = layoutKey;
    const isResized = widthOf(box) !== widthOf(this.box) || heightOf(box) !== heightOf(this.box);
    const isAtRest = this.places === this.targetPlaces;
    this.box = box;
    if (wasCrowd) this.#crowdPlaces = this.targetPlaces;
    this.#layoutPlaces = placeNodes(mesh, box, mesh.isCrowd ? this.#crowdPlaces : this.targetPlaces);
    for (const id of this.#draggedShares.keys()) if (!this.#layoutPlaces.has(id)) this.#draggedShares.delete(id);
    this.#move(isResized && isAtRest ? 0 : MOVE_MS);
  }

  /** Pins a node at this point, until `release`. */
  drag(id: string, to: Point): void {
    const { left, top } = this.box;
    this.#draggedShares.set(id, { x: (to.x - left) / widthOf(this.box), y: (to.y - top) / heightOf(this.box) });
    this.#move(0);
  }

  release(id: string): void {
    if (this.#draggedShares.delete(id)) this.#move(MOVE_MS);
  }

  /** The id of the node at this point, or null. Each disc gets a margin, so that a small one is still easy to hit. */
  nodeAt(point: Point): string | null {
    return nearest(
      [...this.places].map(([id, place]) => [id, distance(point, place) - Math.max(place.radius + 4, 15)]),
      0,
    );
  }

  /** The key of the link at this point, or null. Links across a partition can't be selected. */
  linkAt(point: Point): string | null {
    const links = this.#mesh.links.flatMap(({ key, a, b, isAcrossWall }): [string, number][] => {
      const [from, to] = [this.places.get(a), this.places.get(b)];
      if (isAcrossWall || from === undefined || to === undefined) return [];
      return [[key, distanceToSegment(point, ...endsOfLink(from, to, this.places))]];
    });
    return nearest(links, LINK_REACH_PX);
  }

  /** The nearest node within 45° of `direction`, for the arrow keys. */
  neighbour(id: string, direction: Point): string | null {
    const from = this.places.get(id);
    if (from === undefined) return null;
    const others = [...this.places].flatMap(([other, { x, y }]): [string, number][] => {
      const along = (x - from.x) * direction.x + (y - from.y) * direction.y;
      const sideways = Math.abs((x - from.x) * direction.y - (y - from.y) * direction.x);
      return along <= 0 || sideways > along ? [] : [[other, along + 2 * sideways]];
    });
    return nearest(others, Infinity);
  }

  #move(durationMs: number): void {
    const places = withDragged(this.#layoutPlaces, this.#draggedShares, this.box);
    void this.#tween.set(places, { duration: prefersReducedMotion.current ? 0 : durationMs });
  }
}

function nearest(candidates: readonly (readonly [id: string, distancePx: number])[], maxPx: number): string | null {
  const [best] = candidates.filter(([, distancePx]) => distancePx < maxPx).sort(([, a], [, b]) => a - b);
  return best?.[0] ?? null;
}

/** Moves nodes from their old places to their new ones. Newcomers appear at theirs at once. */
function interpolatePlaces(before: NodePlaces, after: NodePlaces): (share: number) => NodePlaces {
  return (share) =>
    new Map(
      [...after].map(([id, place]) => {
        const { x, y } = before.get(id) ?? place;
        return [id, { ...place, x: x + (place.x - x) * share, y: y + (place.y - y) * share }];
      }),
    );
}

function distanceToSegment(point: Point, a: Point, b: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const along = ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1);
  const share = Math.max(0, Math.min(1, along));
  return distance(point, { x: a.x + share * dx, y: a.y + share * dy });
}

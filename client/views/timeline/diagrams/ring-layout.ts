import type { RingDiagram } from '#src/room/activity/diagram.ts';

/** In the units of the picture, whose centre is 0, 0. */
export const RADIUS = 92;
const KEY_RADIUS = RADIUS - 15;
const NAME_RADIUS = RADIUS + 13;
const LINE_HEIGHT = 15;

/** With more places than this, only the leaving node and its successors get a label. With virtual nodes, none does. */
const MAX_LABELLED_PLACES = 14;

const pointAt = (position: number, radius: number) => ({
  x: radius * Math.sin(2 * Math.PI * position),
  y: -radius * Math.cos(2 * Math.PI * position),
});

/**
 * Lays out a consistent-hashing ring, before or after one node has left. A place is a pair of a position on the ring,
 * from 0 to 1, and the index of the node that owns it. `nodePositions` lists them clockwise. With virtual nodes, there
 * are more places than nodes. A key belongs to the next place clockwise.
 */
export function ringLayoutOf({ nodeNames, leaverIndex, nodePositions, keyPositions }: RingDiagram, hasLeft: boolean) {
  const ownerOf = (keyPosition: number, places: typeof nodePositions) =>
    (places.find(([position]) => position >= keyPosition) ?? places[0])?.[1];
  const remainingPlaces = nodePositions.filter(([, owner]) => owner !== leaverIndex);
  const movedKeys = keyPositions.filter((key) => ownerOf(key, nodePositions) === leaverIndex);
  const successors = new Set(movedKeys.map((key) => ownerOf(key, remainingPlaces)));
  const currentPlaces = hasLeft ? remainingPlaces : nodePositions;
  const hasLabel = ([, owner]: (typeof nodePositions)[number]) =>
    nodePositions.length <= MAX_LABELLED_PLACES ||
    (nodePositions.length <= nodeNames.length && (owner === leaverIndex || successors.has(owner)));
  /** Highlights the leaver or, once it has left, those that take over its keys (unless there are virtual nodes). */
  const isMarked = (owner: number) =>
    hasLeft ? nodePositions.length <= nodeNames.length && successors.has(owner) : owner === leaverIndex;

  /** SVG path data for the parts of the ring that belong to the node that leaves. */
  const arcs = nodePositions.flatMap(([position, owner], nth) => {
    if (owner !== leaverIndex) return [];
    const previousPosition = nodePositions.at(nth - 1)![0];
    const [from, to] = [pointAt(previousPosition, RADIUS), pointAt(position, RADIUS)];
    const isLargeArc = (position - previousPosition + 1) % 1 > 0.5;
    return `M${from.x} ${from.y}A${RADIUS} ${RADIUS} 0 ${Number(isLargeArc)} 1 ${to.x} ${to.y}`;
  });
  /** A label has a node's name, and how many keys it owns. */
  const labels = currentPlaces.filter(hasLabel).map(([position, owner]) => ({
    ...pointAt(position, NAME_RADIUS),
    text: `${nodeNames[owner] ?? ''} ${keyPositions.filter((key) => ownerOf(key, currentPlaces) === owner).length}`,
    isMarked: isMarked(owner),
  }));
  return {
    arcs,
    keys: keyPositions.map((key) => ({ ...pointAt(key, KEY_RADIUS), isMoved: movedKeys.includes(key) })),
    places: currentPlaces.map(([position, owner]) => ({ ...pointAt(position, RADIUS), isMarked: isMarked(owner) })),
    names: [...spreadOut(labels.filter(({ x }) => x < 0)), ...spreadOut(labels.filter(({ x }) => x >= 0))],
  };
}

/** Moves the names on one side apart, away from the middle, until each has a line of its own. */
function spreadOut<Label extends { x: number; y: number }>(labels: readonly Label[]): Label[] {
  const placed: Label[] = [];
  for (const label of labels.toSorted((a, b) => Math.abs(a.y) - Math.abs(b.y))) {
    let { y } = label;
    while (placed.some((other) => Math.abs(other.y - y) < LINE_HEIGHT)) y += label.y < 0 ? -1 : 1;
    placed.push({ ...label, y });
  }
  return placed;
}

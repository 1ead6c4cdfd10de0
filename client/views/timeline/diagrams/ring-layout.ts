import type { RingDiagram } from '#src/room/activity/diagram.ts';

/** In the units of the picture, whose centre is 0, 0. */
export const RADIUS = 92;
const KEY_RADIUS = RADIUS - 15;
const NAME_RADIUS = RADIUS + 13;
const LINE_HEIGHT = 15;

/** With more positions on the ring than this, only the node that leaves and its successors are named, if any. */
const MAX_NAMED_PLACES = 14;

const pointAt = (share: number, radius: number) => ({
  x: radius * Math.sin(2 * Math.PI * share),
  y: -radius * Math.cos(2 * Math.PI * share),
});

/**
 * Lays out a consistent-hashing ring, before or after one node (`leaver`) has left. Each of `places` is a position from
 * 0 to 1 with the index of its node. With virtual nodes, there are more places than names. A key belongs to the next
 * place clockwise.
 */
export function ringLayoutOf({ names, leaver, places, keys }: RingDiagram, hasLeft: boolean) {
  const ownerOf = (key: number, candidates: typeof places) =>
    (candidates.find(([position]) => position >= key) ?? candidates[0])?.[1];
  const remainingPlaces = places.filter(([, owner]) => owner !== leaver);
  const movedKeys = keys.filter((key) => ownerOf(key, places) === leaver);
  const successors = new Set(movedKeys.map((key) => ownerOf(key, remainingPlaces)));
  const currentPlaces = hasLeft ? remainingPlaces : places;
  const isNamed = ([, owner]: (typeof places)[number]) =>
    places.length <= MAX_NAMED_PLACES || (places.length <= names.length && (owner === leaver || successors.has(owner)));
  /**
   * Highlights the node that leaves and, once it has left, those that take over its keys, unless there are virtual
   * nodes.
   */
  const isMarked = (owner: number) =>
    hasLeft ? places.length <= names.length && successors.has(owner) : owner === leaver;

  /** SVG path data for the parts of the ring that belong to the node that leaves. */
  const arcs = places.flatMap(([position, owner], nth) => {
    if (owner !== leaver) return [];
    const previousPosition = places.at(nth - 1)![0];
    const [from, to] = [pointAt(previousPosition, RADIUS), pointAt(position, RADIUS)];
    const isLarge = (position - previousPosition + 1) % 1 > 0.5;
    return `M${from.x} ${from.y}A${RADIUS} ${RADIUS} 0 ${Number(isLarge)} 1 ${to.x} ${to.y}`;
  });
  const labels = currentPlaces.filter(isNamed).map(([position, owner]) => ({
    ...pointAt(position, NAME_RADIUS),
    says: `${names[owner] ?? ''} ${keys.filter((key) => ownerOf(key, currentPlaces) === owner).length}`,
    isMarked: isMarked(owner),
  }));
  return {
    arcs,
    keys: keys.map((key) => ({ ...pointAt(key, KEY_RADIUS), isMoved: movedKeys.includes(key) })),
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

import type { RingDiagram } from '#src/room/lesson/diagram.ts';

/** In the units of the picture, whose centre is 0, 0. */
export const RADIUS = 92;
const KEY_RADIUS = RADIUS - 15;
const NAME_RADIUS = RADIUS + 13;
const LINE_HEIGHT = 15;

/** With more places than this, only marks are drawn. */
const MAX_NAMES = 14;

const pointAt = (share: number, radius: number) => ({
  x: radius * Math.sin(2 * Math.PI * share),
  y: -radius * Math.cos(2 * Math.PI * share),
});

/** The ring with everybody, and without the node that leaves. Only its keys and its arcs are `moved`. */
export function ringLayoutOf({ names, leaver, places, keys }: RingDiagram, hasLeft: boolean) {
  const ownerOf = (key: number, among: typeof places) => (among.find(([at]) => at >= key) ?? among[0])?.[1];
  const remaining = places.filter(([, owner]) => owner !== leaver);
  const movedKeys = keys.filter((key) => ownerOf(key, places) === leaver);
  const successors = new Set(movedKeys.map((key) => ownerOf(key, remaining)));
  const present = hasLeft ? remaining : places;
  const isNamed = ([, owner]: (typeof places)[number]) =>
    places.length <= MAX_NAMES || (places.length <= names.length && (owner === leaver || successors.has(owner)));
  const isMarked = (owner: number) =>
    hasLeft ? places.length <= names.length && successors.has(owner) : owner === leaver;

  const arcs = places.flatMap(([at, owner], nth) => {
    if (owner !== leaver) return [];
    const since = places.at(nth - 1)![0];
    const [from, to] = [pointAt(since, RADIUS), pointAt(at, RADIUS)];
    const isLarge = (at - since + 1) % 1 > 0.5;
    return `M${from.x} ${from.y}A${RADIUS} ${RADIUS} 0 ${Number(isLarge)} 1 ${to.x} ${to.y}`;
  });
  const labels = present.filter(isNamed).map(([at, owner]) => ({
    ...pointAt(at, NAME_RADIUS),
    says: `${names[owner] ?? ''} ${keys.filter((key) => ownerOf(key, present) === owner).length}`,
    isMarked: isMarked(owner),
  }));
  return {
    arcs,
    keys: keys.map((key) => ({ ...pointAt(key, KEY_RADIUS), isMoved: movedKeys.includes(key) })),
    places: present.map(([at, owner]) => ({ ...pointAt(at, RADIUS), isMarked: isMarked(owner) })),
    names: [...spread(labels.filter(({ x }) => x < 0)), ...spread(labels.filter(({ x }) => x >= 0))],
  };
}

/** Moves the names on one side apart, away from the middle, until each has a line of its own. */
function spread<Label extends { x: number; y: number }>(labels: readonly Label[]): Label[] {
  const moved: Label[] = [];
  for (const label of labels.toSorted((a, b) => Math.abs(a.y) - Math.abs(b.y))) {
    let { y } = label;
    while (moved.some((other) => Math.abs(other.y - y) < LINE_HEIGHT)) y += label.y < 0 ? -1 : 1;
    moved.push({ ...label, y });
  }
  return moved;
}

import { type Edit, knows, type Seen } from '#src/protocols/merge/edit.ts';
import { sidesOf } from '#src/node/network/parts.ts';
import type { WatchedBoard } from '#src/protocols/board/watched.ts';
import type { ActiveFaults } from '#src/node/trace/event.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { memoized } from '#src/lesson/observer/memoized.ts';
import { isRunning } from '#src/lesson/observer/observed.ts';
import type { Scene, SceneLink } from '#src/lesson/observer/class-moment.ts';

/** Who is, and who was, cut off on the free board. Only faults decide that, never lag. README.md has VIEW-8. */

/** Nodes that can reach each other, and the edits that they have. */
export interface BoardSide {
  readonly nodes: readonly NodeId[];
  readonly seen: Seen;
}

/** What one side of a wall, or one unplugged student, wrote while cut off. */
export interface Absence {
  readonly isUnplugged: boolean;
  readonly authors: readonly NodeId[];
  /** In causal order. */
  readonly edits: readonly Edit[];
}

/** The boards of more sides than this don't fit next to each other. */
export const MAX_SIDES = 4;

/** A node that is cut off from less of the class than this has lost some links, but isn't behind a wall. */
const WALL_SHARE = 1 / 3;

/** One side, unless a wall is up. The unplugged and the sleepers are on none. By name, so a side keeps its place. */
export function sidesNow(board: WatchedBoard, { nodes, links, at }: Scene): BoardSide[] {
  const present = nodes.filter((node) => isRunning(node) && node.plugged && node.state !== 'joining');
  const cuts = new Set(links.filter(isCut).flatMap(({ a, b }) => [a + b, b + a]));
  const sides = sidesOf(
    present.map(({ id }) => id),
    (a, b) => cuts.has(a + b),
  );
  if (sides.length > MAX_SIDES) sides.sort((a, b) => b.length - a.length);
  return (sides.length > 0 ? sides : [[]]).map((side) => ({ nodes: side, seen: board.seenBy(side, at) }));
}

/** Sorts edits by the faults that their authors' nodes had when they were made. The oldest absence comes first. */
export function absencesOf(
  board: WatchedBoard,
  edits: readonly Edit[],
  traceIndex: Pick<TraceIndex, 'faultsAt'>,
  classSize: number,
): Absence[] {
  const groups = new Map<string, { readonly isUnplugged: boolean; readonly edits: Edit[] }>();
  for (const edit of edits) {
    const faults = traceIndex.faultsAt(edit.author.node, board.madeAt(edit));
    const isUnplugged = faults.node['unplugged'] === true;
    const beyond = beyondWall(faults);
    if (!isUnplugged && beyond.count < Math.max(1, WALL_SHARE * classSize)) continue;
    const key = isUnplugged ? `plug ${edit.author.node}` : beyond.key;
    if (!groups.has(key)) groups.set(key, { isUnplugged, edits: [] });
    groups.get(key)!.edits.push(edit);
  }
  return Array.from(groups.values(), (group) => ({
    ...group,
    authors: [...new Set(group.edits.map(({ author }) => author.node))],
  }));
}

/** Whether the class has got all that was written there. */
export const hasMet = ({ edits }: Absence, sides: readonly BoardSide[]): boolean =>
  sides.every(({ seen }) => edits.every((edit) => knows(seen, edit)));

/** Nodes are on the same side if they're cut off from the same others. */
const beyondWall = memoized(({ links }: ActiveFaults) => {
  const ids = new Set(links.flatMap(({ to, rule }) => (rule['cut'] === true || rule['blackhole'] === true ? to : [])));
  return { count: ids.size, key: [...ids].sort().join() };
});

function isCut({ fromA, fromB, aToB, bToA }: SceneLink): boolean {
  return fromA === 'cut' || fromB === 'cut' || [aToB, bToA].some(({ cut, blackhole }) => cut || blackhole);
}

import { type Edit, hasSeenEdit, type VersionVector } from '#src/protocols/merge/edit.ts';
import { sidesOf } from '#src/node/network/connected-components.ts';
import type { WatchedBoard } from '#src/protocols/board/watched.ts';
import type { ActiveFaults } from '#src/node/trace/event.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { memoized } from '#src/lesson/observer/memoized.ts';
import { isRunning } from '#src/lesson/observer/observed.ts';
import type { ClassMoment, MomentLink } from '#src/lesson/observer/class-moment.ts';

/**
 * Finds out which nodes are cut off from each other now, and which edits of the shared board were made while their
 * authors were cut off. Only injected faults count, never lag: a wall (the teacher's partition of the class) or an
 * unplugged node. A `WatchedBoard` is the board as the teacher's page knows it.
 */

/** Nodes that can reach each other. `seen` covers the edits that have spread among them. */
export interface BoardSide {
  readonly nodes: readonly NodeId[];
  readonly seen: VersionVector;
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

/** A node that is cut off from a smaller share of the class has lost some links, but isn't behind a wall. */
const MIN_CUT_OFF_SHARE = 1 / 3;

/**
 * The class's sides now: only one, unless a wall is up. Unplugged and sleeping nodes are on no side. Sides follow the
 * order of `nodes`, so each keeps its position on the page. If they don't all fit, the largest come first.
 */
export function currentSides(board: WatchedBoard, { nodes, links, at }: ClassMoment): BoardSide[] {
  const connectedNodes = nodes.filter((node) => isRunning(node) && node.plugged && node.state !== 'joining');
  // Each cut link, as its nodes' ids joined in both orders.
  const cutPairs = new Set(links.filter(isCut).flatMap(({ a, b }) => [a + b, b + a]));
  const sides = sidesOf(
    connectedNodes.map(({ id }) => id),
    (a, b) => cutPairs.has(a + b),
  );
  if (sides.length > MAX_SIDES) sides.sort((a, b) => b.length - a.length);
  return (sides.length > 0 ? sides : [[]]).map((side) => ({ nodes: side, seen: board.seenBy(side, at) }));
}

/** Groups the edits that were made while cut off, by the side or the unplugged node. The oldest absence comes first. */
export function absencesOf(
  board: WatchedBoard,
  edits: readonly Edit[],
  traceIndex: Pick<TraceIndex, 'faultsAt'>,
  classSize: number,
): Absence[] {
  const absencesByKey = new Map<string, { readonly isUnplugged: boolean; readonly edits: Edit[] }>();
  for (const edit of edits) {
    const authorFaults = traceIndex.faultsAt(edit.author.node, board.madeAt(edit));
    const isUnplugged = authorFaults.node['unplugged'] === true;
    const unreachable = unreachableNodes(authorFaults);
    if (!isUnplugged && unreachable.count < Math.max(1, MIN_CUT_OFF_SHARE * classSize)) continue;
    const key = isUnplugged ? `plug ${edit.author.node}` : unreachable.key;
    if (!absencesByKey.has(key)) absencesByKey.set(key, { isUnplugged, edits: [] });
    absencesByKey.get(key)!.edits.push(edit);
  }
  return Array.from(absencesByKey.values(), (group) => ({
    ...group,
    authors: [...new Set(group.edits.map(({ author }) => author.node))],
  }));
}

/** Whether every side has received all edits of this absence. */
export const hasReachedAll = ({ edits }: Absence, sides: readonly BoardSide[]): boolean =>
  sides.every(({ seen }) => edits.every((edit) => hasSeenEdit(seen, edit)));

/** How many nodes these faults cut a node off from. Nodes with the same `key` are on the same side of a wall. */
const unreachableNodes = memoized(({ links }: ActiveFaults) => {
  const ids = new Set(links.flatMap(({ to, rule }) => (rule['cut'] === true || rule['blackhole'] === true ? to : [])));
  return { count: ids.size, key: [...ids].sort().join() };
});

/** Whether an end reports the link as cut (`fromA`, `fromB`), or a fault blocks one direction (`aToB`, `bToA`). */
function isCut({ fromA, fromB, aToB, bToA }: MomentLink): boolean {
  return fromA === 'cut' || fromB === 'cut' || [aToB, bToA].some(({ cut, blackhole }) => cut || blackhole);
}

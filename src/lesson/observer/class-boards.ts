import type { LiveClass } from '../board-scene/picture.ts';
import { hasSeenEdit } from '../../protocols/merge/edit.ts';
import { WatchedBoards } from '../../protocols/board/watched.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { memoized } from './memoized.ts';
import { isRunning, type ObservedNode } from './observed.ts';

/**
 * What the teacher's page, or a replay, knows of the shared board. The index of all traces says which node had which
 * edits, and the page adds the signed edits themselves. Wiping the board begins a new edition.
 */

/**
 * All editions of the board in a trace. From the first call on, they get each new event of the index. They keep a
 * node's report even after the index has dropped its event to save memory.
 */
export const boardsOf = memoized((traceIndex: TraceIndex): WatchedBoards => {
  const boards = new WatchedBoards();
  for (const annotation of traceIndex.annotationsOf('board')) boards.add(annotation);
  traceIndex.follow((event) => void (event.type === 'annotation' && boards.add(event)));
  return boards;
});

/** One edition of the board, in the form that the guided exercise on it (`../board-scene/`) reads. */
export function liveClassOf(
  traceIndex: TraceIndex,
  edition: number,
  nodes: readonly ObservedNode[],
  now: Milliseconds,
): LiveClass {
  const board = boardsOf(traceIndex).edition(edition);
  // An unplugged node is cut off from all others by a simulated fault.
  const pluggedIds = nodes.flatMap(({ id, plugged: isPlugged }) => (isPlugged ? id : []));
  let editsSeenByPlugged;
  return {
    edits: board.edits,
    awake: nodes.filter(isRunning).map(({ id }) => id),
    madeAt: (edit) => board.madeAt(edit),
    wasUnplugged: (edit) => traceIndex.faultsAt(edit.author.node, board.madeAt(edit)).node['unplugged'] === true,
    hasArrived: (edit) => hasSeenEdit((editsSeenByPlugged ??= board.seenBy(pluggedIds, now)), edit),
  };
}

import type { LiveClass } from '../board-scene/picture.ts';
import { knows } from '../../protocols/merge/edit.ts';
import { WatchedBoards } from '../../protocols/board/watched.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { memoized } from './memoized.ts';
import { isRunning, type ObservedNode } from './observed.ts';

/** The boards of a trace. From the first call on, they follow the index, so they keep edits that the index evicts. */
export const boardsOf = memoized((traceIndex: TraceIndex): WatchedBoards => {
  const boards = new WatchedBoards();
  for (const note of traceIndex.notesOf('board')) boards.add(note);
  traceIndex.follow((event) => void (event.type === 'note' && boards.add(event)));
  return boards;
});

/** What an observer knows of one board, as its scene reads it. */
export function liveClassOf(
  traceIndex: TraceIndex,
  edition: number,
  nodes: readonly ObservedNode[],
  now: Milliseconds,
): LiveClass {
  const board = boardsOf(traceIndex).edition(edition);
  const plugged = nodes.flatMap(({ id, plugged: isIn }) => (isIn ? id : []));
  let arrived;
  return {
    edits: board.edits(now),
    awake: nodes.filter(isRunning).map(({ id }) => id),
    madeAt: (edit) => board.madeAt(edit),
    wasUnplugged: (edit) => traceIndex.faultsAt(edit.author.node, board.madeAt(edit)).node['unplugged'] === true,
    hasArrived: (edit) => knows((arrived ??= board.seenBy(plugged, now)), edit),
  };
}

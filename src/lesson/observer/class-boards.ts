import { WatchedBoards } from '../../protocols/board/watched.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import { memoized } from './memoized.ts';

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

import type { Board } from '#src/protocols/board/board.ts';
import { ALREADY_VERIFIED } from '#src/protocols/board/watched-log.ts';
import type { WatchedBoards } from '#src/protocols/board/watched.ts';

/** Gives an observer all signed edits of these boards at once, for tests that aren't about how it fetches them. */
export function copyEdits(boards: Iterable<Board>, watched: WatchedBoards): void {
  for (const board of boards)
    watched
      .edition(board.edition)
      .log.add({ heads: [], batches: board.gossip.log.map(({ wire }) => wire) }, null, ALREADY_VERIFIED);
}

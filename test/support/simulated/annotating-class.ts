import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { WatchedBoards } from '#src/protocols/board/watched.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import { RankedClass } from './ranked-class.ts';

/** Real boards in virtual time, which record what they have as tabs do. */
export class AnnotatingClass extends RankedClass<Board> {
  constructor(nodes: number) {
    super({ nodes, protocols: (node) => node.add(boardProtocolOf(OUR_ENGINES)) });
    this.pass(400);
  }

  pass(ms: number): void {
    for (let left = ms; left > 0; left -= 400) {
      this.runFor(400);
      for (const rank of this.ranks) this.step(rank, (board) => board.recordSeenEdits());
    }
  }

  write(rank: number, action: BoardAction): void {
    this.step(rank, (board) => board.edit(action));
    this.pass(400);
  }

  get boardAnnotations(): Annotation[] {
    return this.events.filter((event) => event.type === 'annotation');
  }

  watched(annotations = this.boardAnnotations): WatchedBoards {
    const boards = new WatchedBoards();
    for (const annotation of annotations) {
      boards.add(annotation);
      // As a page does, which draws between the annotations.
      boards.edition(0).edits(this.time.now());
    }
    return boards;
  }
}

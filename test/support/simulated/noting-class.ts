import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { boardOf, type Board } from '#src/protocols/board/board.ts';
import { WatchedBoards } from '#src/protocols/board/watched.ts';
import type { NoteEvent } from '#src/node/trace/trace-index.ts';
import { RankedClass } from './ranked-class.ts';

/** Real boards in virtual time, which note what they have as tabs do. */
export class NotingClass extends RankedClass<Board> {
  constructor(nodes: number) {
    super({ nodes, protocols: (node) => node.add(boardOf(OUR_ENGINES)) });
    this.pass(400);
  }

  pass(ms: number): void {
    for (let left = ms; left > 0; left -= 400) {
      this.runFor(400);
      for (const rank of this.ranks) this.step(rank, (board) => board.noteHolding());
    }
  }

  write(rank: number, action: BoardAction): void {
    this.step(rank, (board) => board.edit(action));
    this.pass(400);
  }

  get boardNotes(): NoteEvent[] {
    return this.events.filter((event) => event.type === 'note');
  }

  watched(notes = this.boardNotes): WatchedBoards {
    const boards = new WatchedBoards();
    for (const note of notes) {
      boards.add(note);
      // As a page does, which draws between the notes.
      boards.edition(0).edits(this.time.now());
    }
    return boards;
  }
}

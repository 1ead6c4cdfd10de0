import type { Cancel } from '#src/runtime/host.ts';
import type { Milliseconds } from '#src/vocabulary.ts';
import { clockNotesOf } from '../../session/student/clock-notes.ts';
import { NODE_SHARE, Publisher } from '../../session/publisher.ts';
import type { StudentNode } from '../../session/student/student-node.ts';
import type { Board } from '#src/services/board/board.ts';
import type { EngineName } from '#src/merge/engine.ts';
import { type BoardAction, EditRefused } from '#src/merge/intent.ts';
import { pictureOf } from './picture-of.ts';
import type { BoardActions, BoardState, LedgerFocus } from './picture.ts';

const NO_NODE = 'Your node has crashed, and its board with it. Restart it to get back what was stored.';
const PAUSED = 'Your node is paused. You can write again when it goes on.';

/** Draws a tab's board as pictures, a few a second, while it changes and is visible. */
export class BoardSession implements BoardActions {
  state: BoardState = $state.raw({ at: 'fetching', share: null });

  #studentNode: StudentNode;
  #publisher = new Publisher(() => this.#drawNext(), { share: NODE_SHARE });
  #unsubscribe: Cancel = () => {};
  /** The board it listens to. */
  #board: Board | null = null;
  #offChange: Cancel = () => {};
  /** The unfinished picture. It takes one frame per engine. */
  #work: ReturnType<typeof pictureOf> | null = null;
  #isStale = true;
  #focus: LedgerFocus = { engine: 'lww', fate: 'lost' };
  #problem: string | null = null;

  constructor(studentNode: StudentNode) {
    this.#studentNode = studentNode;
  }

  start(): void {
    this.#unsubscribe = this.#studentNode.subscribe(() => this.#publisher.soon());
    this.#publisher.start();
    this.retry();
  }

  stop(): void {
    this.#unsubscribe();
    this.#publisher.stop();
    this.#follow(null);
  }

  retry(): void {
    this.#problem = null;
    if (!this.#studentNode.board) void this.#open();
    this.#publisher.atOnce();
  }

  edit(deeds: readonly BoardAction[]): string | null {
    const { lifecycle: lives, node, board } = this.#studentNode;
    if (!node || !board) return NO_NODE;
    if (lives?.state === 'paused') return PAUSED;
    try {
      for (const deed of deeds) node.step(() => board.edit(deed));
      return null;
    } catch (error) {
      if (error instanceof EditRefused) return error.message;
      throw error;
    } finally {
      this.#publisher.atOnce();
    }
  }

  textNow(engine: EngineName, key: string): string {
    return this.#studentNode.board?.engine(engine)?.engine.value().text.get(key) ?? '';
  }

  focusOn(focus: LedgerFocus): void {
    this.#focus = focus;
    this.#isStale = true;
    this.#work = null;
    this.#publisher.atOnce();
  }

  async #open(): Promise<void> {
    try {
      await this.#studentNode.openBoard();
    } catch {
      this.#problem = 'The board could not be fetched. Try again when the server is back.';
    }
    this.#publisher.atOnce();
  }

  /** Draws one engine per frame, and publishes the picture after the last one. */
  #drawNext(): void {
    const { board } = this.#studentNode;
    if (board !== this.#board) this.#follow(board);
    if (!board) return void (this.state = this.#without());
    if (this.#work === null) {
      if (!this.#isStale) return;
      this.#isStale = false;
      this.#work = this.#picture(board);
    }
    const { done, value } = this.#work.next();
    if (done !== true) return this.#publisher.atOnce();
    this.#work = null;
    this.state = { at: 'open', picture: value, lacks: this.#studentNode.boardLacks };
  }

  #without(): BoardState {
    const { lifecycle: lives, boardFetch } = this.#studentNode;
    if (lives?.state === 'crashed') return { at: 'away', sentence: NO_NODE };
    if (this.#problem !== null) return { at: 'failed', sentence: this.#problem };
    return { at: 'fetching', share: boardFetch && boardFetch.received / boardFetch.total };
  }

  /** Each incarnation has a new board. */
  #follow(board: Board | null): void {
    this.#offChange();
    this.#board = board;
    this.#work = null;
    this.#isStale = true;
    const changed = (): void => {
      this.#isStale = true;
      this.#publisher.soon();
    };
    this.#offChange = board?.onChange(changed) ?? (() => {});
  }

  #picture(board: Board) {
    const { nameOf, roomConnection } = this.#studentNode;
    return pictureOf(
      board.engineNames.map((name) => board.engine(name)!),
      {
        ...{ records: board.records, nameOf, self: roomConnection.self!.id, timeOf },
        ...{ clockOff: clockNotesOf(board).off, focus: this.#focus },
      },
    );
  }
}

/** Local time: '10:42:07'. */
function timeOf(wall: Milliseconds): string {
  return new Date(wall).toTimeString().slice(0, 8);
}

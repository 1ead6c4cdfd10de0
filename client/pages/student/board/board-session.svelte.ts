import type { Cancel } from '#src/node/runtime/host.ts';
import { NODE_TIME_SHARE, Publisher, REFRESH_EVERY_MS } from '../../../session/publishing/publisher.ts';
import type { StudentNode } from '../../../session/student/student-node.ts';
import type { Board } from '#src/protocols/board/board.ts';
import { type BoardAction, EditRefused, fieldId } from '#src/protocols/merge/edit.ts';
import type { Atom, MergeEngine } from '#src/protocols/merge/engine.ts';
import { isTeamText } from '../../../session/student/board/board-teams.ts';
import { labOf } from '#src/room/lesson.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { shownName } from '#src/room/hidden.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { AuthorOf } from '../../../views/board/authors.ts';
import { WorkerComparisons } from './comparing/worker-comparisons.svelte.ts';
import { loadExtrasSoon } from './extras.ts';
import { snapshotBoard } from './open-board.ts';
import type { BoardActions, BoardState, EditOptions } from './view-model.ts';
import { redactedText } from './shown-board.ts';

const CRASHED_TEXT = 'Your node has crashed, and its board with it. Restart it to get back what was stored.';
const PAUSED_TEXT = 'Your node is paused. You can write again when it goes on.';

/**
 * How often to update `state` when no change was reported. A loaded board reports all changes, so this only retries
 * after an error. While the board's code downloads, its progress is polled more often.
 */
const OPEN_BOARD_REFRESH_MS: Milliseconds = 3_000;

/**
 * Connects the node's replica of the class's shared board to the page. It publishes a few snapshots a second while the
 * board changes and is visible, and passes the student's edits to the node.
 */
export class BoardSession implements BoardActions {
  state: BoardState = $state.raw({ status: 'fetching', progress: null });
  /** The names and words that the teacher had hidden when `state` was made. */
  hidden = $state.raw(NOTHING_HIDDEN);
  /** An edit waits for a library that is being downloaded. */
  hasPendingEdit = $state(false);
  /** Compares how several merge engines (last write wins, and CRDTs) merge the board's edits. */
  readonly comparisons = new WorkerComparisons();

  #studentNode: StudentNode;
  /** Throttles the updates of `state`, so that they take only a share of the thread's time. */
  #publisher = new Publisher(() => this.#publishState(), {
    maxTimeShare: NODE_TIME_SHARE,
    staleInMs: () => (this.state.status === 'open' ? OPEN_BOARD_REFRESH_MS : REFRESH_EVERY_MS),
  });
  #unsubscribeFromNode: Cancel = () => {};
  #followedBoard: Board | null = null;
  #stopFollowing: Cancel = () => {};
  /** Cancels the background download of the comparisons' worker and of faster signing. Null until it's scheduled. */
  #cancelExtras: Cancel | null = null;
  #isStateStale = true;
  #loadProblem: string | null = null;
  /** The nodes and their names in the latest snapshot, as JSON. */
  #publishedNames = '';
  /**
   * The text that the student has put the caret in. In a large class, each team has its own text, and the student stays
   * in this one's team. The edition goes up with each wipe of the board.
   */
  #startedText: { readonly key: string; readonly edition: number } | null = null;

  constructor(studentNode: StudentNode) {
    this.#studentNode = studentNode;
  }

  start(): void {
    this.#unsubscribeFromNode = this.#studentNode.subscribe(() => this.#publisher.publishSoon());
    this.#publisher.start();
    this.retry();
  }

  stop(): void {
    this.#unsubscribeFromNode();
    this.#publisher.stop();
    this.comparisons.stop();
    this.#cancelExtras?.();
    this.#follow(null);
  }

  retry(): void {
    this.#loadProblem = null;
    if (!this.#studentNode.board) void this.#loadBoard();
    this.#publisher.publishNextFrame();
  }

  edit(actions: readonly BoardAction[], edition: number, options: EditOptions = {}): string | null {
    const { isAlreadyShown = false, onRefusedLater = () => {} } = options;
    const [{ lifecycle, tabBoard }, board] = [this.#studentNode, this.#board];
    if (!board) return CRASHED_TEXT;
    if (lifecycle?.state === 'paused') return PAUSED_TEXT;
    try {
      if (edition !== board.edition) return null;
      for (const action of actions) tabBoard!.write(action, onRefusedLater);
      return null;
    } catch (error) {
      if (error instanceof EditRefused) return error.message;
      throw error;
    } finally {
      if (!isAlreadyShown) this.#publisher.publishNextFrame();
    }
  }

  currentText(key: string): string {
    const crdt = this.#crdt;
    return crdt ? redactedText(this.#studentNode.choices.hidden, crdt, key) : '';
  }

  currentAtoms(key: string): readonly Atom[] {
    return this.#crdt?.read(fieldId({ kind: 'text', key }), 'text').atoms ?? [];
  }

  pinTeam(key: string, edition: number): void {
    if (isTeamText(key)) this.#startedText = { key, edition };
  }

  /** A class lab's edits can wait for the libraries. Typing can't, because its positions would be out of date. */
  get #board(): Board | null {
    const { roomConnection, tabBoard, board } = this.#studentNode;
    return labOf(roomConnection.roomState.lesson)?.classRound ? (tabBoard?.running ?? null) : board;
  }

  /** The merge engine whose result students see and edit. `tabBoard` has loaded the board, and knows which that is. */
  get #crdt(): MergeEngine | undefined {
    const { board, tabBoard } = this.#studentNode;
    return board?.engine(tabBoard!.crdt)?.engine;
  }

  async #loadBoard(): Promise<void> {
    try {
      await this.#studentNode.openBoard();
    } catch {
      this.#loadProblem = 'The board could not be fetched. Try again when the server is back.';
    }
    this.#publisher.publishNextFrame();
  }

  #publishState(): void {
    const board = this.#board;
    this.hasPendingEdit = Boolean(this.#studentNode.tabBoard?.pending.length);
    if (board !== this.#followedBoard) this.#follow(board);
    if (!board) return void (this.state = this.#stateWithoutBoard());
    // `choices` holds the options that the teacher has set for the room.
    const { hidden } = this.#studentNode.choices;
    // Each new room state brings a new object, so the contents are compared too.
    if (hidden !== this.hidden && JSON.stringify(hidden) !== JSON.stringify(this.hidden)) {
      this.hidden = hidden;
      this.#isStateStale = true;
    }
    const { nameOf, roomConnection, tabBoard } = this.#studentNode;
    const { self } = roomConnection.mesh;
    const nodeIds = roomConnection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
    const names = new Map([self, ...nodeIds].map((id) => [id, nameOf(id)]));
    const namesJson = JSON.stringify([...names]);
    if (!this.#isStateStale && namesJson === this.#publishedNames) return;
    this.#isStateStale = false;
    this.#publishedNames = namesJson;
    const openBoard = snapshotBoard(board, {
      self,
      names,
      startedTextKey: this.#startedText?.edition === board.edition ? this.#startedText.key : undefined,
      formerNameOf: (id) => roomConnection.mesh.nameOf(id),
      hidden,
      crdt: tabBoard!.crdt,
      comparisons: this.comparisons,
      missingEngines: tabBoard!.missingEngines,
    });
    // A comparison that is out of sight keeps an old snapshot. So names are checked at each call against what is hidden
    // by then.
    const authorOf: AuthorOf = (id) => {
      const author = openBoard.authorOf(id);
      return author && { ...author, name: shownName(this.hidden, id, author.name) };
    };
    this.state = { ...openBoard, authorOf };
    this.#cancelExtras ??= loadExtrasSoon(names.size);
  }

  #stateWithoutBoard(): BoardState {
    const { lifecycle, tabBoard } = this.#studentNode;
    if (lifecycle?.state === 'crashed') return { status: 'away', sentence: CRASHED_TEXT };
    const problem = tabBoard ? tabBoard.problem : this.#loadProblem;
    if (problem !== null) return { status: 'failed', sentence: problem };
    return { status: 'fetching', progress: tabBoard?.progress ?? null };
  }

  /** Listens to `board` instead of the previous one. Each incarnation of the node has a new `Board` object. */
  #follow(board: Board | null): void {
    this.#stopFollowing();
    this.#followedBoard = board;
    this.#isStateStale = true;
    const onChange = (): void => {
      this.#isStateStale = true;
      this.#publisher.publishSoon();
    };
    this.#stopFollowing = board?.onChange(onChange) ?? (() => {});
  }
}

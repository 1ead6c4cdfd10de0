import type { Cancel } from '#src/node/runtime/host.ts';
import { NODE_SHARE, Publisher, TICK_MS } from '../../../session/publishing/publisher.ts';
import type { StudentNode } from '../../../session/student/student-node.ts';
import type { Board } from '#src/protocols/board/board.ts';
import { type BoardAction, EditRefused, fieldId } from '#src/protocols/merge/edit.ts';
import type { Atom, MergeEngine } from '#src/protocols/merge/engine.ts';
import { isTeamText } from '../../../session/student/board/board-teams.ts';
import { NOTHING_HIDDEN } from '#src/room/choices.ts';
import { shownName } from '#src/room/hidden.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { AuthorOf } from '../../../views/board/authors.ts';
import { WorkerComparisons } from './comparing/worker-comparisons.svelte.ts';
import { loadExtrasSoon } from './extras.ts';
import { openBoardOf } from './open-board.ts';
import type { BoardActions, BoardState } from './picture.ts';
import { shownText } from './shown-board.ts';

const NO_NODE = 'Your node has crashed, and its board with it. Restart it to get back what was stored.';
const PAUSED = 'Your node is paused. You can write again when it goes on.';

/** An open board says when it has changed, unlike a download. So this only repeats a drawing that has failed. */
const OPEN_BOARD_TICK_MS: Milliseconds = 3_000;

/** Publishes snapshots of a tab's board, a few a second, while it changes and is visible. */
export class BoardSession implements BoardActions {
  state: BoardState = $state.raw({ at: 'fetching', share: null });
  /** What the teacher had hidden when `state` was made. */
  hidden = $state.raw(NOTHING_HIDDEN);
  readonly comparisons = new WorkerComparisons();

  #studentNode: StudentNode;
  #publisher = new Publisher(() => this.#draw(), {
    share: NODE_SHARE,
    staleIn: () => (this.state.at === 'open' ? OPEN_BOARD_TICK_MS : TICK_MS),
  });
  #unsubscribe: Cancel = () => {};
  /** The board whose changes this session listens to. */
  #board: Board | null = null;
  #stopFollowing: Cancel = () => {};
  #cancelExtras: Cancel | null = null;
  #isStale = true;
  #problem: string | null = null;
  /** The nodes and their names in the latest snapshot, as JSON. */
  #drawnNames = '';
  #begunText: { readonly key: string; readonly edition: number } | null = null;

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
    this.comparisons.stop();
    this.#cancelExtras?.();
    this.#follow(null);
  }

  retry(): void {
    this.#problem = null;
    if (!this.#studentNode.board) void this.#open();
    this.#publisher.publishNextFrame();
  }

  edit(actions: readonly BoardAction[], edition: number, { isShown = false } = {}): string | null {
    const { lifecycle, node, board } = this.#studentNode;
    if (!node || !board) return NO_NODE;
    if (lifecycle?.state === 'paused') return PAUSED;
    try {
      if (edition !== board.edition) return null;
      for (const action of actions) node.step(() => board.edit(action));
      return null;
    } catch (error) {
      if (error instanceof EditRefused) return error.message;
      throw error;
    } finally {
      if (!isShown) this.#publisher.publishNextFrame();
    }
  }

  textNow(key: string): string {
    const crdt = this.#crdt;
    return crdt ? shownText(this.#studentNode.choices.hidden, crdt, key) : '';
  }

  atomsNow(key: string): readonly Atom[] {
    return this.#crdt?.read(fieldId({ kind: 'text', key }), 'text').atoms ?? [];
  }

  stayWith(key: string, edition: number): void {
    if (isTeamText(key)) this.#begunText = { key, edition };
  }

  get #crdt(): MergeEngine | undefined {
    const { board, tabBoard } = this.#studentNode;
    return board?.engine(tabBoard!.crdt)?.engine;
  }

  async #open(): Promise<void> {
    try {
      await this.#studentNode.openBoard();
    } catch {
      this.#problem = 'The board could not be fetched. Try again when the server is back.';
    }
    this.#publisher.publishNextFrame();
  }

  #draw(): void {
    const { board } = this.#studentNode;
    if (board !== this.#board) this.#follow(board);
    if (!board) return void (this.state = this.#stateWithoutBoard());
    const { hidden } = this.#studentNode.choices;
    // Each new state of the room brings a new object.
    if (hidden !== this.hidden && JSON.stringify(hidden) !== JSON.stringify(this.hidden)) {
      this.hidden = hidden;
      this.#isStale = true;
    }
    const { nameOf, roomConnection, tabBoard } = this.#studentNode;
    const { self } = roomConnection.mesh;
    const nodes = roomConnection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
    const names = new Map([self, ...nodes].map((id) => [id, nameOf(id)]));
    const drawnNames = JSON.stringify([...names]);
    if (!this.#isStale && drawnNames === this.#drawnNames) return;
    this.#isStale = false;
    this.#drawnNames = drawnNames;
    const open = openBoardOf(board, {
      self,
      names,
      begunText: this.#begunText?.edition === board.edition ? this.#begunText.key : undefined,
      formerNameOf: (id) => roomConnection.mesh.nameOf(id),
      hidden,
      crdt: tabBoard!.crdt,
      comparisons: this.comparisons,
      missingEngines: tabBoard!.missingEngines,
    });
    // A comparison that is out of sight keeps an old snapshot, which mustn't keep a hidden name.
    const authorOf: AuthorOf = (id) => {
      const author = open.authorOf(id);
      return author && { ...author, name: shownName(this.hidden, id, author.name) };
    };
    this.state = { ...open, authorOf };
    this.#cancelExtras ??= loadExtrasSoon(names.size);
  }

  #stateWithoutBoard(): BoardState {
    const { lifecycle, tabBoard } = this.#studentNode;
    if (lifecycle?.state === 'crashed') return { at: 'away', sentence: NO_NODE };
    const problem = tabBoard ? tabBoard.problem : this.#problem;
    if (problem !== null) return { at: 'failed', sentence: problem };
    return { at: 'fetching', share: tabBoard?.progress ?? null };
  }

  /** Listens to this board instead of the last one. Each incarnation of the node has a new board. */
  #follow(board: Board | null): void {
    this.#stopFollowing();
    this.#board = board;
    this.#isStale = true;
    const changed = (): void => {
      this.#isStale = true;
      this.#publisher.soon();
    };
    this.#stopFollowing = board?.onChange(changed) ?? (() => {});
  }
}

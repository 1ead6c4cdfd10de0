// Everything that a tab needs for the shared board, the document that the whole class edits. It's a module of its own,
// so that it loads only on first use.

import type { Node } from '#src/node/runtime/node.ts';
import { type Board, boardProtocolOf } from '#src/protocols/board/board.ts';
import type { LibraryListFactory } from '#src/protocols/list/library-list.ts';
import type { BoardEngineName, EngineName } from '#src/protocols/merge/engine.ts';
import { type BoardAction, EditRefused } from '#src/protocols/merge/edit.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { classLabOf, teamLabOf } from '#src/room/lesson.ts';
import type { NodeOptions } from '#src/room/protocol-options.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { coalesced } from '../../../platform/time/coalesced.ts';
import type { RoomConnection } from '../../connection/room-connection.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import { DOWNLOAD_RETRY_MS, retryDownload } from '../../loading/retry-download.ts';
import { BoardConsole } from './board-console.ts';
import { offeredCrdt } from './crdt-offer.ts';

/** The parts of `StudentNode` that the board needs. `choices` are the options that the teacher has set. */
export interface BoardTab {
  readonly roomConnection: RoomConnection;
  readonly node: Node | null;
  readonly choices: NodeOptions;
  /** The open lab. Its `boardEngines` are null unless it uses the board. */
  readonly activity: { readonly boardEngines: readonly BoardEngineName[] | null } | null;
  readonly nameOf: (id: NodeId) => string;
  changed(): void;
}

/** An edit that waits for the engines. */
interface PendingEdit {
  readonly action: BoardAction;
  /** The board, incarnation and step that it's meant for. */
  readonly occasion: string;
  readonly onRefused: (reason: string) => void;
}

/** A download only takes seconds. */
const MAX_PENDING_EDITS = 7;

const POLL_LOADING_MS: Milliseconds = 100;

const TOO_LATE_TEXT = 'That wasn’t added, because Yjs and Automerge didn’t arrive in time.';

/**
 * A tab's board, through all incarnations of its node. An engine is one way to merge the board's edits. The board runs
 * last write wins (`lww`) and the CRDT that students edit, and also any engines that the open lab compares. In
 * the live class and the class labs, those are Yjs and Automerge. A text only needs Yjs: students edit its version, so
 * a position can mean another place in Automerge's, and the projector replays that. The live class's list has engines of
 * its own, so the board then runs none, and this only downloads their libraries.
 *
 * Invariant: no edit is made until the board runs all these engines. An edit only carries operations for the engines
 * that its author runs, so an earlier edit would be missing from the others.
 */
export class TabBoard {
  /** Called whenever the board or its engines may have changed. */
  onChange: () => void = () => {};
  readonly #tab: BoardTab;
  readonly #engines: EngineCache;
  #running: { readonly node: Node; readonly board: Board; readonly onWatched: () => void } | null = null;
  /** The engines that the board was last given. */
  #enginesInUse: readonly EngineFactory[] = [];
  /** Edits don't wait for these again while their download is retried. */
  readonly #failedEngines = new Set<EngineName>();
  #isRetrying = false;
  #pendingEdits: PendingEdit[] = [];

  constructor(tab: BoardTab) {
    this.#tab = tab;
    this.#engines = new EngineCache(OUR_ENGINES_BY_NAME, {
      onChange: (name) => {
        if (this.#engines.failureOf(name) !== null) this.#failedEngines.add(name);
        this.#useEngines();
        tab.changed();
      },
    });
  }

  /** Null while the node is down, or an engine is still being downloaded, or the disk is being read. */
  get current(): Board | null {
    return this.#areEnginesSettled && this.#runsLoadedEngines && !this.running?.isLoading ? this.running : null;
  }

  /** Like `current`, but it may still lack engines, so it's only for reading. */
  get running(): Board | null {
    return this.#running?.node === this.#tab.node ? this.#running.board : null;
  }

  get pending(): readonly BoardAction[] {
    return this.#pendingEdits.map(({ action }) => action);
  }

  /**
   * Makes an edit, now or as soon as the engines are there. Throws an `EditRefused` if it can't do either.
   *
   * @param onRefused is told if the edit has waited in vain
   */
  write(action: BoardAction, onRefused: PendingEdit['onRefused']): void {
    const board = this.current;
    if (board) return void this.#tab.node!.step(() => board.edit(action));
    if (this.#pendingEdits.length >= MAX_PENDING_EDITS)
      throw new EditRefused('Enough things are waiting. Try again in a moment.');
    this.#pendingEdits.push({ action, occasion: this.#occasion, onRefused });
  }

  /** Undefined unless the live class's list is to be merged in this library, and that has arrived. */
  listOf(name: BoardEngineName): LibraryListFactory | undefined {
    return this.#libraries.includes(name) ? this.#engines.listOf(name) : undefined;
  }

  /** Null unless this engine's last download has failed. */
  failureOf(name: BoardEngineName) {
    return this.#engines.failureOf(name);
  }

  /** The CRDT that students edit: Yjs in the live class, and otherwise our own, which the labs are written for. */
  get crdt(): 'yjs' | 'crdt' {
    return this.#tab.choices.live ? 'yjs' : 'crdt';
  }

  /** From 0 to 1. Null unless the board waits for a library that is being downloaded. */
  get progress(): number | null {
    return this.#wantedEngines.flatMap((name) => this.#engines.progressOf(name) ?? [])[0] ?? null;
  }

  /** A sentence that says why this tab can't have the board. Null if it can. */
  get problem(): string | null {
    const failure = this.#engines.failureOf(this.crdt);
    if (failure === null) return null;
    const advice = failure.isFinal ? 'Try another browser.' : 'Try again when the server is back.';
    return `This board merges with ${ENGINE_WORDS[this.crdt].name}, which couldn’t be loaded: ${failure.failed}. ${advice}`;
  }

  /** Adds the board to a node, which may already be running. */
  addTo(node: Node): void {
    const { timers, mesh } = this.#tab.roomConnection;
    const board = node.extend(() => {
      // It starts without engines, and gets them in `#useEngines`.
      const newBoard = node.add(boardProtocolOf([]));
      newBoard.advanceToEdition(this.#tab.choices.boardEdition);
      return newBoard;
    });
    board.ownName = () => mesh.nameOf(mesh.self);
    const reportAgain = reportKnownEdits(board, node, this.#tab.roomConnection);
    // A student can offer the code of a CRDT that they've written, for the teacher to try. It's sent as a trace event.
    const repeatOffer = () => {
      const code = offeredCrdt(mesh.self);
      if (code !== null) node.dispatch(() => board.telemetry.recordOffer(code));
    };
    // After a reload, the teacher's page may have begun to watch before the board was loaded.
    timers.after(REPORT_EDITS_EVERY_MS, repeatOffer);
    const onWatched = () => {
      reportAgain();
      repeatOffer();
    };
    this.#running = { node, board, onWatched };
    let wasLoading = board.isLoading;
    board.onChange(() => {
      if (wasLoading && !board.isLoading) timers.after(0, () => this.#onLoaded());
      wasLoading = board.isLoading;
      this.onChange();
    });
    this.#enginesInUse = [];
    this.#loadEngines();
  }

  /** Call it when the room's options have changed. A higher `boardEdition` means that the board has been wiped. */
  applyOptions(): void {
    const board = this.running;
    const { boardEdition } = this.#tab.choices;
    if (board && board.edition < boardEdition) this.#tab.node?.dispatch(() => board.advanceToEdition(boardEdition));
    this.#loadEngines();
  }

  /** Resolves once the board has its engines and its edits. Rejects with `problem`, and the next call tries again. */
  async open(): Promise<void> {
    do {
      await Promise.all(
        this.#wantedEngines.map((name) =>
          this.#engines.load(name, { retriesAfterFailure: this.#neededEngines.includes(name) }),
        ),
      );
      if (this.problem !== null) throw new Error(this.problem);
      // The teacher may have opened something else meanwhile.
    } while (!this.#useEngines());
    const { timers } = this.#tab.roomConnection;
    while (this.running?.isLoading) await new Promise<void>((resume) => timers.after(POLL_LOADING_MS, resume));
  }

  /** Call it when a teacher's page has subscribed to this node's events, perhaps after a reload. */
  watchedByTeacher(): void {
    this.#running?.onWatched();
  }

  /** Only the teacher's page gets an answer. */
  answerObserver(observer: NodeId, frame: Uint8Array): void {
    const { node, roomConnection } = this.#tab;
    const { mesh } = roomConnection;
    if (!mesh.member(observer)?.teaches) return;
    const reply = (answer: Uint8Array) => mesh.link(observer)?.send(answer, 'stream');
    node?.dispatch(() => this.running?.telemetry.answerObserver(observer, frame, reply));
  }

  consoleOf(board: Board): BoardConsole {
    return new BoardConsole(board, this.#engines, this.#tab.nameOf);
  }

  readonly editAll = editAll;

  get #lab() {
    const { lesson } = this.#tab.roomConnection.roomState;
    return teamLabOf(lesson) ?? classLabOf(lesson);
  }

  get #occasion(): string {
    const { choices, roomConnection } = this.#tab;
    return [choices.boardEdition, roomConnection.self.incarnation, this.#lab?.number, this.#lab?.step].join();
  }

  /** Those of the live class or a class lab. The lead decides on Automerge, so that all phones agree. */
  get #libraries(): readonly BoardEngineName[] {
    const wholeClass = this.#tab.choices.live ?? classLabOf(this.#tab.roomConnection.roomState.lesson)?.classRound;
    if (!wholeClass) return [];
    return wholeClass.phonesRunAutomerge && this.#tab.choices.live?.shares !== 'text' ? ['yjs', 'automerge'] : ['yjs'];
  }

  get #wantedEngines(): readonly BoardEngineName[] {
    const { activity, choices } = this.#tab;
    const others = choices.live ? [] : (activity?.boardEngines ?? []);
    return [...new Set(['lww', this.crdt, ...this.#libraries, ...others] as const)];
  }

  get #loadedEngines(): readonly EngineFactory[] {
    if (this.#tab.choices.live?.shares === 'list') return [];
    return this.#wantedEngines.flatMap((name) => this.#engines.get(name) ?? []);
  }

  get #runsLoadedEngines(): boolean {
    const loaded = this.#loadedEngines;
    return loaded.length === this.#enginesInUse.length && loaded.every((each, i) => each === this.#enginesInUse[i]);
  }

  /** The board goes without an engine that has failed to load, unless that's the CRDT that students edit. */
  get #areEnginesSettled(): boolean {
    return this.#wantedEngines.every(
      (name) => this.#engines.get(name) !== undefined || (name !== this.crdt && this.#failedEngines.has(name)),
    );
  }

  /** The engines whose download is tried again after a failure. */
  get #neededEngines(): readonly BoardEngineName[] {
    return [this.crdt, ...this.#libraries];
  }

  #loadEngines(): void {
    const [board, { live }] = [this.running, this.#tab.choices];
    if (board) board.telemetry.recordsArrivals = Boolean(live);
    this.#useEngines();
    if (this.#wantedEngines.every((name) => this.#engines.get(name))) return;
    for (const name of this.#wantedEngines) void this.#engines.load(name);
    void this.#openWithRetries();
  }

  /** A simulated student has no button for trying again, and a real one may not press it. */
  async #openWithRetries(): Promise<void> {
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    await retryDownload(this.#tab.roomConnection.timers, DOWNLOAD_RETRY_MS, async () => {
      if (this.#engines.failureOf(this.crdt)?.isFinal) return;
      await this.open();
      if (this.#neededEngines.some((name) => this.#engines.failureOf(name)?.isFinal === false))
        throw new Error('An engine is still missing.');
    });
    this.#isRetrying = false;
  }

  /** Gives the board those of the wanted engines that have loaded. Returns false if it has to wait for another. */
  #useEngines(): boolean {
    if (!this.#runsLoadedEngines) {
      this.#enginesInUse = this.#loadedEngines;
      this.#running?.board.useEngines(this.#enginesInUse);
    }
    this.#makePendingEdits();
    this.onChange();
    return this.#areEnginesSettled;
  }

  #onLoaded(): void {
    this.#makePendingEdits();
    this.#tab.changed();
  }

  #makePendingEdits(): void {
    for (const pending of this.#pendingEdits.splice(0)) {
      try {
        if (pending.occasion === this.#occasion) this.write(pending.action, pending.onRefused);
        else pending.onRefused(TOO_LATE_TEXT);
      } catch (error) {
        if (!(error instanceof EditRefused)) throw error;
        pending.onRefused(error.message);
      }
    }
  }
}

/**
 * Makes the edits in order, and stops at the first that's refused. Resolves once the earlier ones are acknowledged: to
 * null, or to the reason for the refusal.
 */
export async function editAll(
  node: Pick<Node, 'step'>,
  board: Pick<Board, 'edit'>,
  actions: readonly unknown[],
): Promise<string | null> {
  const acknowledged: Promise<void>[] = [];
  let refusal: string | null = null;
  node.step(() => {
    for (const action of actions) {
      const { promise, resolve } = deferred();
      try {
        board.edit(action, resolve);
      } catch (error) {
        if (!(error instanceof EditRefused)) throw error;
        refusal = error.message;
        return;
      }
      acknowledged.push(promise);
    }
  });
  await Promise.all(acknowledged);
  return refusal;
}

function deferred(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve!: () => void;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

/** Often enough for the projector to follow the class's typing. */
export const REPORT_EDITS_EVERY_MS: Milliseconds = 400;

/** Tells observers which edits this node has, after each change. The returned function tells them all of it again. */
export function reportKnownEdits(
  board: Board,
  node: Pick<Node, 'dispatch'>,
  { timers, mesh }: RoomConnection,
): () => void {
  let isWhole = false;
  const report = coalesced(
    timers,
    () => REPORT_EDITS_EVERY_MS * Math.floor(mesh.slowdown),
    () => {
      node.dispatch(() => {
        board.telemetry.recordSeenEdits(isWhole);
        isWhole = false;
      });
      // True would ask `coalesced` to run this again.
      return false;
    },
  );
  board.onChange(report);
  report();
  return () => {
    isWhole = true;
    report();
  };
}

// Everything that a tab needs for the shared board. It's a module of its own, so that it loads only on first use.

import type { Node } from '#src/node/runtime/node.ts';
import { type Board, boardOf } from '#src/protocols/board/board.ts';
import type { NodeProtocols } from '#src/protocols/node-protocols.ts';
import type { BoardEngineName } from '#src/protocols/merge/engine.ts';
import { EditRefused } from '#src/protocols/merge/edit.ts';
import { OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import type { BoardCrdt, RoomChoices } from '#src/room/choices.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { coalesced, type Timers } from '../../../platform/time/timers.ts';
import type { RoomConnection } from '../../connection/room-connection.ts';
import { EngineCache } from '../../loading/engine-cache.ts';
import { FETCH_AGAIN_MS, retryDownload } from '../../loading/fetch-again.ts';
import { BoardConsole, whyMissing } from './board-console.ts';
import { trackAuthorClocks, offsetsOf } from './clock-notes.ts';
import { offeredCrdt } from './crdt-offer.ts';

export interface BoardTab {
  readonly roomConnection: RoomConnection;
  readonly node: Node | null;
  readonly choices: RoomChoices;
  readonly lesson: { readonly boardEngines: readonly BoardEngineName[] | null } | null;
  readonly nameOf: (id: NodeId) => string;
  changed(): void;
}

/**
 * A tab's board, through all incarnations of its node. It runs last write wins and the CRDT that the teacher has chosen,
 * and during a lab also the engines that the lab counts with.
 *
 * Invariant: nobody gets the board until it runs these, because an edit only has operations for its author's engines.
 */
export class TabBoard {
  readonly #tab: BoardTab;
  readonly #engines: EngineCache;
  #running: { readonly node: Node; readonly board: Board; readonly onWatched: () => void } | null = null;
  /** The engines that were wanted when the board last got its engines, as one text. */
  #inUse = '';
  #isRetrying = false;

  constructor(tab: BoardTab) {
    this.#tab = tab;
    this.#engines = new EngineCache(OUR_ENGINES_BY_NAME, {
      onChange: () => {
        this.#useEngines();
        tab.changed();
      },
    });
  }

  /** Null while the node is down, or an engine is on its way. */
  get current(): Board | null {
    return this.#inUse === this.#wanted.join() ? this.#board : null;
  }

  /** The CRDT that people write in. Labs are written for ours. */
  get crdt(): BoardCrdt {
    return this.#tab.lesson?.boardEngines ? 'crdt' : this.#tab.choices.boardCrdt;
  }

  /** From 0 to 1. Null unless the board waits for a library that is being downloaded. */
  get progress(): number | null {
    return this.#wanted.flatMap((name) => this.#engines.progressOf(name) ?? [])[0] ?? null;
  }

  /** A sentence that says why this tab can't have the board. Null if it can. */
  get problem(): string | null {
    const failure = this.#engines.failureOf(this.crdt);
    if (failure === null) return null;
    const advice = failure.isFinal ? 'Ask your teacher to choose another CRDT.' : 'Try again when the server is back.';
    return `This board merges with ${ENGINE_WORDS[this.crdt].name}, which couldn’t be loaded: ${failure.failed}. ${advice}`;
  }

  /** For each further engine that the board goes without, a sentence that says why. */
  get missingEngines(): readonly string[] {
    return this.#wanted.flatMap((name) => whyMissing(this.#engines, name) ?? []);
  }

  /** Adds the board to a node, which may already be running. */
  addTo(node: Node, { timeSync }: NodeProtocols): void {
    const { timers, mesh } = this.#tab.roomConnection;
    const board = node.extend(() => {
      const added = node.add(boardOf([]));
      added.turnTo(this.#tab.choices.boardEdition);
      return added;
    });
    board.ownName = () => mesh.nameOf(mesh.self);
    trackAuthorClocks(board, () => offsetsOf(mesh.self, timeSync), timers);
    const repeatEdits = reportKnownEdits(board, node, timers);
    const repeatOffer = () => {
      const code = offeredCrdt(mesh.self);
      if (code !== null) node.dispatch(() => board.noteOffer(code));
    };
    // After a reload, the teacher's page may have begun to watch before the board was loaded.
    timers.after(REPORT_EDITS_EVERY_MS, repeatOffer);
    const onWatched = () => {
      repeatEdits();
      repeatOffer();
    };
    this.#running = { node, board, onWatched };
    this.#inUse = '';
    this.#loadEngines();
  }

  /** Call it when the room's choices have changed. */
  follow(): void {
    const board = this.#board;
    const { boardEdition } = this.#tab.choices;
    if (board && board.edition < boardEdition) this.#tab.node?.dispatch(() => board.turnTo(boardEdition));
    this.#loadEngines();
  }

  /** Resolves once the board has its engines. Rejects with `problem`, and the next call tries again. */
  async open(): Promise<void> {
    do {
      await Promise.all(this.#wanted.map((name) => this.#engines.load(name, { isNeeded: name === this.crdt })));
      if (this.problem !== null) throw new Error(this.problem);
      // The teacher may have chosen another meanwhile.
    } while (!this.#useEngines());
  }

  /** A teacher's page has begun to watch this node, perhaps after a reload. */
  watchedByTeacher(): void {
    this.#running?.onWatched();
  }

  consoleOf(board: Board): BoardConsole {
    return new BoardConsole(board, this.#engines, this.#tab.nameOf);
  }

  readonly editAll = editAll;

  get #board(): Board | null {
    return this.#running?.node === this.#tab.node ? this.#running.board : null;
  }

  get #wanted(): readonly BoardEngineName[] {
    const { lesson, choices } = this.#tab;
    return [...new Set(['lww', this.crdt, ...(lesson?.boardEngines ?? []), choices.boardCrdt] as const)];
  }

  #loadEngines(): void {
    if (this.#useEngines()) return;
    for (const name of this.#wanted) void this.#engines.load(name);
    void this.#openInTheEnd();
  }

  /** A simulated student has no button for trying again, and a real one may not press it. */
  async #openInTheEnd(): Promise<void> {
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    await retryDownload(this.#tab.roomConnection.timers, FETCH_AGAIN_MS, async () => {
      if (!this.#engines.failureOf(this.crdt)?.isFinal) await this.open();
    });
    this.#isRetrying = false;
  }

  /** Returns false, and changes nothing, if the board has to wait for one. */
  #useEngines(): boolean {
    const wanted = this.#wanted;
    if (this.#inUse === wanted.join()) return true;
    const isSettled = (name: BoardEngineName) =>
      this.#engines.get(name) !== undefined || (name !== this.crdt && this.#engines.failureOf(name) !== null);
    if (!wanted.every(isSettled)) return false;
    this.#inUse = wanted.join();
    this.#running?.board.use(wanted.flatMap((name) => this.#engines.get(name) ?? []));
    return true;
  }
}

/** Stops at the first edit that's rejected. Resolves once the others are acknowledged: to null, or to the reason. */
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

/** Tells observers which edits this node has. Returns a function to call when a teacher's page begins to watch. */
function reportKnownEdits(board: Board, node: Pick<Node, 'dispatch'>, timers: Timers): () => void {
  let repeatsEdits = true;
  const report = coalesced(
    timers,
    () => REPORT_EDITS_EVERY_MS,
    () => {
      node.dispatch(() => {
        if (repeatsEdits) board.noteOwnEditsAgain();
        repeatsEdits = false;
        board.noteHolding();
      });
      return false;
    },
  );
  board.onChange(report);
  report();
  return () => {
    repeatsEdits = true;
    report();
  };
}

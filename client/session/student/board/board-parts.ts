// Everything that a tab needs for the shared board. It's a module of its own, so that it loads only on first use.

import type { Node } from '#src/runtime/node.ts';
import { AutomergeEngine } from '#src/merge/automerge/automerge-engine.ts';
import { type Board, boardOf } from '#src/services/board/board.ts';
import type { Conflict, EngineName } from '#src/merge/engine.ts';
import { type BoardEngine, type EngineFactory, OUR_ENGINES } from '#src/merge/engines.ts';
import { type BoardAction, EditRefused, idOf, type EditId, type Scalar } from '#src/merge/edit.ts';
import type { Fate } from '#src/merge/comparison/ledger.ts';
import { plainState } from '#src/merge/plain-state.ts';
import { sentence } from '#src/merge/comparison/sentence.ts';
import { failureSentence } from '#src/merge/words.ts';
import { YjsEngine } from '#src/merge/yjs/yjs-engine.ts';
import type { TimeSync } from '#src/services/timesync/time-sync.ts';
import type { Json, Milliseconds, NodeId } from '#src/vocabulary.ts';
import type { DownloadProgress } from '../../../platform/wasm/fetch-bytes.ts';
import { loadAutomerge } from '../../../platform/wasm/load-automerge.ts';
import { CannotRunHere } from '../../../platform/wasm/load-once.ts';
import { coalesced, type Timers } from '../../../platform/time/timers.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { runInSlices } from '../../slices.ts';
import { trackAuthorClocks, offsetsOf } from './clock-notes.ts';
import { offeredCrdt } from './crdt-offer.ts';

interface BoardHost {
  readonly node: Node;
  readonly timeSync: TimeSync;
  readonly self: NodeId;
  readonly ownName: Board['ownName'];
  readonly timers: Timers;
}

export interface BoardParts {
  readonly definition: ReturnType<typeof boardOf>;
  readonly consoleOf: (board: Board, nameOf: (id: NodeId) => string) => BoardConsole;
  readonly editAll: typeof editAll;
  readonly startBackgroundTasks: typeof startBackgroundTasks;
  /** A sentence that says why an engine is missing. Null if none is. */
  readonly missingEngine: string | null;
}

const SMALL_ENGINES: readonly EngineFactory[] = [...OUR_ENGINES, (world) => new YjsEngine(world)];

/** If Automerge can't be loaded, the board works without it. */
export async function fetchEngines(
  timers: Timers,
  onProgress: (fetched: DownloadProgress) => void,
): Promise<BoardParts> {
  try {
    const automerge = await loadAutomerge(timers, onProgress);
    return partsOf([...SMALL_ENGINES, (world) => new AutomergeEngine(world, automerge)], null);
  } catch (error) {
    if (error instanceof CannotRunHere)
      return partsOf(SMALL_ENGINES, 'This browser can’t run Automerge, so your board uses the other ways of merging.');
    const reason = error instanceof Error ? error.message : String(error);
    return partsOf(
      SMALL_ENGINES,
      `This tab’s board goes without Automerge, which could not be loaded: ${reason}. Reload the page to try again.`,
    );
  }
}

function partsOf(engines: readonly EngineFactory[], missingEngine: string | null): BoardParts {
  return {
    definition: boardOf(engines),
    consoleOf: (board, nameOf) => new BoardConsole(board, nameOf, missingEngine),
    missingEngine,
    editAll,
    startBackgroundTasks,
  };
}

/** Starts tracking clocks and reporting edits. Returns a function to call when a teacher's page begins to watch. */
function startBackgroundTasks(board: Board, { node, timeSync, self, ownName, timers }: BoardHost): () => void {
  board.ownName = ownName;
  trackAuthorClocks(board, () => offsetsOf(self, timeSync), timers);
  const repeatEdits = reportKnownEdits(board, node, timers);
  const repeatOffer = () => {
    const code = offeredCrdt(self);
    if (code !== null) node.dispatch(() => board.noteOffer(code));
  };
  // After a reload, the teacher's page may have begun to watch before the board was loaded.
  timers.after(REPORT_EDITS_EVERY_MS, repeatOffer);
  return () => {
    repeatEdits();
    repeatOffer();
  };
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

interface EditReceipt {
  /** The console's name for an edit's id, which scripts rely on. */
  readonly intent: EditId;
  readonly at: Milliseconds;
}

interface LedgerEntryView {
  readonly intent: EditId;
  readonly do: BoardAction['do'];
  readonly key: string;
  readonly fate: Fate;
  readonly by: EditId | null;
  readonly sentence: string;
}

type LedgerView = Readonly<Record<Fate, number>> & { readonly entries: readonly LedgerEntryView[] };

type LedgerViews = { [engine: string]: LedgerView };

/** With more edits than this, `ledger()` works in slices, and returns a promise. */
const MAX_EDITS_AT_ONCE = 500;

function runToEnd<Result>(steps: Generator<void, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** `netsplit.board`. All values are JSON. */
export class BoardConsole {
  #board: Board;
  #nameOf: (id: NodeId) => string;
  #missingEngine: string | null;

  constructor(board: Board, nameOf: (id: NodeId) => string, missingEngine: string | null) {
    this.#board = board;
    this.#nameOf = nameOf;
    this.#missingEngine = missingEngine;
  }

  readonly set = (key: string, value: Scalar) => this.#edit({ do: 'set', key, value });
  readonly increment = (key: string, by = 1) => this.#edit({ do: 'increment', key, by });
  readonly add = (key: string, item: string) => this.#edit({ do: 'add', key, item });
  readonly remove = (key: string, item: string) => this.#edit({ do: 'remove', key, item });
  readonly type = (key: string, position: number, text: string) => this.#edit({ do: 'type', key, position, text });
  readonly erase = (key: string, position: number, count = 1) => this.#edit({ do: 'erase', key, position, count });
  /** Inserts into an ordered list. `add` is for sets. */
  readonly insert = (key: string, position: number, item: string) => this.#edit({ do: 'insert', key, position, item });
  readonly drop = (key: string, position: number) => this.#edit({ do: 'drop', key, position });
  readonly move = (key: string, from: number, to: number) => this.#edit({ do: 'move', key, from, to });

  engines(): readonly EngineName[] {
    return this.#board.workingEngineNames;
  }

  state(engine: EngineName): { [key: string]: Json } {
    return plainState(this.#engine(engine).engine.value());
  }

  conflicts(engine: EngineName): readonly Conflict[] {
    return this.#engine(engine).engine.conflicts();
  }

  /**
   * What became of each edit. For a long board that takes seconds, so it returns a promise and the node keeps running.
   */
  ledger(): LedgerViews | Promise<LedgerViews> {
    const steps = this.#ledgerInSteps();
    return this.#board.records.length > MAX_EDITS_AT_ONCE ? runInSlices(steps) : runToEnd(steps);
  }

  *#ledgerInSteps(): Generator<void, LedgerViews> {
    const views: LedgerViews = {};
    for (const name of this.#board.workingEngineNames) {
      // Looked up each time, because the board may be wiped between two steps.
      const fields = () => this.#engine(name).engine.fields();
      while (!this.#engine(name).keeper.prepare(fields)) yield;
      const ledger = this.#engine(name).keeper.ledger(fields());
      yield;
      const entries: LedgerEntryView[] = [];
      for (const entry of ledger.entries) {
        const { edit, fate, by } = entry;
        const { do: what, key } = edit.action;
        const explanation = sentence(entry, this.#nameOf);
        entries.push({ intent: idOf(edit), do: what, key, fate, by: by && idOf(by), sentence: explanation });
        yield;
      }
      views[name] = { ...ledger.counts, entries };
    }
    return views;
  }

  costs(): { [engine: string]: BoardEngine['costs'] } {
    return Object.fromEntries(this.#board.workingEngineNames.map((name) => [name, this.#engine(name).costs]));
  }

  #edit(action: BoardAction): EditReceipt {
    return { intent: this.#board.edit(action).edit, at: trueTime() };
  }

  #engine(name: EngineName) {
    const engine = this.#board.engine(name);
    const failure = engine?.engine.failure ?? null;
    if (failure !== null) throw new Error(failureSentence(name, failure));
    if (engine) return engine;
    if (name === 'automerge' && this.#missingEngine !== null) throw new Error(this.#missingEngine);
    const names = this.#board.workingEngineNames.join(', ');
    throw new Error(`There is no engine '${name}'. There are: ${names}.`);
  }
}

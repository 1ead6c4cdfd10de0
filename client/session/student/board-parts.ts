import type { Node } from '#src/runtime/node.ts';
import { AutomergeEngine } from '#src/merge/automerge/automerge-engine.ts';
import { type Board, boardOf } from '#src/services/board/board.ts';
import type { Conflict, EngineName } from '#src/merge/engine.ts';
import { type BoardEngine, type EngineFactory, OUR_ENGINES } from '#src/merge/engines.ts';
import { type BoardAction, EditRefused, idOf, type EditId, type Scalar } from '#src/merge/intent.ts';
import type { Fate } from '#src/merge/ledger.ts';
import { plainState } from '#src/merge/plain-state.ts';
import { sentence } from '#src/merge/sentence.ts';
import { YjsEngine } from '#src/merge/yjs/yjs-engine.ts';
import type { TimeSync } from '#src/services/timesync/time-sync.ts';
import type { Json, Milliseconds, NodeId } from '#src/vocabulary.ts';
import type { Fetched } from '../../platform/fetch-bytes.ts';
import { loadAutomerge } from '../../platform/load-automerge.ts';
import { soon, type Timers } from '../../platform/timers.ts';
import { trueTime } from '../../platform/true-time.ts';
import { trackAuthorClocks, offsetsOf } from './clock-notes.ts';

interface BoardHost {
  readonly node: Node;
  readonly timeSync: TimeSync;
  readonly self: NodeId;
  readonly timers: Timers;
}

export interface BoardParts {
  readonly definition: ReturnType<typeof boardOf>;
  readonly consoleOf: (board: Board, nameOf: (id: NodeId) => string) => BoardConsole;
  readonly editAll: typeof editAll;
  readonly accompany: typeof startBackgroundTasks;
  /** A sentence that says why an engine is missing. Null if none is. */
  readonly lacks: string | null;
}

const SMALL_ENGINES: readonly EngineFactory[] = [...OUR_ENGINES, (world) => new YjsEngine(world)];

/** If Automerge can't be loaded, the board works without it. */
export async function fetchEngines(timers: Timers, tell: (fetched: Fetched) => void): Promise<BoardParts> {
  try {
    const automerge = await loadAutomerge(timers, tell);
    return partsOf([...SMALL_ENGINES, (world) => new AutomergeEngine(world, automerge)], null);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return partsOf(
      SMALL_ENGINES,
      `This tab’s board goes without Automerge, which could not be loaded: ${why}. Reload the page to try again.`,
    );
  }
}

function partsOf(engines: readonly EngineFactory[], lacks: string | null): BoardParts {
  return {
    definition: boardOf(engines),
    consoleOf: (board, nameOf) => new BoardConsole(board, nameOf, lacks),
    lacks,
    editAll,
    accompany: startBackgroundTasks,
  };
}

/** Returns a function to call when a teacher's page begins to watch. */
function startBackgroundTasks(board: Board, { node, timeSync, self, timers }: BoardHost): () => void {
  trackAuthorClocks(board, () => offsetsOf(self, timeSync), timers);
  return reportHoldings(board, node, timers);
}

/** Stops at the first edit that's rejected. Resolves once the others are acknowledged: to null, or to the reason. */
export async function editAll(
  node: Pick<Node, 'step'>,
  board: Pick<Board, 'edit'>,
  deeds: readonly unknown[],
): Promise<string | null> {
  const acknowledged: Promise<void>[] = [];
  let refusal: string | null = null;
  node.step(() => {
    for (const deed of deeds) {
      const { promise, resolve } = promised();
      try {
        board.edit(deed, resolve);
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

function promised(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve!: () => void;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

/** Well below `KEPT_AWAY_MS`, so that an observer doesn't take an edit for late because its note was. */
export const HOLDING_EVERY_MS: Milliseconds = 400;

/** Tells observers which edits this node has. Returns a function to call when a teacher's page begins to watch. */
function reportHoldings(board: Board, node: Pick<Node, 'dispatch'>, timers: Timers): () => void {
  let repeatsEdits = true;
  const report = soon(
    timers,
    () => HOLDING_EVERY_MS,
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
  readonly intent: EditId;
  readonly at: Milliseconds;
}

interface ToldEntry {
  readonly intent: EditId;
  readonly do: BoardAction['do'];
  readonly key: string;
  readonly fate: Fate;
  readonly by: EditId | null;
  readonly sentence: string;
}

type LedgerView = Readonly<Record<Fate, number>> & { readonly entries: readonly ToldEntry[] };

type LedgerViews = { [engine: string]: LedgerView };

const MAX_EDITS_AT_ONCE = 500;

/** After this long, the tab's other tasks get their turn. */
const SLICE_MS: Milliseconds = 15;

function atOnce<Result>(steps: Generator<void, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

async function inSlices<Result>(steps: Generator<void, Result>): Promise<Result> {
  for (;;) {
    await new Promise((resume) => setTimeout(resume));
    for (const until = performance.now() + SLICE_MS; performance.now() < until;) {
      const step = steps.next();
      if (step.done) return step.value;
    }
  }
}

/** `netsplit.board`. All values are JSON. */
export class BoardConsole {
  #board: Board;
  #nameOf: (id: NodeId) => string;
  #lacks: string | null;

  constructor(board: Board, nameOf: (id: NodeId) => string, lacks: string | null) {
    this.#board = board;
    this.#nameOf = nameOf;
    this.#lacks = lacks;
  }

  readonly set = (key: string, value: Scalar) => this.#edit({ do: 'set', key, value });
  readonly increment = (key: string, by = 1) => this.#edit({ do: 'increment', key, by });
  readonly add = (key: string, item: string) => this.#edit({ do: 'add', key, item });
  readonly remove = (key: string, item: string) => this.#edit({ do: 'remove', key, item });
  readonly type = (key: string, position: number, text: string) => this.#edit({ do: 'type', key, position, text });
  readonly erase = (key: string, position: number, count = 1) => this.#edit({ do: 'erase', key, position, count });
  /** Into an ordered list. `add` is for sets. */
  readonly insert = (key: string, position: number, item: string) => this.#edit({ do: 'insert', key, position, item });
  readonly drop = (key: string, position: number) => this.#edit({ do: 'drop', key, position });
  readonly move = (key: string, from: number, to: number) => this.#edit({ do: 'move', key, from, to });

  engines(): readonly EngineName[] {
    return this.#board.engineNames;
  }

  state(engine: EngineName): { [key: string]: Json } {
    return plainState(this.#engine(engine).engine.value());
  }

  conflicts(engine: EngineName): readonly Conflict[] {
    return this.#engine(engine).engine.conflicts();
  }

  /** A long board's takes seconds. Then this returns a promise, and the node goes on running meanwhile. */
  ledger(): LedgerViews | Promise<LedgerViews> {
    const steps = this.#ledgerInSteps();
    return this.#board.records.length > MAX_EDITS_AT_ONCE ? inSlices(steps) : atOnce(steps);
  }

  *#ledgerInSteps(): Generator<void, LedgerViews> {
    const views: LedgerViews = {};
    for (const name of this.#board.engineNames) {
      // Asked for each time, because the board may be wiped between two steps.
      const fields = () => this.#engine(name).engine.fields();
      while (!this.#engine(name).keeper.prepare(fields)) yield;
      const ledger = this.#engine(name).keeper.ledger(fields());
      yield;
      const entries: ToldEntry[] = [];
      for (const entry of ledger.entries) {
        const { intent, fate, by } = entry;
        const { do: what, key } = intent.deed;
        const said = sentence(entry, this.#nameOf);
        entries.push({ intent: idOf(intent), do: what, key, fate, by: by && idOf(by), sentence: said });
        yield;
      }
      views[name] = { ...ledger.counts, entries };
    }
    return views;
  }

  costs(): { [engine: string]: BoardEngine['costs'] } {
    return Object.fromEntries(this.#board.engineNames.map((name) => [name, this.#engine(name).costs]));
  }

  #edit(deed: BoardAction): EditReceipt {
    return { intent: this.#board.edit(deed).intent, at: trueTime() };
  }

  #engine(name: EngineName) {
    const engine = this.#board.engine(name);
    if (engine) return engine;
    if (name === 'automerge' && this.#lacks !== null) throw new Error(this.#lacks);
    const names = this.#board.engineNames.join(', ');
    throw new Error(`There is no engine '${name}'. There are: ${names}.`);
  }
}

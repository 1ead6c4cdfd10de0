import type { Board } from '#src/protocols/board/board.ts';
import { type BoardEngineName, type Conflict, BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import type { BoardEngine } from '#src/protocols/merge/engines.ts';
import { type BoardAction, editIdOf, type EditId, type Scalar } from '#src/protocols/merge/edit.ts';
import type { EditFate } from '#src/protocols/merge/comparison/ledger.ts';
import { type MergeResult, mergeResultOf, Replay } from '#src/protocols/merge/comparison/replay.ts';
import { plainState } from '#src/protocols/merge/plain-state.ts';
import { fateSentence } from '#src/protocols/merge/comparison/sentence.ts';
import { ENGINE_WORDS, failureSentence } from '#src/protocols/merge/words.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { runInSlices, runToEnd } from '../../../platform/time/slices.ts';
import type { EngineCache } from '../../loading/engine-cache.ts';

/**
 * The board is a document that the whole class edits. Its edits are merged in several ways, such as by last write wins
 * or by a CRDT, and each way is an engine. An engine's ledger says what became of each edit: that edit's fate.
 */

interface EditReceipt {
  /** The console's name for an edit's id, which scripts rely on. */
  readonly intent: EditId;
  readonly at: Milliseconds;
}

interface LedgerEntryView {
  /** The edit's id. */
  readonly intent: EditId;
  readonly do: BoardAction['do'];
  readonly key: string;
  readonly fate: EditFate;
  /** The other edit that caused this fate, such as by overwriting this one. */
  readonly by: EditId | null;
  readonly sentence: string;
}

/** How many edits had each fate, and an entry for each edit. */
type LedgerView = Readonly<Record<EditFate, number>> & { readonly entries: readonly LedgerEntryView[] };

type LedgerViews = { [engine: string]: LedgerView };

/** With more edits than this to go through, a call pauses now and then to let the node run, and returns a promise. */
const MAX_EDITS_AT_ONCE = 500;

/**
 * For engines that a board doesn't run: replays of its log of edits (`records`). The key is the log, which is replaced
 * when the board is wiped.
 */
const REPLAYS = new WeakMap<Board['records'], Map<BoardEngineName, Replay>>();

interface ConsoleEngine {
  readonly merged: MergeResult;
  readonly costs: () => BoardEngine['costs'];
}

/**
 * `netsplit.board` in the browser's console. All values are JSON. It answers for all of `BOARD_ENGINES`, and replays
 * the board's edits through those that the board doesn't run.
 */
export class BoardConsole {
  #board: Board;
  #nameOf: (id: NodeId) => string;
  #engines: EngineCache;

  constructor(board: Board, engines: EngineCache, nameOf: (id: NodeId) => string) {
    this.#board = board;
    this.#nameOf = nameOf;
    this.#engines = engines;
  }

  readonly set = (key: string, value: Scalar) => this.#edit({ do: 'set', key, value });
  readonly increment = (key: string, by = 1) => this.#edit({ do: 'increment', key, by });
  readonly add = (key: string, item: string) => this.#edit({ do: 'add', key, item });
  readonly remove = (key: string, item: string) => this.#edit({ do: 'remove', key, item });
  readonly type = (key: string, position: number, text: string) => this.#edit({ do: 'type', key, position, text });
  readonly erase = (key: string, position: number, count = 1) => this.#edit({ do: 'erase', key, position, count });
  /** `insert`, `drop` and `move` are for ordered lists, while `add` and `remove` are for sets. */
  readonly insert = (key: string, position: number, item: string) => this.#edit({ do: 'insert', key, position, item });
  readonly drop = (key: string, position: number) => this.#edit({ do: 'drop', key, position });
  readonly move = (key: string, from: number, to: number) => this.#edit({ do: 'move', key, from, to });

  /** The names of the engines, without those that have failed or couldn't be loaded. */
  engines(): readonly BoardEngineName[] {
    const hasStopped = (name: BoardEngineName) => Boolean(this.#board.engine(name)?.engine.failure);
    return BOARD_ENGINES.filter((name) => !hasStopped(name) && this.#engines.failureOf(name) === null);
  }

  state(name: BoardEngineName) {
    return this.#read(name, (engine): { [key: string]: Json } => plainState(engine.value()));
  }

  conflicts(name: BoardEngineName) {
    return this.#read(name, (engine): readonly Conflict[] => engine.conflicts());
  }

  ledger(): LedgerViews | Promise<LedgerViews> {
    return this.#run(BOARD_ENGINES, this.#board.records.length, this.#ledgerInSteps());
  }

  costs() {
    return this.#run(BOARD_ENGINES, this.#backlogOf(BOARD_ENGINES), this.#costsInSteps());
  }

  #read<Reading>(name: BoardEngineName, read: (engine: MergeResult['engine']) => Reading): Reading | Promise<Reading> {
    if (!BOARD_ENGINES.includes(name))
      throw new Error(`There is no engine '${name}'. There are: ${this.engines().join(', ')}.`);
    return this.#run([name], this.#backlogOf([name]), this.#readInSteps(name, read));
  }

  /** Runs `steps` at once, unless a library has to be downloaded, or the work would hold up the node. */
  #run<Result>(names: readonly BoardEngineName[], editCount: number, steps: Generator<void, Result>) {
    const unloaded = names.filter((name) => !this.#engines.get(name) && this.#engines.failureOf(name) === null);
    if (unloaded.length === 0 && editCount <= MAX_EDITS_AT_ONCE) return runToEnd(steps);
    return Promise.all(unloaded.map((name) => this.#engines.load(name))).then(() => runInSlices(steps));
  }

  /** The most edits that one of these engines still has to replay. */
  #backlogOf(names: readonly BoardEngineName[]): number {
    const { records } = this.#board;
    const replayedCount = (name: BoardEngineName) => REPLAYS.get(records)?.get(name)?.length ?? 0;
    return Math.max(...names.map((name) => (this.#board.engine(name) ? 0 : records.length - replayedCount(name))));
  }

  *#readInSteps<Reading>(
    name: BoardEngineName,
    read: (engine: MergeResult['engine']) => Reading,
  ): Generator<void, Reading> {
    const missingReason = missingEngineText(this.#engines, name);
    if (missingReason !== null) throw new Error(missingReason);
    const { merged } = yield* this.#caughtUpEngine(name);
    const reading = read(merged.engine);
    if (merged.failure !== null) throw new Error(failureSentence(name, merged.failure));
    return reading;
  }

  *#ledgerInSteps(): Generator<void, LedgerViews> {
    const views: LedgerViews = {};
    for (const name of this.engines()) {
      const { merged } = yield* this.#caughtUpEngine(name);
      const { engine, ledgerKeeper } = merged;
      // Each call of `prepare` does a slice of the work, and returns true when little is left.
      while (!ledgerKeeper.prepare(() => engine.fields())) yield;
      const ledger = ledgerKeeper.ledger(engine.fields());
      yield;
      const entries: LedgerEntryView[] = [];
      for (const entry of ledger.entries) {
        const { edit, fate, cause } = entry;
        const { do: actionType, key } = edit.action;
        entries.push({
          intent: editIdOf(edit),
          do: actionType,
          key,
          fate,
          by: cause && editIdOf(cause),
          sentence: fateSentence(entry, this.#nameOf),
        });
        yield;
      }
      if (merged.failure === null) views[name] = { ...ledger.counts, entries };
    }
    return views;
  }

  *#costsInSteps(): Generator<void, { [engine: string]: BoardEngine['costs'] }> {
    const costs: { [engine: string]: BoardEngine['costs'] } = {};
    for (const name of this.engines()) costs[name] = (yield* this.#caughtUpEngine(name)).costs();
    return costs;
  }

  /** The board's own engine, or a replay that has caught up with its log. */
  *#caughtUpEngine(name: BoardEngineName): Generator<void, ConsoleEngine> {
    const { records, self } = this.#board;
    const running = this.#board.engine(name);
    if (running) return { merged: mergeResultOf(running, records), costs: () => running.costs };
    const replays = REPLAYS.get(records) ?? new Map<BoardEngineName, Replay>();
    const replay = replays.get(name) ?? new Replay(this.#engines.get(name)!, () => performance.now());
    REPLAYS.set(records, replays.set(name, replay));
    while (replay.length < records.length) {
      const { edit, hybridTime } = records[replay.length]!;
      replay.add(edit, hybridTime);
      yield;
    }
    return { merged: replay.read(), costs: () => replay.costsAt(self) };
  }

  #edit(action: BoardAction): EditReceipt {
    return { intent: this.#board.edit(action).edit, at: trueTime() };
  }
}

/** Tells the student why their board runs without this engine. Null unless its download has failed. */
function missingEngineText(engines: EngineCache, name: BoardEngineName): string | null {
  const failure = engines.failureOf(name);
  if (failure === null) return null;
  const library = ENGINE_WORDS[name].name;
  return failure.isFinal
    ? `This browser can’t run ${library}, so your board uses the other ways of merging.`
    : `This tab’s board goes without ${library}, which could not be loaded: ${failure.failed}. Reload the page to try again.`;
}

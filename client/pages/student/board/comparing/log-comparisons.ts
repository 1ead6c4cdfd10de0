import { needsAligning, replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
import { compare, type Comparison } from '#src/protocols/merge/comparison/comparison.ts';
import {
  type MergeResult,
  mergeResultOf,
  READER_REPLICA,
  type Replay,
} from '#src/protocols/merge/comparison/replay.ts';
import { fieldIdOf } from '#src/protocols/merge/edit.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { BoardEngine, type EngineFactory } from '#src/protocols/merge/engines.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import type { EngineCache } from '../../../../session/loading/engine-cache.ts';
import type { ComparisonRequest, LedgerExcerpt, LedgerRequest } from './requests.ts';

/**
 * Compares merge engines (last write wins, and several CRDTs) on a copy of a node's log of edits. For an engine that
 * the board runs, the log has the real operations, and a read-only replica applies them. For any other, the edits are
 * replayed on a simulated replica for each author. That's slow, so this class runs in a worker.
 */
export class LogComparisons {
  readonly #engines: EngineCache;
  #records: LoggedEdit[] = [];
  readonly #replays = new Map<EngineName, Replay>();
  /** For each engine that the board runs: its read-only replica, and how many of `#records` it has applied. */
  readonly #readers = new Map<EngineName, { readonly reader: BoardEngine; receivedCount: number }>();

  /** @param engines must already have loaded every engine that a request names */
  constructor(engines: EngineCache) {
    this.#engines = engines;
  }

  /** @param startIndex the index of the first of `records` in the log. 0 starts over, with the log of a new board */
  add(startIndex: number, records: readonly LoggedEdit[]): void {
    if (startIndex === 0) this.#clear();
    for (const record of records) this.#records.push(record);
  }

  compare({ engines, runningEngines, options }: ComparisonRequest): Comparison {
    const merged = engines.map((name) => this.#mergeWith(name, runningEngines));
    // 'crdt' is Netsplit's own CRDT. It keeps tombstones, so it knows where a letter stood that another engine lost.
    return compare(merged, this.#mergeWith('crdt', runningEngines).engine, options);
  }

  /** From one engine's ledger of what became of each edit, lists those with one fate. Null if the engine has thrown. */
  ledger({ engine: name, runningEngines, fate, omittedFieldIds, limit }: LedgerRequest): LedgerExcerpt | null {
    const merged = this.#mergeWith(name, runningEngines);
    const { counts, entries } = merged.ledgerKeeper.ledger(merged.engine.fields());
    if (merged.failure !== null) return null;
    const matching = entries.filter(
      (entry) => entry.fate === fate && !omittedFieldIds.has(fieldIdOf(entry.edit.action)),
    );
    return { counts, entries: matching.slice(-limit).reverse(), omittedCount: Math.max(0, matching.length - limit) };
  }

  /** @param running the engines that the board itself runs */
  #mergeWith(name: EngineName, running: readonly EngineName[]): MergeResult {
    const engineFactory = this.#engines.get(name)!;
    // Last write wins is replayed even if the board runs it. It loses text, so the positions in later edits, which were
    // counted in the CRDT's text, must be aligned with its own.
    if (running.includes(name) && !needsAligning(name)) return this.#mergeRecordedOperations(name, engineFactory);
    const replay = this.#replays.get(name) ?? replayFor(engineFactory, name);
    this.#replays.set(name, replay);
    for (const { edit, hybridTime } of this.#records.slice(replay.length)) replay.add(edit, hybridTime);
    return replay.read();
  }

  #mergeRecordedOperations(name: EngineName, engineFactory: EngineFactory): MergeResult {
    // A reader never writes, so both its clocks can stay at 0.
    const newReader = () => new BoardEngine(engineFactory({ self: READER_REPLICA, wallClock: () => 0 }), () => 0);
    const cached = this.#readers.get(name) ?? { reader: newReader(), receivedCount: 0 };
    this.#readers.set(name, cached);
    cached.reader.receiveAll(this.#records.slice(cached.receivedCount));
    cached.receivedCount = this.#records.length;
    return mergeResultOf(cached.reader, this.#records);
  }

  #clear(): void {
    for (const replay of this.#replays.values()) replay.dispose();
    for (const { reader } of this.#readers.values()) reader.engine.dispose();
    this.#replays.clear();
    this.#readers.clear();
    this.#records = [];
  }
}

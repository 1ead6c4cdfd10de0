import { needsAligning, replayFor } from '#src/protocols/merge/comparison/aligned-replay.ts';
import { compare, type Comparison } from '#src/protocols/merge/comparison/comparison.ts';
import { type Merged, mergedOf, READER, type Replay } from '#src/protocols/merge/comparison/replay.ts';
import { fieldOf } from '#src/protocols/merge/edit.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { BoardEngine, type EngineFactory } from '#src/protocols/merge/engines.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import type { EngineCache } from '../../../../session/loading/engine-cache.ts';
import type { ComparisonRequest, LedgerExcerpt, LedgerRequest } from './requests.ts';

/**
 * Compares the ways of merging on a copy of a node's log. An engine that the board runs gets the real operations, as the
 * board's own has. Any other is replayed at each author's node. That takes long, so it runs in a worker.
 */
export class LogComparisons {
  readonly #engines: EngineCache;
  #records: LoggedEdit[] = [];
  readonly #replays = new Map<EngineName, Replay>();
  readonly #readers = new Map<EngineName, { readonly reader: BoardEngine; count: number }>();

  /** @param engines must have loaded those that a request names */
  constructor(engines: EngineCache) {
    this.#engines = engines;
  }

  /** @param from the index of the first of these in the log. From 0 on, they're another board's */
  add(from: number, records: readonly LoggedEdit[]): void {
    if (from === 0) this.#clear();
    for (const record of records) this.#records.push(record);
  }

  compare({ engines, running, options }: ComparisonRequest): Comparison {
    const merged = engines.map((name) => this.#merged(name, running));
    return compare(merged, this.#merged('crdt', running).engine, options);
  }

  /** Null if the engine has stopped. */
  ledger({ engine: name, running, fate, leftOut, limit }: LedgerRequest): LedgerExcerpt | null {
    const merged = this.#merged(name, running);
    const { counts, entries } = merged.keeper.ledger(merged.engine.fields());
    if (merged.failure !== null) return null;
    const matching = entries.filter((entry) => entry.fate === fate && !leftOut.has(fieldOf(entry.edit.action)));
    return { counts, newest: matching.slice(-limit).reverse(), more: Math.max(0, matching.length - limit) };
  }

  #merged(name: EngineName, running: readonly EngineName[]): Merged {
    const make = this.#engines.get(name)!;
    if (running.includes(name) && !needsAligning(name)) return this.#received(name, make);
    const replay = this.#replays.get(name) ?? replayFor(make, name);
    this.#replays.set(name, replay);
    for (const { edit, hybrid } of this.#records.slice(replay.length)) replay.add(edit, hybrid);
    return replay.read();
  }

  #received(name: EngineName, make: EngineFactory): Merged {
    const newReader = () => new BoardEngine(make({ self: READER, wallClock: () => 0 }), () => 0);
    const kept = this.#readers.get(name) ?? { reader: newReader(), count: 0 };
    this.#readers.set(name, kept);
    kept.reader.receiveAll(this.#records.slice(kept.count));
    kept.count = this.#records.length;
    return mergedOf(kept.reader, this.#records);
  }

  #clear(): void {
    for (const replay of this.#replays.values()) replay.dispose();
    for (const { reader } of this.#readers.values()) reader.engine.dispose();
    this.#replays.clear();
    this.#readers.clear();
    this.#records = [];
  }
}

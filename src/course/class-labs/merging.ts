import type { EditRecord } from '../../protocols/merge/comparison/ledger.ts';
import { READER_REPLICA, Replay } from '../../protocols/merge/comparison/replay.ts';
import type { Edit } from '../../protocols/merge/edit.ts';
import { type MergeEngine } from '../../protocols/merge/engine.ts';
import { BoardEngine, type EngineFactory } from '../../protocols/merge/engines.ts';
import { LastWriteWins } from '../../protocols/merge/last-write-wins.ts';

/**
 * Merges a round's edits on the teacher's page. Last write wins gets the operations that the authors signed, as on every
 * phone. No phone runs all the libraries, so the edits are replayed in those. The generators pause after each edit.
 */

export const LIBRARY_NAMES = { yjs: 'Yjs', automerge: 'Automerge', loro: 'Loro' };

/** Last write wins as a phone runs it: on the operations that the authors signed. */
export function newPhoneEngine(): BoardEngine {
  return new BoardEngine(new LastWriteWins('lww', { self: READER_REPLICA, wallClock: () => 0 }), () => 0);
}

/** The engine of a phone that has received these edits. */
export function* lastWriteWinsOf(records: readonly EditRecord[]): Generator<void, MergeEngine> {
  const phone = newPhoneEngine();
  for (const record of records) {
    phone.receiveAll([record]);
    yield;
  }
  return phone.engine;
}

/** Gives the edits to each engine, and reads it. An engine that throws is left out. */
export function* readEach<Name, Reading>(
  engines: ReadonlyMap<Name, EngineFactory>,
  edits: readonly Edit[],
  read: (engine: MergeEngine) => Reading,
): Generator<void, ({ readonly engine: Name } & Reading)[]> {
  const readings = [];
  for (const [engine, createEngine] of engines) {
    const replay = yield* replayed(createEngine, edits);
    const merged = replay.read();
    const reading = read(merged.engine);
    if (merged.failure === null) readings.push({ engine, ...reading });
    replay.dispose();
  }
  return readings;
}

function* replayed(createEngine: EngineFactory, edits: readonly Edit[]): Generator<void, Replay> {
  const replay = new Replay(createEngine);
  for (const edit of edits) {
    replay.add(edit);
    yield;
  }
  return replay;
}

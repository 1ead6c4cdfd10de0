import type { LoggedEdit } from '../../../protocols/board/log.ts';
import { appendOnly, replicaOf, thingOf } from '../../../protocols/board/shared-list.ts';
import { READER_REPLICA, Replay } from '../../../protocols/merge/comparison/replay.ts';
import { type EditId, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import { hasSeenAll } from '../../../node/clocks/vector-clock.ts';
import type { VersionVector } from '../../../node/replica.ts';
import type { MergeEngine } from '../../../protocols/merge/engine.ts';
import type { EngineFactory } from '../../../protocols/merge/engines.ts';

/** The projector's replica of the live class's list, in one engine. */
export interface ListReader {
  /**
   * @param records all edits so far, in causal order
   * @returns the things after those in `seen`, or null if that takes more calls to work out
   */
  read(records: readonly LoggedEdit[], seen: VersionVector): ReadonlySet<EditId> | null;
  dispose(): void;
}

/** Gives the engine the updates that the authors' own engines have made, as a node does. */
export class UpdateReader implements ListReader {
  readonly #factory: EngineFactory;
  #engine: MergeEngine | null = null;
  #seen: VersionVector = new Map();
  #replica: ReadonlySet<EditId> = new Set();

  constructor(factory: EngineFactory) {
    this.#factory = appendOnly(factory);
  }

  read(records: readonly LoggedEdit[], seen: VersionVector): ReadonlySet<EditId> {
    // No engine can take an edit back.
    if (!hasSeenAll(seen, this.#seen)) this.dispose();
    if (hasSeenAll(this.#seen, seen)) return this.#replica;
    const engine = (this.#engine ??= this.#factory({ self: READER_REPLICA, wallClock: () => 0 }));
    engine.inTransaction(() => {
      for (const { edit, effects } of records) {
        if (!hasSeenEdit(seen, edit) || hasSeenEdit(this.#seen, edit)) continue;
        for (const { engine: name, operation } of effects)
          if (name === engine.name && operation !== null) engine.receive(edit, operation);
      }
    });
    this.#seen = seen;
    return (this.#replica = replicaOf(engine));
  }

  dispose(): void {
    this.#engine?.dispose();
    [this.#engine, this.#seen, this.#replica] = [null, new Map(), new Set()];
  }
}

/** A replay gives every author a replica, so each edit may take long. The page gets to draw after this many. */
const REPLAYED_PER_READ = 4;

/** For an engine that the phones don't run: it makes each author's updates itself. */
export class ReplayReader implements ListReader {
  readonly #replay: Replay;
  #recordCount = 0;

  constructor(factory: EngineFactory) {
    this.#replay = new Replay(factory);
  }

  read(records: readonly LoggedEdit[], seen: VersionVector): ReadonlySet<EditId> | null {
    const due = records.slice(this.#recordCount, this.#recordCount + REPLAYED_PER_READ);
    for (const { edit } of due) if (thingOf(edit)) this.#replay.add(edit);
    this.#recordCount += due.length;
    if (records.slice(this.#recordCount).some(({ edit }) => hasSeenEdit(seen, edit))) return null;
    return replicaOf(this.#replay.read(seen).engine);
  }

  dispose(): void {
    this.#replay.dispose();
  }
}

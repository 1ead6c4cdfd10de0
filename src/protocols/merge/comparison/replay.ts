import type { HybridTime } from '../../../node/clocks/hybrid.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { MergeEngine } from '../engine.ts';
import { BoardEngine, type EngineFactory } from '../engines.ts';
import { hasSeenEdit, type Edit } from '../edit.ts';
import { replicaKeyOf, type Replica, type ReplicaKey, type VersionVector } from '../../../node/replica.ts';
import type { EditRecord, LedgerKeeper } from './ledger.ts';

/** A merge engine (a way of merging, such as last write wins or Yjs) after it has received some edits. */
export interface MergeResult {
  readonly engine: MergeEngine;
  /** Keeps the engine's ledger, which says of each edit whether it survived the merge. */
  readonly ledgerKeeper: LedgerKeeper;
  /** The edits, each with what it did on its author's board. */
  readonly records: readonly EditRecord[];
  /** The size of all operations on the wire, each counted once. */
  readonly sentBytes: number;
  readonly storedBytes: number;
  /** The error that has stopped the engine, or null. Any use of the engine can throw and stop it, so read this last. */
  readonly failure: string | null;
}

/** The id of the replicas that `Replay.read` makes. They never write, so this id never breaks a tie. */
export const READER_REPLICA = { node: 'zzzzzzzzzz', incarnation: 1 } as Replica;

interface ReplayedReplica {
  readonly boardEngine: BoardEngine;
  /** The edits that this replica has received from others. */
  readonly records: EditRecord[];
  /** How many of each author's edits this replica has, including its own. */
  readonly counts: Map<ReplicaKey, number>;
}

/**
 * Plays the shared board's edits again: through a merge engine that their authors didn't run, or in a page that only
 * observes. Each author gets a replica, which receives exactly what the author had seen before each edit. So the result
 * is what the class has got, or would have got, with this engine.
 */
export class Replay {
  readonly #factory: EngineFactory;
  readonly #records: EditRecord[] = [];
  /** By author: the indexes of its edits in `records`. */
  readonly #indexesByAuthor = new Map<ReplicaKey, number[]>();
  readonly #authorReplicas = new Map<ReplicaKey, ReplayedReplica>();
  readonly #readerReplicas = new Map<string, ReplayedReplica>();
  readonly #now: () => Milliseconds;
  /** The clock readings of the edit that is being replayed. All replicas' engines read these as their clocks. */
  #wallClockMs: Milliseconds = 0;
  #hybridTime: HybridTime | undefined;

  /** @param now a clock that never jumps, for measuring what the engine costs */
  constructor(factory: EngineFactory, now: () => Milliseconds = () => 0) {
    this.#factory = factory;
    this.#now = now;
  }

  get length(): number {
    return this.#records.length;
  }

  /**
   * Edits must come in causal order.
   *
   * @param hybridTime the author's hybrid logical clock, if the caller knows it
   */
  add(edit: Edit, hybridTime?: HybridTime): void {
    const authorReplica = this.#prepareAuthor(edit);
    this.#hybridTime = hybridTime;
    const key = replicaKeyOf(edit.author);
    const indexes = this.#indexesByAuthor.get(key) ?? [];
    indexes.push(this.#records.length);
    this.#indexesByAuthor.set(key, indexes);
    authorReplica.counts.set(key, indexes.length);
    this.#records.push({ edit, effects: [authorReplica.boardEngine.apply(edit)] });
  }

  /** The board of this edit's author: just before `add` is given the edit, or just after. */
  boardOf(edit: Edit): MergeEngine {
    return this.#prepareAuthor(edit).boardEngine.engine;
  }

  /**
   * The board of a reader who has these edits, or all if `seen` is null. It's only valid until the next call.
   *
   * @param readerName the reader's replica is kept under this name, so the next call only has to give it new edits
   */
  read(seen: VersionVector | null = null, readerName = ''): MergeResult {
    let reader = this.#readerReplicas.get(readerName);
    if (!reader || (seen !== null && this.#hasEditOutside(reader, seen))) {
      reader?.boardEngine.engine.dispose();
      this.#readerReplicas.set(readerName, (reader = this.#newReplica(READER_REPLICA)));
    }
    for (const record of this.#catchUp(reader, seen)) reader.boardEngine.ledgerKeeper.add(record);
    // If one author's replica has stopped, the reader lacks that author's edits.
    for (const { boardEngine } of this.#authorReplicas.values())
      if (boardEngine.engine.failure !== null) reader.boardEngine.engine.stop(boardEngine.engine.failure);
    return mergeResultOf(reader.boardEngine, reader.records);
  }

  /** What the engine would have cost at a node that has got these edits, in this order. */
  costsAt(self: Replica): BoardEngine['costs'] {
    const ownReplica = this.#replicaOf(self);
    this.#catchUp(ownReplica, null);
    return ownReplica.boardEngine.costs;
  }

  dispose(): void {
    for (const { boardEngine } of [...this.#authorReplicas.values(), ...this.#readerReplicas.values()])
      boardEngine.engine.dispose();
  }

  /** Sets the wall clock to the edit's, and returns its author's replica, with all edits that the author had seen. */
  #prepareAuthor(edit: Edit): ReplayedReplica {
    this.#wallClockMs = edit.wallClockMs;
    const authorReplica = this.#replicaOf(edit.author);
    this.#catchUp(authorReplica, edit.seen);
    return authorReplica;
  }

  #replicaOf(author: Replica): ReplayedReplica {
    const replica = this.#authorReplicas.get(replicaKeyOf(author)) ?? this.#newReplica(author);
    this.#authorReplicas.set(replicaKeyOf(author), replica);
    return replica;
  }

  #newReplica(self: Replica): ReplayedReplica {
    const engine = this.#factory({ self, wallClock: () => this.#wallClockMs, hybridTime: () => this.#hybridTime });
    return { boardEngine: new BoardEngine(engine, this.#now), records: [], counts: new Map() };
  }

  #hasEditOutside({ counts }: ReplayedReplica, seen: VersionVector): boolean {
    return [...counts].some(
      ([key, count]) => !hasSeenEdit(seen, this.#records[this.#indexesByAuthor.get(key)![count - 1]!]!.edit),
    );
  }

  /**
   * Gives a replica the edits in `seen` that it lacks, or all if `seen` is null, and returns them. It doesn't scan the
   * edits outside `seen`, which pile up for as long as the class is split.
   */
  #catchUp({ boardEngine, records, counts }: ReplayedReplica, seen: VersionVector | null): readonly EditRecord[] {
    const dueIndexes: number[] = [];
    for (const [key, indexes] of this.#indexesByAuthor) {
      const lastSeen = seen === null ? Infinity : (seen.get(key) ?? 0);
      let count = counts.get(key) ?? 0;
      while (count < indexes.length && this.#records[indexes[count]!]!.edit.number <= lastSeen) {
        dueIndexes.push(indexes[count]!);
        counts.set(key, ++count);
      }
    }
    const newRecords = dueIndexes.sort((a, b) => a - b).map((index) => this.#records[index]!);
    boardEngine.inTransaction(() => {
      for (const record of newRecords) {
        // A replay has one engine, so one effect. Its operation is the engine's encoding of the edit.
        const operation = record.effects[0]?.operation;
        if (operation) boardEngine.receive(record.edit, operation);
        records.push(record);
      }
    });
    return newRecords;
  }
}

/** @param edits in causal order */
export function replay(factory: EngineFactory, edits: readonly Edit[]): Replay {
  const result = new Replay(factory);
  for (const edit of edits) result.add(edit);
  return result;
}

export function mergeResultOf(boardEngine: BoardEngine, records: readonly EditRecord[]): MergeResult {
  return {
    engine: boardEngine.engine,
    ledgerKeeper: boardEngine.ledgerKeeper,
    records,
    // These are getters because `costs` is slow: a library such as Yjs saves its whole document for it.
    get sentBytes() {
      const { editBytes, receivedBytes } = boardEngine.costs;
      return editBytes + receivedBytes;
    },
    get storedBytes() {
      return boardEngine.costs.stateBytes;
    },
    get failure() {
      return boardEngine.engine.failure;
    },
  };
}

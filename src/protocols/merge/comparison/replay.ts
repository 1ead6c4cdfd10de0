import type { HybridTime } from '../../../node/clocks/hybrid.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { MergeEngine } from '../engine.ts';
import { BoardEngine, type EngineFactory } from '../engines.ts';
import { keyOf, knows, type Edit, type Replica, type ReplicaKey, type Seen } from '../edit.ts';
import type { EditRecord, LedgerKeeper } from './ledger.ts';

/** An engine that has got some edits, and what each of them did on its author's board. */
export interface Merged {
  readonly engine: MergeEngine;
  readonly keeper: LedgerKeeper;
  readonly records: readonly EditRecord[];
  /** The size of all operations on the wire, each counted once. */
  readonly sentBytes: number;
  readonly storedBytes: number;
  /** Why the engine was stopped, or null. Reading it can stop it, so ask for this last. */
  readonly failure: string | null;
}

/** The replica that only reads. It never writes, so its id never breaks a tie. */
export const READER = { node: 'zzzzzzzzzz', incarnation: 1 } as Replica;

interface ReplayedReplica {
  readonly replica: BoardEngine;
  /** The edits that it has received. */
  readonly records: EditRecord[];
  /** How many of each author's edits it has, including its own. */
  readonly counts: Map<ReplicaKey, number>;
}

/**
 * Plays edits again through an engine that their authors didn't have, or in a page that has no board. Each author gets a
 * replica, which receives exactly what the author had seen before each edit. So the result is what the class has got, or
 * would have got, with this engine.
 */
export class Replay {
  private readonly make: EngineFactory;
  private readonly records: EditRecord[] = [];
  /** Where each author's edits are among the records. */
  private readonly indexes = new Map<ReplicaKey, number[]>();
  private readonly authors = new Map<ReplicaKey, ReplayedReplica>();
  private readonly readers = new Map<string, ReplayedReplica>();
  private readonly now: () => Milliseconds;
  private wall: Milliseconds = 0;
  private hybrid: HybridTime | undefined;

  /** @param now a clock that never jumps, for measuring what the engine costs */
  constructor(make: EngineFactory, now: () => Milliseconds = () => 0) {
    this.make = make;
    this.now = now;
  }

  get length(): number {
    return this.records.length;
  }

  /**
   * Edits must come in causal order.
   *
   * @param hybrid what its author's hybrid clock read. A node's log has that, but an observer doesn't
   */
  add(edit: Edit, hybrid?: HybridTime): void {
    const author = this.authorOf(edit);
    this.hybrid = hybrid;
    const key = keyOf(edit.author);
    const indexes = this.indexes.get(key) ?? [];
    indexes.push(this.records.length);
    this.indexes.set(key, indexes);
    author.counts.set(key, indexes.length);
    this.records.push({ edit, effects: [author.replica.apply(edit)] });
  }

  /** The board of this edit's author: just before `add` is given the edit, or just after. */
  boardOf(edit: Edit): MergeEngine {
    return this.authorOf(edit).replica.engine;
  }

  /**
   * The board of somebody who has these edits, or all if `seen` is null. It's only valid until the next call.
   *
   * @param name names the reader. A reader that is asked again only has to get what is new
   */
  read(seen: Seen | null = null, name = ''): Merged {
    let reader = this.readers.get(name);
    if (!reader || (seen !== null && this.isBeyond(reader, seen))) {
      reader?.replica.engine.dispose();
      this.readers.set(name, (reader = this.newReplica(READER)));
    }
    for (const record of this.catchUp(reader, seen)) reader.replica.keeper.add(record);
    // If one author's replica has stopped, the reader lacks that author's edits.
    for (const { replica } of this.authors.values())
      if (replica.engine.failure !== null) reader.replica.engine.stop(replica.engine.failure);
    return mergedOf(reader.replica, reader.records);
  }

  /** What the engine would have cost at a node that has got these edits, in this order. */
  costsAt(self: Replica): BoardEngine['costs'] {
    const own = this.replicaOf(self);
    this.catchUp(own, null);
    return own.replica.costs;
  }

  dispose(): void {
    for (const { replica } of [...this.authors.values(), ...this.readers.values()]) replica.engine.dispose();
  }

  private authorOf(edit: Edit): ReplayedReplica {
    this.wall = edit.wall;
    const author = this.replicaOf(edit.author);
    this.catchUp(author, edit.seen);
    return author;
  }

  private replicaOf(author: Replica): ReplayedReplica {
    const replica = this.authors.get(keyOf(author)) ?? this.newReplica(author);
    this.authors.set(keyOf(author), replica);
    return replica;
  }

  private newReplica(self: Replica): ReplayedReplica {
    const engine = this.make({ self, wallClock: () => this.wall, hybridTime: () => this.hybrid });
    return { replica: new BoardEngine(engine, this.now), records: [], counts: new Map() };
  }

  /** Whether a replica has an edit that isn't in `seen`. */
  private isBeyond({ counts }: ReplayedReplica, seen: Seen): boolean {
    return [...counts].some(([key, count]) => !knows(seen, this.records[this.indexes.get(key)![count - 1]!]!.edit));
  }

  /**
   * Gives a replica the edits in `seen` that it lacks, or all if `seen` is null, and returns them. It doesn't look at the
   * others, which pile up for as long as a class is split.
   */
  private catchUp({ replica, records, counts }: ReplayedReplica, seen: Seen | null): readonly EditRecord[] {
    const due: number[] = [];
    for (const [key, indexes] of this.indexes) {
      const lastSeen = seen === null ? Infinity : (seen.get(key) ?? 0);
      let count = counts.get(key) ?? 0;
      while (count < indexes.length && this.records[indexes[count]!]!.edit.number <= lastSeen) {
        due.push(indexes[count]!);
        counts.set(key, ++count);
      }
    }
    const fresh = due.sort((a, b) => a - b).map((index) => this.records[index]!);
    replica.inTransaction(() => {
      for (const record of fresh) {
        const bytes = record.effects[0]?.bytes;
        if (bytes) replica.receive(record.edit, bytes);
        records.push(record);
      }
    });
    return fresh;
  }
}

/** @param edits in causal order */
export function replay(make: EngineFactory, edits: readonly Edit[]): Replay {
  const played = new Replay(make);
  for (const edit of edits) played.add(edit);
  return played;
}

export function mergedOf(replica: BoardEngine, records: readonly EditRecord[]): Merged {
  return {
    engine: replica.engine,
    keeper: replica.keeper,
    records,
    // Libraries save their whole document for this, so it's only done if somebody asks.
    get sentBytes() {
      const { editBytes, receivedBytes } = replica.costs;
      return editBytes + receivedBytes;
    },
    get storedBytes() {
      return replica.costs.stateBytes;
    },
    get failure() {
      return replica.engine.failure;
    },
  };
}

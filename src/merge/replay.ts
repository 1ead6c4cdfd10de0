import type { Milliseconds } from '../vocabulary.ts';
import type { MergeEngine } from './engine.ts';
import { BoardEngine, type EngineFactory } from './engines.ts';
import { keyOf, knows, type Intent, type Replica, type ReplicaKey, type Seen } from './intent.ts';
import type { IntentRecord, LedgerKeeper } from './ledger.ts';

/** An engine that has got some edits, and what each of them did on its author's board. */
export interface Merged {
  readonly engine: MergeEngine;
  readonly keeper: LedgerKeeper;
  readonly records: readonly IntentRecord[];
  /** Of all operations, each counted once. */
  readonly sentBytes: number;
  readonly storedBytes: number;
}

/** Only reads, so its id decides nothing. */
const READER = { node: 'zzzzzzzzzz', life: 1 } as Replica;

interface Follower {
  readonly replica: BoardEngine;
  /** The edits that it has received. */
  readonly records: IntentRecord[];
  /** All others, in causal order. */
  unseen: IntentRecord[];
}

/**
 * Plays edits again through an engine that their authors didn't have, or in a page that has no board. Each author gets a
 * replica, which receives exactly what the author had seen before each edit. So the result is what the class has got, or
 * would have got, with this engine.
 */
export class Replay {
  private readonly make: EngineFactory;
  private readonly records: IntentRecord[] = [];
  private readonly authors = new Map<ReplicaKey, Follower>();
  private readonly readers = new Map<string, Follower>();
  private wall: Milliseconds = 0;

  constructor(make: EngineFactory) {
    this.make = make;
  }

  get length(): number {
    return this.records.length;
  }

  /** Edits must come in causal order. */
  add(intent: Intent): void {
    this.wall = intent.wall;
    const author = this.authors.get(keyOf(intent.author)) ?? this.newFollower(intent.author);
    this.authors.set(keyOf(intent.author), author);
    catchUp(author, intent.seen);
    const record = { intent, effects: [author.replica.apply(intent)] };
    this.records.push(record);
    for (const other of [...this.authors.values(), ...this.readers.values()])
      if (other !== author) other.unseen.push(record);
  }

  /**
   * The board of somebody who has these edits, or all if `seen` is null. It's only valid until the next call.
   *
   * @param name of a reader. One that is asked again only has to get what is new
   */
  read(seen: Seen | null = null, name = ''): Merged {
    let reader = this.readers.get(name);
    if (!reader || (seen !== null && reader.records.some(({ intent }) => !knows(seen, intent)))) {
      reader?.replica.engine.dispose();
      this.readers.set(name, (reader = this.newFollower(READER)));
    }
    for (const record of catchUp(reader, seen)) reader.replica.keeper.add(record);
    return mergedOf(reader.replica, reader.records);
  }

  dispose(): void {
    for (const { replica } of [...this.authors.values(), ...this.readers.values()]) replica.engine.dispose();
  }

  private newFollower(self: Replica): Follower {
    const engine = this.make({ self, wallClock: () => this.wall });
    return { replica: new BoardEngine(engine, () => 0), records: [], unseen: [...this.records] };
  }
}

/** Returns the edits that were new to it. */
function catchUp(follower: Follower, seen: Seen | null): readonly IntentRecord[] {
  const isDue = ({ intent }: IntentRecord) => seen === null || knows(seen, intent);
  const fresh = follower.unseen.filter(isDue);
  follower.replica.together(() => {
    for (const record of fresh) {
      const bytes = record.effects[0]?.bytes;
      if (bytes) follower.replica.receive(record.intent, bytes);
      follower.records.push(record);
    }
  });
  follower.unseen = follower.unseen.filter((record) => !isDue(record));
  return fresh;
}

/** @param intents in causal order */
export function replay(make: EngineFactory, intents: readonly Intent[]): Replay {
  const played = new Replay(make);
  for (const intent of intents) played.add(intent);
  return played;
}

export function mergedOf(replica: BoardEngine, records: readonly IntentRecord[]): Merged {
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
  };
}

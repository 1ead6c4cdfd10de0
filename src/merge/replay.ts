import type { Milliseconds } from '../vocabulary.ts';
import type { MergeEngine } from './engine.ts';
import { BoardEngine, type EngineFactory } from './engines.ts';
import { keyOf, knows, type Intent, type Replica, type ReplicaKey } from './intent.ts';
import type { IntentRecord } from './ledger.ts';

/** An engine that has got all edits, and what each of them did on its author's board. */
export interface Merged {
  readonly engine: MergeEngine;
  readonly records: readonly IntentRecord[];
  /** Of all operations, each counted once. */
  readonly sentBytes: number;
  readonly storedBytes: number;
}

/** Only reads, so its id decides nothing. */
const READER = { node: 'zzzzzzzzzz', life: 1 } as Replica;

/**
 * Plays edits again through an engine that their authors didn't have. Each author gets a replica, which receives
 * exactly what the author had seen before each edit. So the result is what the class would have got with this engine.
 *
 * @param intents in causal order. Call `engine.dispose()` when you no longer need the result
 */
export function replay(make: EngineFactory, intents: readonly Intent[]): Merged {
  let wall: Milliseconds = 0;
  const newReplica = (self: Replica) => new BoardEngine(make({ self, wallClock: () => wall }), () => 0);
  const deliver = (replica: BoardEngine, { intent, effects: [effect] }: IntentRecord): void => {
    if (effect?.bytes) replica.receive(intent, effect.bytes);
  };

  const records: IntentRecord[] = [];
  const reader = newReplica(READER);
  /** `unseen`: others' edits that it hasn't received yet, in causal order. */
  const authors = new Map<ReplicaKey, { readonly replica: BoardEngine; unseen: IntentRecord[] }>();
  for (const intent of intents) {
    ({ wall } = intent);
    const author = authors.get(keyOf(intent.author)) ?? { replica: newReplica(intent.author), unseen: [...records] };
    authors.set(keyOf(intent.author), author);
    for (const record of author.unseen) if (knows(intent.seen, record.intent)) deliver(author.replica, record);
    author.unseen = author.unseen.filter((record) => !knows(intent.seen, record.intent));

    const record = { intent, effects: [author.replica.apply(intent)] };
    records.push(record);
    deliver(reader, record);
    for (const other of authors.values()) if (other !== author) other.unseen.push(record);
  }
  for (const { replica } of authors.values()) replica.engine.dispose();
  return mergedOf(reader, records);
}

export function mergedOf(replica: BoardEngine, records: readonly IntentRecord[]): Merged {
  return {
    engine: replica.engine,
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

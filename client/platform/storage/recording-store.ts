import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { Tick } from '#src/node/clocks/vector-clock.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';

export interface RecordingInfo {
  readonly id: string;
  /** The version of the trace file that its lines are written for. */
  readonly format: number;
  readonly room: RoomCode;
  /** The page that records it. Two pages in one room make separate recordings. */
  readonly by: NodeId;
  readonly startedAt: Milliseconds;
  readonly updatedAt: Milliseconds;
  readonly events: number;
  /** How many summary lines it has. In these, a node counts the events that it left out. */
  readonly told: number;
  /** In characters. Nearly all of them take one byte. */
  readonly bytes: number;
  /** Events that were deleted to make room for newer ones. */
  readonly dropped: number;
  /** Its chunks are numbered from `first` up to, but not including, `next`. */
  readonly first: number;
  readonly next: number;
  /** The tick of each node's latest recorded event. */
  readonly newest: ReadonlyMap<NodeId, Tick>;
  readonly names: ReadonlyMap<NodeId, string>;
}

/** Lines of a trace file, without head and end. */
export interface Chunk {
  readonly text: string;
  readonly events: number;
  /** How many summary lines it has. In these, a node counts the events that it left out. */
  readonly told: number;
}

/** Recordings in IndexedDB, in chunks. Every promise rejects if the browser refuses access to its storage. */
export interface RecordingStore {
  list(): Promise<RecordingInfo[]>;
  /** Saves `info` and chunk `info.next - 1`, and deletes the `evicted` chunks, all in one transaction. */
  append(info: RecordingInfo, chunk: Chunk, evicted: readonly number[]): Promise<void>;
  chunk(id: string, number: number): Promise<Chunk | undefined>;
  delete(id: string): Promise<void>;
  close(): void;
}

const NAME = 'netsplit.recordings';

interface Schema extends DBSchema {
  recordings: { key: string; value: RecordingInfo };
  chunks: { key: [id: string, number: number]; value: Chunk };
}

export async function openRecordingStore(): Promise<RecordingStore> {
  const database = await openDB<Schema>(NAME, 1, {
    upgrade: (created) => {
      created.createObjectStore('recordings', { keyPath: 'id' });
      created.createObjectStore('chunks');
    },
  });
  return new DatabaseStore(database);
}

class DatabaseStore implements RecordingStore {
  #database: IDBPDatabase<Schema>;

  constructor(database: IDBPDatabase<Schema>) {
    this.#database = database;
  }

  list(): Promise<RecordingInfo[]> {
    return this.#database.getAll('recordings');
  }

  async append(info: RecordingInfo, chunk: Chunk, evicted: readonly number[]): Promise<void> {
    const transaction = this.#database.transaction(['recordings', 'chunks'], 'readwrite');
    const chunks = transaction.objectStore('chunks');
    await Promise.all([
      transaction.objectStore('recordings').put(info),
      chunks.put(chunk, [info.id, info.next - 1]),
      ...evicted.map((number) => chunks.delete([info.id, number])),
      transaction.done,
    ]);
  }

  chunk(id: string, number: number): Promise<Chunk | undefined> {
    return this.#database.get('chunks', [id, number]);
  }

  async delete(id: string): Promise<void> {
    const transaction = this.#database.transaction(['recordings', 'chunks'], 'readwrite');
    await Promise.all([
      transaction.objectStore('recordings').delete(id),
      transaction.objectStore('chunks').delete(IDBKeyRange.bound([id], [id, []])),
      transaction.done,
    ]);
  }

  close(): void {
    this.#database.close();
  }
}

import type { Face } from '#src/node/faces.ts';
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { Tick } from '#src/node/clocks/event-clock.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';

/**
 * Stores recordings in IndexedDB. A recording is the trace of a lesson, as one observing page has received it. It's
 * kept in chunks, which are joined into a trace file on export.
 */

export interface RecordingInfo {
  readonly id: string;
  /** The version of the trace file that its lines are written for. */
  readonly format: number;
  readonly room: RoomCode;
  /** The page that records it. Two pages in one room make separate recordings. */
  readonly recordedBy: NodeId;
  readonly startedAt: Milliseconds;
  readonly updatedAt: Milliseconds;
  readonly eventCount: number;
  /** How many summary lines it has. In a summary line, a node counts the events that it didn't report. */
  readonly summaryCount: number;
  /** Its size, counted in characters. Nearly all of them take one byte. */
  readonly bytes: number;
  /** Events that were deleted to make room for newer ones. */
  readonly droppedCount: number;
  /** Its chunks are numbered from `firstChunk` up to, but not including, `nextChunk`. */
  readonly firstChunk: number;
  readonly nextChunk: number;
  /** The chunks that have edits of the shared board. */
  readonly boardChunks: readonly number[];
  /** For each node, the tick of its latest recorded event: that event's place in the node's own order of events. */
  readonly latestTicks: ReadonlyMap<NodeId, Tick>;
  readonly names: ReadonlyMap<NodeId, string>;
  readonly faces: ReadonlyMap<NodeId, Face>;
}

/** Consecutive lines of a trace file, without the file's header and closing line. */
export interface RecordingChunk {
  readonly text: string;
  readonly eventCount: number;
  readonly summaryCount: number;
  readonly hasBoardTexts: boolean;
}

/** Every promise rejects if the browser refuses access to its storage. */
export interface RecordingStore {
  list(): Promise<RecordingInfo[]>;
  /** Saves `info` and chunk `info.nextChunk - 1`, and deletes the `evicted` chunks, all in one transaction. */
  append(info: RecordingInfo, chunk: RecordingChunk, evicted: readonly number[]): Promise<void>;
  chunk(id: string, chunkNumber: number): Promise<RecordingChunk | undefined>;
  delete(id: string): Promise<void>;
  close(): void;
}

const DATABASE_NAME = 'netsplit.recordings';

interface Schema extends DBSchema {
  recordings: { key: string; value: RecordingInfo };
  chunks: { key: [recordingId: string, chunkNumber: number]; value: RecordingChunk };
}

export async function openRecordingStore(): Promise<RecordingStore> {
  const database = await openDB<Schema>(DATABASE_NAME, 1, {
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

  async append(info: RecordingInfo, chunk: RecordingChunk, evicted: readonly number[]): Promise<void> {
    const transaction = this.#database.transaction(['recordings', 'chunks'], 'readwrite');
    const chunks = transaction.objectStore('chunks');
    await Promise.all([
      transaction.objectStore('recordings').put(info),
      chunks.put(chunk, [info.id, info.nextChunk - 1]),
      ...evicted.map((chunkNumber) => chunks.delete([info.id, chunkNumber])),
      transaction.done,
    ]);
  }

  chunk(id: string, chunkNumber: number): Promise<RecordingChunk | undefined> {
    return this.#database.get('chunks', [id, chunkNumber]);
  }

  async delete(id: string): Promise<void> {
    const transaction = this.#database.transaction(['recordings', 'chunks'], 'readwrite');
    await Promise.all([
      transaction.objectStore('recordings').delete(id),
      // IndexedDB sorts arrays after numbers, so this range covers all chunks of the recording.
      transaction.objectStore('chunks').delete(IDBKeyRange.bound([id], [id, []])),
      transaction.done,
    ]);
  }

  close(): void {
    this.#database.close();
  }
}

import { type DBSchema, deleteDB, type IDBPDatabase, openDB } from 'idb';
import type { Disk, DiskWrite } from '#src/node/runtime/environment.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { IdentityHolder } from '../identity/identity.ts';
import type { Timers } from '../time/timers.ts';
import { trueTime } from '../time/true-time.ts';
import { DiskFailure, type DiskProblem, diskProblemOf } from './disk-problem.ts';

/** Opening the database usually takes milliseconds, but up to a second while a class starts on one old laptop. */
const OPEN_TIMEOUT_MS: Milliseconds = 5_000;

interface StoredEntry {
  /** The key's rank by first write. A `Disk` must list keys in that order, but IndexedDB sorts them. */
  readonly order: number;
  readonly value: Json;
}

/**
 * The database's only store. The number in its name is the disk's format: raise it with every change of what a protocol
 * stores, because protocols trust what they load.
 */
const STORE_NAME = 'entries 3';

interface Schema extends DBSchema {
  /** The node's keys are strings. The numeric keys are fencing tokens that may no longer write. */
  [STORE_NAME]: { key: string | number; value: StoredEntry };
}

/** The dummy value that is stored under a fenced token. Only the key matters. */
const FENCE: StoredEntry = { order: 0, value: null };
/** The range of all string keys. IndexedDB sorts numbers before them. */
const nodeKeyRange = () => IDBKeyRange.lowerBound('');

type Database = IDBPDatabase<Schema>;

/**
 * A node's disk in IndexedDB. Only one transaction runs at a time; everything written during it goes into the next one
 * (group commit). So batches become durable in order, each as a whole, and a slow disk gets fewer, larger ones. On a
 * phone, a newer tab can take the disk over, and fences off the older ones. See ‘A node's disk’ in ../README.md.
 */
export class TabDisk implements Disk {
  /** Another version of Netsplit had written this disk, so it was emptied. */
  hadOtherFormat = false;
  #database: Database;
  /** How often the database had been taken over when this tab opened it. */
  #fencingToken = 0;
  /** Runs reads and writes one after the other. An operation and its retry are one task. */
  readonly #operations = new TaskQueue();
  readonly #timers: Timers;
  #onLost: (problem: DiskProblem) => void;
  /** The entries that were last read from the database, until `load` hands them to the node. */
  #loaded: [string, Json][] = [];
  #orderByKey = new Map<string, number>();
  #nextOrder = 0;
  /** The writes for the next transaction. Undefined deletes the key. */
  #queuedWrites = new Map<string, StoredEntry | undefined>();
  #queuedDoneCallbacks: (() => void)[] = [];
  #isWriting = false;
  #isClosed = false;

  private constructor(database: Database, timers: Timers, onLost: (problem: DiskProblem) => void) {
    this.#database = database;
    this.#timers = timers;
    this.#onLost = onLost;
  }

  /**
   * Rejects with a DiskFailure if the browser provides no storage. `onLost` is called at most once, if the disk fails
   * later.
   *
   * @param takesOver if true, tabs that have opened the disk before can no longer write to it
   */
  static async open(
    name: string,
    timers: Timers,
    onLost: (problem: DiskProblem) => void,
    takesOver = false,
  ): Promise<TabDisk> {
    const openOrCreate = () =>
      openDB<Schema>(name, 1, { upgrade: (created) => void created.createObjectStore(STORE_NAME) });
    let database = await openWithTimeout(timers, openOrCreate);
    const hadOtherFormat = !database.objectStoreNames.contains(STORE_NAME);
    if (hadOtherFormat) {
      database.close();
      database = await openWithTimeout(timers, () => deleteDB(name).then(openOrCreate));
    }
    const disk = new TabDisk(database, timers, onLost);
    disk.hadOtherFormat = hadOtherFormat;
    await disk.#readAll(async (opened) => void (disk.#fencingToken = await takeToken(opened, takesOver)));
    return disk;
  }

  load(): Iterable<readonly [string, Json]> {
    return this.#loaded.splice(0);
  }

  write(batch: readonly DiskWrite[], done: () => void): void {
    for (const { key, value } of batch) this.#queue(key, value);
    this.#queuedDoneCallbacks.push(done);
    if (!this.#isWriting) this.#writeQueued();
  }

  /**
   * Prepares for a restart of the node. Writes that haven't started are lost. `load` then returns what is durable, or
   * nothing if `keepContents` is false.
   */
  reset(keepContents: boolean): Promise<void> {
    this.#queuedWrites.clear();
    this.#queuedDoneCallbacks = [];
    return this.#readAll(async (database) => {
      if (!keepContents) await commit(database, this.#fencingToken, [[nodeKeyRange(), undefined]]);
    });
  }

  async #readAll(prepare: (database: Database) => Promise<void>): Promise<void> {
    try {
      const [keys, entries] = await this.#withRetry(async (database) => {
        await prepare(database);
        const { store, done } = database.transaction(STORE_NAME);
        return Promise.all([store.getAllKeys(nodeKeyRange()), store.getAll(nodeKeyRange()), done]);
      });
      this.#adoptEntries(keys as string[], entries);
    } catch (error) {
      this.close();
      throw new DiskFailure(diskProblemOf(error));
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#database.close();
  }

  #queue(key: string, value: Json | undefined): void {
    if (value === undefined) {
      this.#orderByKey.delete(key);
      this.#queuedWrites.set(key, undefined);
      return;
    }
    const order = this.#orderByKey.get(key) ?? this.#nextOrder++;
    this.#orderByKey.set(key, order);
    this.#queuedWrites.set(key, { order, value });
  }

  #adoptEntries(keys: readonly string[], entries: readonly StoredEntry[]): void {
    const sorted = keys.map((key, i) => ({ key, ...entries[i]! })).sort((a, b) => a.order - b.order);
    this.#loaded = sorted.map(({ key, value }) => [key, value]);
    this.#orderByKey = new Map(sorted.map(({ key, order }) => [key, order]));
    this.#nextOrder = (sorted.at(-1)?.order ?? -1) + 1;
  }

  #writeQueued(): void {
    if (this.#isClosed) return;
    const writes = this.#queuedWrites;
    const doneCallbacks = this.#queuedDoneCallbacks;
    this.#queuedWrites = new Map();
    this.#queuedDoneCallbacks = [];
    this.#isWriting = true;
    this.#withRetry((database) => commit(database, this.#fencingToken, [...writes])).then(
      () => {
        this.#isWriting = false;
        try {
          for (const done of doneCallbacks) done();
        } finally {
          if (this.#queuedDoneCallbacks.length > 0 && !this.#isWriting) this.#writeQueued();
        }
      },
      (error: unknown) => this.#fail(diskProblemOf(error)),
    );
  }

  /**
   * Runs `operation` once all earlier ones have ended. Safari closes the databases of a tab in the background, so after
   * a failure the database is opened again, and `operation` runs a second time. It must therefore be idempotent.
   */
  #withRetry<Result>(operation: (database: Database) => Promise<Result>): Promise<Result> {
    return this.#operations.add(async () => {
      try {
        return await operation(this.#database);
      } catch (error) {
        if (this.#isClosed || diskProblemOf(error) !== 'broken') throw error;
        await this.#reopen();
        return operation(this.#database);
      }
    });
  }

  async #reopen(): Promise<void> {
    const { name } = this.#database;
    this.#database.close();
    this.#database = await openWithTimeout(this.#timers, () =>
      // If the database has to be created, it was deleted. An empty one would hide that the node has lost its data.
      openDB<Schema>(name, 1, {
        upgrade(_created, _from, _to, creation) {
          creation.done.catch(() => {});
          creation.abort();
        },
      }),
    ).catch(() => Promise.reject(new DiskFailure('broken')));
    if (this.#isClosed) this.#database.close();
  }

  #fail(problem: DiskProblem): void {
    if (this.#isClosed) return;
    this.close();
    this.#onLost(problem);
  }
}

/**
 * Returns this tab's fencing token: the number of tokens that are fenced. A tab that takes over first fences the
 * current token, by storing it as a key.
 */
async function takeToken(database: Database, takesOver: boolean): Promise<number> {
  const fencedCount = await database.count(STORE_NAME, IDBKeyRange.upperBound(Infinity));
  if (!takesOver) return fencedCount;
  await database.add(STORE_NAME, FENCE, fencedCount);
  return fencedCount + 1;
}

/**
 * Writes in one transaction, which first adds the token as a key and deletes it again. If the token has been fenced,
 * that key exists, so adding it fails, and the whole transaction with it. Reading the key instead wouldn't do: a tab
 * that is frozen between the read and the write would block all others.
 *
 * @param writes each is a key or a range of keys, and the new entry. Undefined deletes
 */
async function commit(
  database: Database,
  token: number,
  writes: readonly (readonly [string | IDBKeyRange, StoredEntry | undefined])[],
): Promise<void> {
  const transaction = database.transaction(STORE_NAME, 'readwrite', { durability: 'strict' });
  const { store } = transaction;
  const requests = [
    store.add(FENCE, token),
    store.delete(token),
    ...writes.map(([key, entry]) => (entry === undefined ? store.delete(key) : store.put(entry, key))),
  ];
  transaction.commit();
  await Promise.all([...requests, transaction.done]);
}

async function openWithTimeout(timers: Timers, open: () => Promise<Database>): Promise<Database> {
  let hasTimedOut = false;
  return new Promise((resolve, reject) => {
    const cancel = timers.after(OPEN_TIMEOUT_MS, () => {
      hasTimedOut = true;
      reject(new DiskFailure('blocked'));
    });
    // If storage is forbidden, even reading `indexedDB` may throw.
    Promise.resolve()
      .then(open)
      .then(
        (database) => {
          cancel();
          if (hasTimedOut) database.close();
          else resolve(database);
        },
        (error: unknown) => {
          cancel();
          reject(new DiskFailure(diskProblemOf(error, 'refused')));
        },
      );
  });
}

/** The rest of this file deletes old disks. A tab can't clean up when it closes for good, so other tabs do it later. */

/** The start of the localStorage key that says when a disk was last used. The room and the id follow. */
const LAST_USED_PREFIX = 'netsplit.disk.';

/** A tab keeps its id from room to room, but needs a separate disk in each. */
export function diskName(room: RoomCode, id: NodeId): string {
  return `netsplit.node.${room}.${id}`;
}

export async function openNodeDisk(
  room: RoomCode,
  id: NodeId,
  timers: Timers,
  onLost: (problem: DiskProblem) => void,
  takesOver = false,
): Promise<TabDisk> {
  const disk = await TabDisk.open(diskName(room, id), timers, onLost, takesOver);
  markDiskInUse(room, id);
  return disk;
}

export function markDiskInUse(room: RoomCode, id: NodeId): void {
  try {
    // One entry per disk, so that tabs never overwrite each other's.
    localStorage.setItem(`${LAST_USED_PREFIX}${room}.${id}`, String(Math.round(trueTime())));
  } catch {
    // Storage is full. Then nobody will delete this disk, which does no harm.
  }
}

/**
 * The most recently used disks are kept even if their tabs are closed, because a browser may restore its last window.
 * Few windows have more tabs than this.
 */
export const MAX_KEPT_DISKS = 16;

export async function deleteOldDisks(timers: Timers): Promise<void> {
  // In parallel: if a tab has just opened one of them, deleting it waits until that tab closes.
  await Promise.all(
    storedDisks()
      .slice(MAX_KEPT_DISKS)
      .map(async ({ room, id }) => {
        const isInOpenTab = await IdentityHolder.isHeld(id, timers);
        if (isInOpenTab) return;
        await deleteDB(diskName(room, id));
        localStorage.removeItem(`${LAST_USED_PREFIX}${room}.${id}`);
      }),
  );
}

/** Most recently used first. */
function storedDisks(): { readonly room: RoomCode; readonly id: NodeId }[] {
  return Object.keys(localStorage)
    .filter((key) => key.startsWith(LAST_USED_PREFIX))
    .map((key) => {
      const [room, id] = key.slice(LAST_USED_PREFIX.length).split('.') as [RoomCode, NodeId];
      return { room, id, usedAt: Number(localStorage.getItem(key)) };
    })
    .sort((a, b) => b.usedAt - a.usedAt);
}

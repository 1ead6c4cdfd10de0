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

interface Entry {
  /** The key's rank by first write. A `Disk` must list keys in that order, but IndexedDB sorts them. */
  readonly order: number;
  readonly value: Json;
}

/**
 * The database's only store. Its number is the disk's format: raise it with every change of what a protocol stores,
 * because protocols trust what they load.
 */
const ENTRIES = 'entries 2';

interface Schema extends DBSchema {
  /** The node's keys are strings. Numbers are for fencing. */
  [ENTRIES]: { key: string | number; value: Entry };
}

const FENCE: Entry = { order: 0, value: null };
const nodeKeys = () => IDBKeyRange.lowerBound('');

type Database = IDBPDatabase<Schema>;

/**
 * A node's disk in IndexedDB. Only one transaction runs at a time; everything written during it goes into the next one.
 * So batches become durable in order, each as a whole, and a slow disk gets fewer, larger ones. README.md has DISK-1
 * to DISK-4.
 */
export class TabDisk implements Disk {
  #database: Database;
  /** A fencing token: how often the database had been taken over when this tab opened it. */
  #token = 0;
  /** Each read or write is one task, including its second try. */
  readonly #uses = new TaskQueue();
  readonly #timers: Timers;
  #onLost: (problem: DiskProblem) => void;
  #loaded: [string, Json][] = [];
  #orders = new Map<string, number>();
  #nextOrder = 0;
  /** The writes for the next transaction. Undefined deletes the key. */
  #queued = new Map<string, Entry | undefined>();
  /** The `done` callbacks of the queued writes. */
  #waiting: (() => void)[] = [];
  #writing = false;
  #isClosed = false;

  private constructor(database: Database, timers: Timers, onLost: (problem: DiskProblem) => void) {
    this.#database = database;
    this.#timers = timers;
    this.#onLost = onLost;
  }

  /**
   * Rejects with a DiskFailure if the browser provides no storage, or the disk has another format. `onLost` is called
   * at most once, if the disk fails later.
   *
   * @param takesOver tabs that have opened it before can no longer write to it
   */
  static async open(
    name: string,
    timers: Timers,
    onLost: (problem: DiskProblem) => void,
    takesOver = false,
  ): Promise<TabDisk> {
    const database = await openWithTimeout(timers, () =>
      openDB<Schema>(name, 1, { upgrade: (created) => void created.createObjectStore(ENTRIES) }),
    );
    if (!database.objectStoreNames.contains(ENTRIES)) {
      database.close();
      throw new DiskFailure('format');
    }
    const disk = new TabDisk(database, timers, onLost);
    await disk.#read(async (opened) => void (disk.#token = await takeToken(opened, takesOver)));
    return disk;
  }

  load(): Iterable<readonly [string, Json]> {
    return this.#loaded.splice(0);
  }

  write(batch: readonly DiskWrite[], done: () => void): void {
    for (const { key, value } of batch) this.#queue(key, value);
    this.#waiting.push(done);
    if (!this.#writing) this.#writeQueued();
  }

  /** Writes that haven't started are lost. `load` then returns what is durable, or nothing if `keep` is false. */
  reset(keep: boolean): Promise<void> {
    this.#queued.clear();
    this.#waiting = [];
    return this.#read(async (database) => {
      if (!keep) await commit(database, this.#token, [[nodeKeys(), undefined]]);
    });
  }

  async #read(prepare: (database: Database) => Promise<void>): Promise<void> {
    try {
      const [keys, entries] = await this.#use(async (database) => {
        await prepare(database);
        const { store, done } = database.transaction(ENTRIES);
        return Promise.all([store.getAllKeys(nodeKeys()), store.getAll(nodeKeys()), done]);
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
      this.#orders.delete(key);
      this.#queued.set(key, undefined);
      return;
    }
    const order = this.#orders.get(key) ?? this.#nextOrder++;
    this.#orders.set(key, order);
    this.#queued.set(key, { order, value });
  }

  #adoptEntries(keys: readonly string[], entries: readonly Entry[]): void {
    const found = keys.map((key, i) => ({ key, ...entries[i]! })).sort((a, b) => a.order - b.order);
    this.#loaded = found.map(({ key, value }) => [key, value]);
    this.#orders = new Map(found.map(({ key, order }) => [key, order]));
    this.#nextOrder = (found.at(-1)?.order ?? -1) + 1;
  }

  #writeQueued(): void {
    if (this.#isClosed) return;
    const writes = this.#queued;
    const waiting = this.#waiting;
    this.#queued = new Map();
    this.#waiting = [];
    this.#writing = true;
    this.#use((database) => commit(database, this.#token, [...writes])).then(
      () => {
        this.#writing = false;
        try {
          for (const done of waiting) done();
        } finally {
          if (this.#waiting.length > 0 && !this.#writing) this.#writeQueued();
        }
      },
      (error: unknown) => this.#fail(diskProblemOf(error)),
    );
  }

  /**
   * Uses the database once all earlier uses have ended. Safari closes the databases of a tab in the background, so after
   * a failure it's opened again, and `act` runs a second time. That must do no harm.
   */
  #use<Result>(act: (database: Database) => Promise<Result>): Promise<Result> {
    return this.#uses.add(async () => {
      try {
        return await act(this.#database);
      } catch (error) {
        if (this.#isClosed || diskProblemOf(error) !== 'broken') throw error;
        await this.#reopen();
        return act(this.#database);
      }
    });
  }

  async #reopen(): Promise<void> {
    const { name } = this.#database;
    this.#database.close();
    this.#database = await openWithTimeout(this.#timers, () =>
      // If it has to be created, it was deleted. A new one would pretend that the node had never written anything.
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

/** A tab that takes over fences the token of those before, by storing it as a key. @returns this tab's token */
async function takeToken(database: Database, takesOver: boolean): Promise<number> {
  const previous = await database.count(ENTRIES, IDBKeyRange.upperBound(Infinity));
  if (!takesOver) return previous;
  await database.add(ENTRIES, FENCE, previous);
  return previous + 1;
}

/**
 * If the token has been fenced, adding it fails, and the whole transaction with it. Reading it first wouldn't do: a tab
 * that is frozen between the read and the write would block all others.
 */
async function commit(
  database: Database,
  token: number,
  writes: readonly (readonly [string | IDBKeyRange, Entry | undefined])[],
): Promise<void> {
  const transaction = database.transaction(ENTRIES, 'readwrite', { durability: 'strict' });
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
  let late = false;
  return new Promise((resolve, reject) => {
    const cancel = timers.after(OPEN_TIMEOUT_MS, () => {
      late = true;
      reject(new DiskFailure('blocked'));
    });
    // If storage is forbidden, even reading `indexedDB` may throw.
    Promise.resolve()
      .then(open)
      .then(
        (database) => {
          cancel();
          if (late) database.close();
          else resolve(database);
        },
        (error: unknown) => {
          cancel();
          reject(new DiskFailure(diskProblemOf(error, 'refused')));
        },
      );
  });
}

/** A tab can't clean up when it closes for good, so others delete its disk later. */

/** The start of the localStorage key that says when a disk was last used. The room and the id follow. */
const LAST_USED_PREFIX = 'netsplit.disk.';

/** A tab has the same id in every room, but is a different node in each. */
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
  noteDiskInUse(room, id);
  return disk;
}

export function noteDiskInUse(room: RoomCode, id: NodeId): void {
  try {
    // One entry per disk, so that tabs never overwrite each other's.
    localStorage.setItem(`${LAST_USED_PREFIX}${room}.${id}`, String(Math.round(trueTime())));
  } catch {
    // Storage is full. Then nobody will delete this disk, which does no harm.
  }
}

/**
 * Disks of closed tabs are kept, because a browser may restore its last windows. Few windows have more tabs than this.
 */
export const MAX_KEPT_DISKS = 16;

export async function deleteOldDisks(timers: Timers): Promise<void> {
  // In parallel: if a tab has just opened one of them, deleting it waits until that tab closes.
  await Promise.all(
    storedDisks()
      .slice(MAX_KEPT_DISKS)
      .map(async ({ room, id }) => {
        if (await IdentityHolder.isHeld(id, timers)) return;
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

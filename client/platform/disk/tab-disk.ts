import { type DBSchema, deleteDB, type IDBPDatabase, openDB } from 'idb';
import type { Disk, DiskWrite } from '#src/runtime/environment.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import { IdentityHolder } from '../identity.ts';
import type { Timers } from '../timers.ts';
import { trueTime } from '../true-time.ts';
import { DiskFailure, type DiskTrouble, troubleOf } from './disk-trouble.ts';

/** Usually takes milliseconds, but up to a second while a class starts on one old laptop. */
const OPEN_LIMIT_MS: Milliseconds = 5_000;

interface Entry {
  /** The store lists keys in the order in which they were first written, but IndexedDB sorts them. */
  readonly order: number;
  readonly value: Json;
}

interface Schema extends DBSchema {
  entries: { key: string; value: Entry };
}

/**
 * Only one transaction runs at a time; everything written during it goes into the next one. So batches become durable
 * in order, each as a whole, and a slow disk gets fewer, larger ones.
 */
export class TabDisk implements Disk {
  #database: IDBPDatabase<Schema>;
  #lost: (trouble: DiskTrouble) => void;
  #found: [string, Json][] = [];
  #orders = new Map<string, number>();
  #nextOrder = 0;
  /** Undefined deletes the key. */
  #queued = new Map<string, Entry | undefined>();
  #waiting: (() => void)[] = [];
  #writing = false;
  #over = false;

  private constructor(database: IDBPDatabase<Schema>, lost: (trouble: DiskTrouble) => void) {
    this.#database = database;
    this.#lost = lost;
  }

  /**
   * Rejects with a DiskFailure if the browser provides no storage. `lost` is called at most once, if the disk fails
   * later.
   */
  static async open(name: string, timers: Timers, lost: (trouble: DiskTrouble) => void): Promise<TabDisk> {
    const database = await withinLimit(timers, () =>
      openDB<Schema>(name, 1, {
        upgrade: (fresh) => void fresh.createObjectStore('entries'),
        terminated: () => disk.#fail('broken'),
      }),
    );
    const disk = new TabDisk(database, lost);
    await disk.reset(true);
    return disk;
  }

  load(): Iterable<readonly [string, Json]> {
    return this.#found.splice(0);
  }

  write(batch: readonly DiskWrite[], done: () => void): void {
    for (const { key, value } of batch) this.#queue(key, value);
    this.#waiting.push(done);
    if (!this.#writing) this.#writeQueued();
  }

  /** Writes that haven't started are lost. `load` then returns what is durable, or nothing if `keep` is false. */
  async reset(keep: boolean): Promise<void> {
    this.#queued.clear();
    this.#waiting = [];
    try {
      // IndexedDB runs transactions in order, so this waits for a write in progress.
      if (!keep) await this.#database.clear('entries');
      const { store, done } = this.#database.transaction('entries');
      const [keys, entries] = await Promise.all([store.getAllKeys(), store.getAll(), done]);
      this.#take(keys, entries);
    } catch (error) {
      this.close();
      throw new DiskFailure(troubleOf(error));
    }
  }

  close(): void {
    this.#over = true;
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

  #take(keys: readonly string[], entries: readonly Entry[]): void {
    const found = keys.map((key, i) => ({ key, ...entries[i]! })).sort((a, b) => a.order - b.order);
    this.#found = found.map(({ key, value }) => [key, value]);
    this.#orders = new Map(found.map(({ key, order }) => [key, order]));
    this.#nextOrder = (found.at(-1)?.order ?? -1) + 1;
  }

  #writeQueued(): void {
    if (this.#over) return;
    const writes = this.#queued;
    const waiting = this.#waiting;
    this.#queued = new Map();
    this.#waiting = [];
    this.#writing = true;
    this.#commit(writes).then(
      () => {
        this.#writing = false;
        try {
          for (const done of waiting) done();
        } finally {
          if (this.#waiting.length > 0 && !this.#writing) this.#writeQueued();
        }
      },
      (error: unknown) => this.#fail(troubleOf(error)),
    );
  }

  async #commit(writes: ReadonlyMap<string, Entry | undefined>): Promise<void> {
    const act = this.#database.transaction('entries', 'readwrite', { durability: 'strict' });
    const requests = [...writes].map(([key, entry]) =>
      entry === undefined ? act.store.delete(key) : act.store.put(entry, key),
    );
    act.commit();
    await Promise.all([...requests, act.done]);
  }

  #fail(trouble: DiskTrouble): void {
    if (this.#over) return;
    this.close();
    this.#lost(trouble);
  }
}

async function withinLimit(timers: Timers, open: () => Promise<IDBPDatabase<Schema>>): Promise<IDBPDatabase<Schema>> {
  let late = false;
  return new Promise((resolve, reject) => {
    const cancel = timers.after(OPEN_LIMIT_MS, () => {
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
          reject(new DiskFailure(troubleOf(error, 'refused')));
        },
      );
  });
}

/** A tab can't clean up when it closes for good, so others delete its disk later. */

/** Room and id follow. */
const LAST_USED = 'netsplit.disk.';

/** A tab has the same id in every room, but is a different node in each. */
export function diskName(room: RoomCode, id: NodeId): string {
  return `netsplit.node.${room}.${id}`;
}

export async function takeDisk(
  room: RoomCode,
  id: NodeId,
  timers: Timers,
  lost: (trouble: DiskTrouble) => void,
): Promise<TabDisk> {
  const disk = await TabDisk.open(diskName(room, id), timers, lost);
  try {
    // One entry per disk, so that tabs never overwrite each other's.
    localStorage.setItem(`${LAST_USED}${room}.${id}`, String(Math.round(trueTime())));
  } catch {
    // Storage is full. Then nobody will delete this disk, which does no harm.
  }
  return disk;
}

/** A browser that restores its last windows also restores their nodes. Few windows have more than this. */
export const MAX_KEPT_DISKS = 16;

export async function deleteOldDisks(timers: Timers): Promise<void> {
  // In parallel: if a tab has just opened one of them, deleting it waits until that tab closes.
  await Promise.all(
    shelved()
      .slice(MAX_KEPT_DISKS)
      .map(async ({ room, id }) => {
        if (await IdentityHolder.isHeld(id, timers)) return;
        await deleteDB(diskName(room, id));
        localStorage.removeItem(`${LAST_USED}${room}.${id}`);
      }),
  );
}

/** Most recently used first. */
function shelved(): { readonly room: RoomCode; readonly id: NodeId }[] {
  return Object.keys(localStorage)
    .filter((key) => key.startsWith(LAST_USED))
    .map((key) => {
      const [room, id] = key.slice(LAST_USED.length).split('.') as [RoomCode, NodeId];
      return { room, id, usedAt: Number(localStorage.getItem(key)) };
    })
    .sort((a, b) => b.usedAt - a.usedAt);
}

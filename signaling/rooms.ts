import { bytesToHex } from '@noble/hashes/utils.js';
import { type NetworkDocument, withLessonRules } from '#src/room/document.ts';
import { LinkRules } from '#src/network/link-rule.ts';
import { makeRoomCode, type Milliseconds, type NodeId, ROOM_CODE_LENGTH, type RoomCode } from '#src/vocabulary.ts';
import { REFUSALS } from '#src/wire/refusals.ts';
import { Attempts } from './attempts.ts';
import type { Limits } from './limits.ts';
import { Room } from './room.ts';
import { type Store, StoreError } from './store.ts';
import { newRoom, type StoredRoom } from './stored-room.ts';

const KEY_BYTES = 16;

export interface RoomsOptions {
  readonly store: Store;
  readonly limits: Limits;
  readonly randomBytes: (count: number) => Uint8Array;
  readonly report: (problem: string) => void;
  readonly tell: (before: Room, after: Room) => void;
}

interface Asker<Result> {
  /** The change is durable. Nobody else has been told yet. */
  readonly done?: (result: Result, room: Room) => void;
  /** The store failed, and nothing has changed. */
  readonly refused?: () => void;
}

interface Change extends Asker<never> {
  readonly act: (room: Room) => unknown;
}

/**
 * This server's copy of a room that other servers can change, too. A change is made to a copy and counts once it's
 * stored, so nobody hears of anything that could be forgotten. If another server was faster, the change is applied
 * again to the new version.
 */
export class Replica {
  room: Room;
  readonly attempts = new Attempts();
  idleSince: Milliseconds = 0;

  #version: number;
  #options: RoomsOptions;
  #rules: { readonly of: NetworkDocument; readonly rules: LinkRules } | null = null;
  #changes: Change[] = [];
  #isOutdated = false;
  #isRefused = false;
  #isWorking = false;
  #worked = Promise.resolve();

  constructor(room: Room, version: number, options: RoomsOptions) {
    this.room = room;
    this.#version = version;
    this.#options = options;
  }

  /** @param act may run again, on a newer copy of the room */
  change<Result>(act: (room: Room) => Result, asker: Asker<Result> = {}): void {
    this.#changes.push({ ...asker, act });
    this.#work();
  }

  /** Another server has written the room. */
  outdated(): void {
    this.#isOutdated = true;
    this.#work();
  }

  async settled(): Promise<void> {
    await this.#worked;
  }

  isCut(a: NodeId, b: NodeId): boolean {
    const { network } = this.room;
    if (this.#rules?.of !== network) this.#rules = { of: network, rules: new LinkRules(withLessonRules(network)) };
    return this.#rules.rules.isCut(a, b);
  }

  #work(): void {
    if (this.#isWorking) return;
    this.#isWorking = true;
    this.#worked = this.#next();
  }

  async #next(): Promise<void> {
    while (this.#isOutdated || this.#changes.length > 0)
      if (this.#isOutdated) await this.#read();
      else await this.#write(this.#changes.splice(0));
    this.#isWorking = false;
  }

  async #read(): Promise<void> {
    this.#isOutdated = false;
    const { store, limits, report } = this.#options;
    try {
      const found = await store.read(this.room.code);
      const version = found?.version ?? 0;
      if (found && version > this.#version) this.#take(new Room(found.room, limits), version);
      // The store has lost its latest writes, so restore them.
      else if (version < this.#version && (await store.write(this.room, this.#version)) === 'written') this.#version++;
    } catch (error) {
      if (!this.#isRefused) report(`Room ${this.room.code} could not be read: ${(error as Error).message}`);
      this.#isRefused = true;
      for (const { refused } of this.#changes.splice(0)) refused?.();
    }
  }

  async #write(changes: readonly Change[]): Promise<void> {
    const { store, report } = this.#options;
    const draft = this.room.copy();
    const results = changes.map(({ act }) => act(draft));
    const isNews = draft.changed !== 'nothing';
    try {
      const outcome = isNews ? await store.write(draft, this.#version) : 'written';
      if (outcome === 'outdated') {
        this.#changes.unshift(...changes);
        this.#isOutdated = true;
        return;
      }
      if (outcome === 'full') throw new Error(REFUSALS['too-many-rooms']);
    } catch (error) {
      if (!this.#isRefused) report(`Room ${draft.code} could not be saved: ${(error as Error).message}`);
      this.#isRefused = true;
      for (const { refused } of changes) refused?.();
      // It may have been written anyway, if only the reply was lost.
      this.#isOutdated = true;
      return;
    }
    if (isNews) this.#isRefused = false;
    this.#take(draft, this.#version + (isNews ? 1 : 0), changes, results);
  }

  #take(room: Room, version: number, changes: readonly Change[] = [], results: readonly unknown[] = []): void {
    const before = this.room;
    this.room = room;
    this.#version = version;
    for (const { id, session } of before.seats())
      if (room.seat(id)?.session?.socket !== session?.socket) this.attempts.forget(id);
    for (const [i, { done }] of changes.entries()) done?.(results[i] as never, room);
    this.#options.tell(before, room);
  }
}

export class Rooms {
  #replicas = new Map<RoomCode, Replica>();
  #finding = new Map<RoomCode, Promise<Replica | undefined>>();
  #options: RoomsOptions;

  constructor(options: RoomsOptions) {
    this.#options = options;
    options.store.watch((written) => {
      for (const code of written ? [written] : [...this.#replicas.keys(), ...this.#finding.keys()])
        void this.#outdated(code).catch(() => undefined);
    });
  }

  all(): Iterable<Replica> {
    return this.#replicas.values();
  }

  /** A room with tabs in it is always in memory. */
  hasSeat(code: RoomCode, id: NodeId): boolean {
    return this.#replicas.get(code)?.room.seat(id) !== undefined;
  }

  /** Rejects if the store can't be read. */
  async find(code: RoomCode, now: Milliseconds): Promise<Replica | undefined> {
    const replica = this.#replicas.get(code) ?? (await this.#found(code));
    if (replica) replica.idleSince = now;
    return replica;
  }

  #found(code: RoomCode): Promise<Replica | undefined> {
    const { store } = this.#options;
    const finding =
      this.#finding.get(code) ??
      store
        .read(code)
        .then((found) => found && this.#open(found.room, found.version))
        .finally(() => this.#finding.delete(code));
    this.#finding.set(code, finding);
    return finding;
  }

  /** A room that is still being read may already be outdated. */
  async #outdated(code: RoomCode): Promise<void> {
    (this.#replicas.get(code) ?? (await this.#finding.get(code)))?.outdated();
  }

  #open(room: StoredRoom, version: number): Replica {
    const replica = new Replica(new Room(room, this.#options.limits), version, this.#options);
    this.#replicas.set(room.record.code, replica);
    return replica;
  }

  /** The room printed at the start: the same as last time, unless it has ended. */
  async house(now: Milliseconds): Promise<Room> {
    const { store } = this.#options;
    const code = await store.house();
    const kept = code && (await this.find(code, now));
    if (kept && !kept.room.ended) return kept.room;
    const made = await this.create(now, true).catch(() => {
      throw new StoreError('Nobody can join without a room. Check the disk, or give another folder with --data DIR.');
    });
    if (made === 'full') throw new StoreError(REFUSALS['too-many-rooms']);
    await store.setHouse(made.code);
    return made;
  }

  /** Rejects if the store fails. */
  async create(now: Milliseconds, house = false): Promise<Room | 'full'> {
    const { randomBytes, store, limits, report } = this.#options;
    for (;;) {
      const code = makeRoomCode(randomBytes(ROOM_CODE_LENGTH));
      const key = bytesToHex(randomBytes(KEY_BYTES));
      const room = new Room(newRoom(code, key, house, now), limits);
      const outcome = await store.write(room, 0).catch((error: Error) => {
        report(`A room could not be made: ${error.message}`);
        throw error;
      });
      if (outcome === 'written') return room;
      if (outcome === 'full') return outcome;
    }
  }

  /** These rooms have no seats and haven't been needed for a while. */
  forgetIdle(now: Milliseconds): void {
    for (const [code, replica] of this.#replicas)
      if (
        replica.room.count('node', 'observer', 'onlooker') === 0 &&
        now - replica.idleSince > this.#options.limits.awayGraceMs
      )
        this.#replicas.delete(code);
  }

  async settle(): Promise<void> {
    await Promise.all([...this.all()].map((replica) => replica.settled()));
  }
}

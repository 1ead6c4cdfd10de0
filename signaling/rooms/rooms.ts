import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { shownScene } from '#src/room/shown-scene.ts';
import { type RoomState, withLessonRules } from '#src/room/room-state.ts';
import { LinkRules } from '#src/node/network/link-rule.ts';
import type { KeyPair } from '#src/node/runtime/key-pair.ts';
import { makeRoomCode, type Milliseconds, type NodeId, ROOM_CODE_LENGTH, type RoomCode } from '#src/node/vocabulary.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';
import { Attempts } from './link-attempts.ts';
import type { Limits } from '../limits/limits.ts';
import { roomToEnd } from './eviction.ts';
import { Room } from './room.ts';
import { Shares } from '../limits/shares.ts';
import { type Store, StoreError } from '../stores/store.ts';
import { newRoom, OtherRoomFormat, type StoredRoom } from './stored-room.ts';
import type { Counters } from '../counters.ts';

const KEY_BYTES = 16;

/**
 * A try fails if the random code is taken, or if another new room gets the space that was just freed. Neither happens
 * this often in a row.
 */
const MAX_CREATE_TRIES = 8;

/** How many changes are written together. Each may go to every tab, and the other rooms wait meanwhile. */
const MAX_BATCH = 32;
const MAX_BATCH_MS: Milliseconds = 10;

/**
 * In bytes. A room with a larger state is never unloaded from memory, so the limit on memory also bounds what is on the
 * disk.
 */
const MAX_UNLOADED_WEIGHT = 64_000;

/** 16 bits of a hash: enough to tell subscribers apart, and too few to say who they are. */
function ownerOf(subscriber: string): string {
  return bytesToHex(sha256(utf8ToBytes(subscriber)).subarray(0, 2));
}

export interface RoomsOptions {
  readonly store: Store;
  readonly limits: Limits;
  readonly counters: Counters;
  readonly clock: () => Milliseconds;
  /** Resolves when a room may do some work, so that many busy rooms don't keep the server from everything else. */
  readonly takeTurn: (owner: string) => Promise<void>;
  readonly randomBytes: (count: number) => Uint8Array;
  readonly report: (problem: string) => void;
  /** Gets what was thrown while a room changed. */
  readonly caught: (error: unknown) => void;
  /** Tells this server's tabs what has changed. */
  readonly tell: (before: Room, after: Room) => void;
}

interface ChangeListener<Result> {
  /** The change is durable. Nobody else has been told yet. */
  readonly done?: (result: Result, room: Room) => void;
  /** The store has failed, or the change has thrown. */
  readonly refused?: () => void;
}

interface Change extends ChangeListener<never> {
  readonly act: (room: Room) => unknown;
}

/**
 * This server's copy of a room that other servers can change, too. A change is made to a copy and counts once it's
 * stored, so nobody hears of anything that could be forgotten. If another server was faster, the change is applied
 * again to the new version. If a change throws, only that one is refused.
 */
export class Replica {
  room: Room;
  readonly attempts = new Attempts();
  idleSince: Milliseconds = 0;
  /** Signs the room's tickets. It's derived when the first tab enters. */
  issuer: KeyPair | undefined;

  #version: number;
  #options: RoomsOptions;
  #rules: { readonly of: RoomState; readonly rules: LinkRules } | null = null;
  #changes: Change[] = [];
  #isOutdated = false;
  #hasReportedFailure = false;
  #isWorking = false;
  #worked = Promise.resolve();

  constructor(room: Room, version: number, options: RoomsOptions) {
    this.room = room;
    this.#version = version;
    this.#options = options;
  }

  /** @param act may run again, on a newer copy of the room */
  change<Result>(act: (room: Room) => Result, listener: ChangeListener<Result> = {}): void {
    this.#changes.push({ ...listener, act });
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
    return this.#rules.rules.isCut(a, b) || isBetweenSides(network, a, b);
  }

  #work(): void {
    if (this.#isWorking) return;
    this.#isWorking = true;
    this.#worked = this.#drainQueue();
  }

  async #drainQueue(): Promise<void> {
    while (this.#isOutdated || this.#changes.length > 0) {
      await this.#options.takeTurn(this.room.owner);
      const step = this.#isOutdated ? this.#read() : this.#write();
      await step.catch(this.#options.caught);
    }
    this.#isWorking = false;
  }

  async #read(): Promise<void> {
    this.#isOutdated = false;
    const { store, limits, report } = this.#options;
    try {
      const found = await store.read(this.room.code);
      const version = found?.version ?? 0;
      if (found && version > this.#version) this.#adopt(new Room(found.room, limits), version);
      // The store has lost its latest writes, so restore them.
      else if (version < this.#version && (await store.write(this.room, this.#version)) === 'written') this.#version++;
    } catch (error) {
      if (!this.#hasReportedFailure) report(`Room ${this.room.code} could not be read: ${(error as Error).message}`);
      this.#hasReportedFailure = true;
      for (const change of this.#changes.splice(0)) this.#refuse(change);
    }
  }

  /** Applies the next few changes to the draft, and takes them out of the queue. */
  #applyBatch(draft: Room): { changes: readonly Change[]; results: readonly unknown[] } {
    const { clock } = this.#options;
    const until = clock() + MAX_BATCH_MS;
    const results: unknown[] = [];
    for (const change of this.#changes.slice(0, MAX_BATCH)) {
      try {
        results.push(change.act(draft));
      } catch (error) {
        // The draft may have half of that change, so the others stay in the queue, and get a new one.
        this.#changes.splice(results.length, 1);
        this.#refuse(change);
        throw error;
      }
      if (clock() > until) break;
    }
    return { changes: this.#changes.splice(0, results.length), results };
  }

  async #write(): Promise<void> {
    const { store, report, takeTurn } = this.#options;
    const draft = this.room.copy();
    const { changes, results } = this.#applyBatch(draft);
    const hasChanged = draft.changed !== 'nothing';
    try {
      const outcome = hasChanged ? await store.write(draft, this.#version) : 'written';
      if (outcome === 'outdated') {
        this.#changes.unshift(...changes);
        this.#isOutdated = true;
        return;
      }
      if (outcome === 'full') throw new Error(REFUSALS['too-many-rooms']);
    } catch (error) {
      if (!this.#hasReportedFailure) report(`Room ${draft.code} could not be saved: ${(error as Error).message}`);
      this.#hasReportedFailure = true;
      for (const change of changes) this.#refuse(change);
      // It may have been written anyway, if only the reply was lost.
      this.#isOutdated = true;
      return;
    }
    if (hasChanged) this.#hasReportedFailure = false;
    await takeTurn(draft.owner);
    this.#adopt(draft, this.#version + (hasChanged ? 1 : 0), changes, results);
  }

  #adopt(room: Room, version: number, changes: readonly Change[] = [], results: readonly unknown[] = []): void {
    const before = this.room;
    this.room = room;
    this.#version = version;
    for (const { id, session } of before.seats())
      if (room.seat(id)?.session?.socket !== session?.socket) this.attempts.forget(id);
    for (const [i, { done }] of changes.entries()) this.#call(() => done?.(results[i] as never, room));
    this.#call(() => this.#options.tell(before, room));
  }

  #refuse({ refused }: Change): void {
    if (refused) this.#call(refused);
  }

  /** Whatever one listener throws, the others are called. */
  #call(listener: () => void): void {
    try {
      listener();
    } catch (error) {
      this.#options.caught(error);
    }
  }
}

export class Rooms {
  #replicas = new Map<RoomCode, Replica>();
  #finding = new Map<RoomCode, Promise<Replica | undefined>>();
  #roomStates = new Shares<Replica>();
  /** The stored rooms with another format that have been reported. */
  readonly #otherFormats = new Set<RoomCode>();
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
    const replica = this.#replicas.get(code) ?? (await this.#load(code));
    if (replica) replica.idleSince = now;
    return replica;
  }

  #load(code: RoomCode): Promise<Replica | undefined> {
    const { store } = this.#options;
    const finding =
      this.#finding.get(code) ??
      store
        .read(code)
        .catch((error: unknown) => this.#passOverOtherFormat(code, error))
        .then((found) => found && this.#open(found.room, found.version))
        .finally(() => this.#finding.delete(code));
    this.#finding.set(code, finding);
    return finding;
  }

  /** To tabs, such a room doesn't exist. It stays in the store, so no new room gets its code. */
  #passOverOtherFormat(code: RoomCode, error: unknown): undefined {
    if (!(error instanceof OtherRoomFormat)) throw error;
    if (!this.#otherFormats.has(code)) this.#options.report(error.message);
    this.#otherFormats.add(code);
    return undefined;
  }

  /** A room that is still being read may already be outdated. */
  async #outdated(code: RoomCode): Promise<void> {
    (this.#replicas.get(code) ?? (await this.#finding.get(code)))?.outdated();
  }

  #open(room: StoredRoom, version: number): Replica {
    const tell = (before: Room, after: Room): void => {
      if (after.network !== before.network) this.#weigh(replica);
      this.#options.tell(before, after);
    };
    const replica = new Replica(new Room(room, this.#options.limits), version, { ...this.#options, tell });
    this.#replicas.set(room.record.code, replica);
    this.#weigh(replica);
    return replica;
  }

  /**
   * Keeps all rooms' states within their memory limit. The owner who uses the most loses the lesson and the rules of a
   * room: the largest one without a class in it, or else the largest of all.
   */
  #weigh(changed: Replica): void {
    const { limits, counters, clock } = this.#options;
    const { owner, weight } = changed.room;
    if (weight > MAX_UNLOADED_WEIGHT) this.#roomStates.set(changed, [owner], weight);
    else this.#roomStates.delete(changed);
    while (this.#roomStates.total > limits.roomStateBytes) {
      const all = [...this.#roomStates.largest()];
      const empty = all.filter(({ room }) => room.seatCount === 0);
      const heaviest = (empty.length > 0 ? empty : all).reduce((a, b) => (b.room.weight > a.room.weight ? b : a));
      this.#roomStates.delete(heaviest);
      counters.gaveWay.roomStates++;
      heaviest.change((room) => room.dropLessonAndRules(clock()));
    }
  }

  /** The room printed at the start: the same as last time, unless it has ended. */
  async house(now: Milliseconds): Promise<Room> {
    const { store } = this.#options;
    const code = await store.house();
    const kept = code && (await this.find(code, now));
    if (kept && !kept.room.ended) return kept.room;
    const made = await this.create(now, '', true).catch(() => {
      throw new StoreError('Nobody can join without a room. Check the disk, or give another folder with --data DIR.');
    });
    if (made === 'full') throw new StoreError(REFUSALS['too-many-rooms']);
    await store.setHouse(made.code);
    return made;
  }

  /** If the store is full, this may end another room. Rejects if the store fails. */
  async create(now: Milliseconds, subscriber = '', house = false): Promise<Room | 'full'> {
    const { randomBytes, store, limits, report } = this.#options;
    const owner = ownerOf(subscriber);
    for (let tries = 0; tries < MAX_CREATE_TRIES; tries++) {
      const code = makeRoomCode(randomBytes(ROOM_CODE_LENGTH));
      const key = bytesToHex(randomBytes(KEY_BYTES));
      const room = new Room(newRoom(code, key, house, now, owner), limits);
      const outcome = await store.write(room, 0).catch((error: Error) => {
        report(`A room could not be made: ${error.message}`);
        throw error;
      });
      if (outcome === 'written') return room;
      if (outcome === 'full' && !(await this.#endRoomFor(owner, now))) break;
    }
    return 'full';
  }

  /** @returns false if no room has to give way to this owner */
  async #endRoomFor(owner: string, now: Milliseconds): Promise<boolean> {
    const { store, counters } = this.#options;
    const uses = await store.uses?.();
    const code = uses && roomToEnd(uses, owner, now);
    const replica = code && (await this.find(code, now));
    if (!replica) return false;
    counters.gaveWay.rooms++;
    return new Promise((resolve) =>
      replica.change((room) => room.end(), { done: () => resolve(true), refused: () => resolve(false) }),
    );
  }

  /** Unloads the rooms that have no seats and haven't been needed for a while. */
  forgetIdle(now: Milliseconds): void {
    const { awayGraceMs, forgetRoomAfterMs } = this.#options.limits;
    for (const [code, replica] of this.#replicas) {
      const { seatCount, weight } = replica.room;
      const keptForMs = weight > MAX_UNLOADED_WEIGHT ? forgetRoomAfterMs : awayGraceMs;
      if (seatCount > 0 || now - replica.idleSince <= keptForMs) continue;
      this.#replicas.delete(code);
      this.#roomStates.delete(replica);
    }
  }

  async settle(): Promise<void> {
    await Promise.all([...this.all()].map((replica) => replica.settled()));
  }
}

function isBetweenSides({ choices }: RoomState, a: NodeId, b: NodeId): boolean {
  const scene = shownScene(choices);
  if (!scene?.wall) return false;
  const { blue, pink } = scene.sides;
  return (blue.includes(a) && pink.includes(b)) || (pink.includes(a) && blue.includes(b));
}

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { classWallOf, type FaultLookup, faultLookupOf } from '#src/room/class-faults.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { RoomState } from '#src/room/room-state.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import type { KeyPair } from '#src/node/runtime/key-pair.ts';
import { makeRoomCode, type Milliseconds, type NodeId, ROOM_CODE_LENGTH, type RoomCode } from '#src/node/vocabulary.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';
import { LinkAttempts } from './link-attempts.ts';
import { REMOTE_CHANGE_RATE_PER_ROOM, REMOTE_RATE_PER_ROOM, type ServerLimits } from '../limits/limits.ts';
import { roomToEnd } from './eviction.ts';
import { Room } from './room.ts';
import { FairShares } from '../limits/shares.ts';
import { type Store, StoreError } from '../stores/store.ts';
import { newRoom, RoomFormatError, type StoredRoom } from './stored-room.ts';
import type { ServerCounters } from '../counters.ts';

/**
 * Keeps rooms (one for each class) in this server's memory, and in step with the store that several servers may share.
 * A seat is a browser tab's membership of a room, and a room's state is what the teacher has set up.
 */

const TEACHER_KEY_BYTES = 16;

/**
 * A try fails if the random code is taken, or if another new room gets the space that was just freed. Neither happens
 * this many times in a row.
 */
const MAX_CREATE_TRIES = 8;

/** How many changes are written together. Each may go to every tab, and the other rooms wait meanwhile. */
const MAX_BATCH_CHANGES = 32;
const MAX_BATCH_MS: Milliseconds = 10;

/**
 * Only states above this size count against the limit on memory. Their rooms are never unloaded before they expire, so
 * the same limit keeps large states from filling the disk.
 */
const LARGE_STATE_BYTES = 64_000;

/**
 * A room's `owner`, which stands for its creator: 16 bits of a hash of their IP prefix. That's enough to tell creators
 * apart, and too little to identify them.
 */
function ownerHashOf(ipPrefix: string): string {
  return bytesToHex(sha256(utf8ToBytes(ipPrefix)).subarray(0, 2));
}

export interface RoomsOptions {
  readonly store: Store;
  readonly limits: ServerLimits;
  readonly counters: ServerCounters;
  readonly clock: () => Milliseconds;
  /** Resolves when a room may do some work, so that many busy rooms don't keep the server from everything else. */
  readonly waitForTurn: (owner: string) => Promise<void>;
  readonly randomBytes: (count: number) => Uint8Array;
  readonly reportProblem: (problem: string) => void;
  /** Called with anything that was thrown while a room changed. */
  readonly onError: (error: unknown) => void;
  /** Tells this server's tabs what has changed. */
  readonly onChanged: (before: Room, after: Room) => void;
}

interface ChangeListener<Result> {
  /** Called once the change is durable, before any other tab is told. */
  readonly onSaved?: (result: Result, room: Room) => void;
  /** Called if the store has failed, or the change has thrown. */
  readonly onNotSaved?: () => void;
}

interface PendingChange extends ChangeListener<never> {
  readonly apply: (room: Room) => unknown;
}

/**
 * This server's copy of a room that other servers can change, too (optimistic concurrency control). A change is applied
 * to a draft, and only takes effect once that is stored, so no tab hears of anything that a crash could undo. If
 * another server was faster, the change is applied again to the new version. If a change throws, only that one is
 * refused.
 */
export class RoomReplica {
  room: Room;
  readonly linkAttempts = new LinkAttempts();
  lastRequestedAt: Milliseconds = 0;
  /** Signs the tickets with which tabs prove their admission to each other. It's derived when the first tab enters. */
  ticketIssuer: KeyPair | undefined;

  #version: number;
  #options: RoomsOptions;
  #faultsCache: { readonly madeFrom: RoomState; readonly faults: FaultLookup } | null = null;
  #remoteTokens: TokenBucket | undefined;
  #remoteChangeTokens: TokenBucket | undefined;
  #pendingChanges: PendingChange[] = [];
  #isOutdated = false;
  #hasReportedFailure = false;
  #isDraining = false;
  #drained = Promise.resolve();

  constructor(room: Room, version: number, options: RoomsOptions) {
    this.room = room;
    this.#version = version;
    this.#options = options;
  }

  /** Queues a change. `apply` may run again, on a newer copy of the room. */
  change<Result>(apply: (room: Room) => Result, listener: ChangeListener<Result> = {}): void {
    this.#pendingChanges.push({ ...listener, apply });
    this.#startDraining();
  }

  /** Another server has written the room. */
  markOutdated(): void {
    this.#isOutdated = true;
    this.#startDraining();
  }

  /** Resolves when all queued changes are stored or refused. */
  async settled(): Promise<void> {
    await this.#drained;
  }

  /** Whether the teacher or the activity has cut the link between these two nodes. */
  isLinkCut(a: NodeId, b: NodeId): boolean {
    const { roomState } = this.room;
    if (this.#faultsCache?.madeFrom !== roomState) {
      const rules = [...roomState.rules, ...(teamLabOf(roomState.lesson)?.links ?? [])];
      const faults = faultLookupOf(rules, [roomState.wall, classWallOf(roomState)]);
      this.#faultsCache = { madeFrom: roomState, faults };
    }
    return this.#faultsCache.faults.isCut(a, b);
  }

  /** False if the room's remote controls ask too often. */
  takeRemoteTurn(now: Milliseconds, isChange: boolean): boolean {
    this.#remoteTokens ??= new TokenBucket(REMOTE_RATE_PER_ROOM, now);
    this.#remoteChangeTokens ??= new TokenBucket(REMOTE_CHANGE_RATE_PER_ROOM, now);
    return this.#remoteTokens.take(1, now) && (!isChange || this.#remoteChangeTokens.take(1, now));
  }

  #startDraining(): void {
    if (this.#isDraining) return;
    this.#isDraining = true;
    this.#drained = this.#drainQueue();
  }

  async #drainQueue(): Promise<void> {
    while (this.#isOutdated || this.#pendingChanges.length > 0) {
      await this.#options.waitForTurn(this.room.owner);
      const operation = this.#isOutdated ? this.#read() : this.#write();
      await operation.catch(this.#options.onError);
    }
    this.#isDraining = false;
  }

  async #read(): Promise<void> {
    this.#isOutdated = false;
    const { store, limits, reportProblem } = this.#options;
    try {
      const stored = await store.read(this.room.code);
      const version = stored?.version ?? 0;
      if (stored && version > this.#version) this.#adopt(new Room(stored.room, limits), version);
      // The store has lost its latest writes, so this server writes its own copy back.
      else if (version < this.#version && (await store.write(this.room, this.#version)) === 'written') this.#version++;
    } catch (error) {
      if (!this.#hasReportedFailure)
        reportProblem(`Room ${this.room.code} could not be read: ${(error as Error).message}`);
      this.#hasReportedFailure = true;
      for (const change of this.#pendingChanges.splice(0)) this.#refuse(change);
    }
  }

  /** Applies the next few changes to the draft, and takes them out of the queue. */
  #applyBatch(draft: Room): { changes: readonly PendingChange[]; results: readonly unknown[] } {
    const { clock } = this.#options;
    const deadline = clock() + MAX_BATCH_MS;
    const results: unknown[] = [];
    for (const change of this.#pendingChanges.slice(0, MAX_BATCH_CHANGES)) {
      try {
        results.push(change.apply(draft));
      } catch (error) {
        // The draft may have half of that change, so it's discarded. The other changes stay queued for a new draft.
        this.#pendingChanges.splice(results.length, 1);
        this.#refuse(change);
        throw error;
      }
      if (clock() > deadline) break;
    }
    return { changes: this.#pendingChanges.splice(0, results.length), results };
  }

  async #write(): Promise<void> {
    const { store, reportProblem, waitForTurn } = this.#options;
    const draft = this.room.copy();
    const { changes, results } = this.#applyBatch(draft);
    const hasChanged = draft.changeKind !== 'nothing';
    try {
      const outcome = hasChanged ? await store.write(draft, this.#version) : 'written';
      if (outcome === 'outdated') {
        this.#pendingChanges.unshift(...changes);
        this.#isOutdated = true;
        return;
      }
      if (outcome === 'full') throw new Error(REFUSALS['too-many-rooms']);
    } catch (error) {
      if (!this.#hasReportedFailure)
        reportProblem(`Room ${draft.code} could not be saved: ${(error as Error).message}`);
      this.#hasReportedFailure = true;
      for (const change of changes) this.#refuse(change);
      // The draft may have been written anyway, if only the reply was lost.
      this.#isOutdated = true;
      return;
    }
    if (hasChanged) this.#hasReportedFailure = false;
    await waitForTurn(draft.owner);
    this.#adopt(draft, this.#version + (hasChanged ? 1 : 0), changes, results);
  }

  /** Makes a stored version the current one. Calls its changes' listeners first, and then tells all tabs. */
  #adopt(room: Room, version: number, changes: readonly PendingChange[] = [], results: readonly unknown[] = []): void {
    const before = this.room;
    this.room = room;
    this.#version = version;
    for (const { id, session } of before.seats())
      if (room.seat(id)?.session?.socketId !== session?.socketId) this.linkAttempts.forget(id);
    for (const [i, { onSaved }] of changes.entries()) this.#callSafely(() => onSaved?.(results[i] as never, room));
    this.#callSafely(() => this.#options.onChanged(before, room));
  }

  #refuse({ onNotSaved }: PendingChange): void {
    if (onNotSaved) this.#callSafely(onNotSaved);
  }

  /** A listener that throws mustn't keep the others from being called. */
  #callSafely(listener: () => void): void {
    try {
      listener();
    } catch (error) {
      this.#options.onError(error);
    }
  }
}

/** All rooms of this server. It loads them on demand, creates new ones, and unloads idle ones. */
export class Rooms {
  #replicas = new Map<RoomCode, RoomReplica>();
  #loading = new Map<RoomCode, Promise<RoomReplica | undefined>>();
  #largeStates = new FairShares<RoomReplica>();
  /** Rooms that another version of Netsplit has stored. Each is reported only once. */
  readonly #otherFormatCodes = new Set<RoomCode>();
  #options: RoomsOptions;

  constructor(options: RoomsOptions) {
    this.#options = options;
    options.store.watch((writtenCode) => {
      for (const code of writtenCode ? [writtenCode] : [...this.#replicas.keys(), ...this.#loading.keys()])
        void this.#markOutdated(code).catch(() => undefined);
    });
  }

  all(): Iterable<RoomReplica> {
    return this.#replicas.values();
  }

  /** A room with seats is always in memory, so this needn't read the store. */
  hasSeat(code: RoomCode, id: NodeId): boolean {
    return this.#replicas.get(code)?.room.seat(id) !== undefined;
  }

  /** Rejects if the store can't be read. */
  async find(code: RoomCode, now: Milliseconds): Promise<RoomReplica | undefined> {
    const replica = this.#replicas.get(code) ?? (await this.#load(code));
    if (replica) replica.lastRequestedAt = now;
    return replica;
  }

  #load(code: RoomCode): Promise<RoomReplica | undefined> {
    const { store } = this.#options;
    const loading =
      this.#loading.get(code) ??
      store
        .read(code)
        .catch((error: unknown) => this.#ignoreOtherFormat(code, error))
        .then((stored) => stored && this.#addReplica(stored.room, stored.version))
        .finally(() => this.#loading.delete(code));
    this.#loading.set(code, loading);
    return loading;
  }

  /**
   * To tabs, a room that another version of Netsplit stored doesn't exist. It stays in the store, so no new room gets
   * its code.
   */
  #ignoreOtherFormat(code: RoomCode, error: unknown): undefined {
    if (!(error instanceof RoomFormatError)) throw error;
    if (!this.#otherFormatCodes.has(code)) this.#options.reportProblem(error.message);
    this.#otherFormatCodes.add(code);
    return undefined;
  }

  /** A room that is still being read may already be outdated. */
  async #markOutdated(code: RoomCode): Promise<void> {
    (this.#replicas.get(code) ?? (await this.#loading.get(code)))?.markOutdated();
  }

  #addReplica(room: StoredRoom, version: number): RoomReplica {
    const onChanged = (before: Room, after: Room): void => {
      if (after.roomState !== before.roomState) this.#enforceMemoryLimit(replica);
      this.#options.onChanged(before, after);
    };
    const replica = new RoomReplica(new Room(room, this.#options.limits), version, { ...this.#options, onChanged });
    this.#replicas.set(room.record.code, replica);
    this.#enforceMemoryLimit(replica);
    return replica;
  }

  /**
   * Keeps all rooms' states within their memory limit. The owner who uses the most loses the open lab and the link
   * rules of one room: the largest one without members, or else the largest of all.
   */
  #enforceMemoryLimit(changed: RoomReplica): void {
    const { limits, counters, clock } = this.#options;
    const { owner, stateBytes } = changed.room;
    if (stateBytes > LARGE_STATE_BYTES) this.#largeStates.set(changed, [owner], stateBytes);
    else this.#largeStates.delete(changed);
    while (this.#largeStates.total > limits.roomStateBytes) {
      const candidates = [...this.#largeStates.itemsOfLargestHolder()];
      const unoccupied = candidates.filter(({ room }) => room.seatCount === 0);
      const largest = (unoccupied.length > 0 ? unoccupied : candidates).reduce((a, b) =>
        b.room.stateBytes > a.room.stateBytes ? b : a,
      );
      this.#largeStates.delete(largest);
      counters.evictions.roomStates++;
      largest.change((room) => room.dropActivityAndRules(clock()));
    }
  }

  /** The room whose links the server prints at its start: the same as last time, unless it has ended. */
  async defaultRoom(now: Milliseconds): Promise<Room> {
    const { store } = this.#options;
    const code = await store.defaultRoomCode();
    const existing = code && (await this.find(code, now));
    if (existing && !existing.room.ended) return existing.room;
    const [ipPrefix, isDefault] = ['', true];
    const created = await this.create(now, ipPrefix, isDefault).catch(() => {
      throw new StoreError('Nobody can join without a room. Check the disk, or give another folder with --data DIR.');
    });
    if (created === 'full') throw new StoreError(REFUSALS['too-many-rooms']);
    await store.setDefaultRoomCode(created.code);
    return created;
  }

  /** If the store is full, this may end another room. Rejects if the store fails. */
  async create(now: Milliseconds, ipPrefix = '', isDefault = false): Promise<Room | 'full'> {
    const { randomBytes, store, limits, reportProblem } = this.#options;
    const owner = ownerHashOf(ipPrefix);
    for (let tries = 0; tries < MAX_CREATE_TRIES; tries++) {
      const code = makeRoomCode(randomBytes(ROOM_CODE_LENGTH));
      const teacherKey = bytesToHex(randomBytes(TEACHER_KEY_BYTES));
      const room = new Room(newRoom(code, teacherKey, isDefault, now, owner), limits);
      // Version 0 says that the room is new. If its code is taken, the outcome is 'outdated'.
      const outcome = await store.write(room, 0).catch((error: Error) => {
        reportProblem(`A room could not be made: ${error.message}`);
        throw error;
      });
      if (outcome === 'written') return room;
      if (outcome === 'full' && !(await this.#endRoomFor(owner, now))) break;
    }
    return 'full';
  }

  /** Ends a room so that this owner can create one. Returns false if no room can fairly be ended. */
  async #endRoomFor(owner: string, now: Milliseconds): Promise<boolean> {
    const { store, counters } = this.#options;
    const usages = await store.usages?.();
    const code = usages && roomToEnd(usages, owner, now);
    const replica = code && (await this.find(code, now));
    if (!replica) return false;
    counters.evictions.rooms++;
    return new Promise((resolve) =>
      replica.change((room) => room.end(), { onSaved: () => resolve(true), onNotSaved: () => resolve(false) }),
    );
  }

  /** Unloads the rooms that have no seats and haven't been needed for a while. */
  unloadIdle(now: Milliseconds): void {
    const { awayGraceMs, forgetRoomAfterMs } = this.#options.limits;
    for (const [code, replica] of this.#replicas) {
      const { seatCount, stateBytes } = replica.room;
      const keepForMs = stateBytes > LARGE_STATE_BYTES ? forgetRoomAfterMs : awayGraceMs;
      if (seatCount > 0 || now - replica.lastRequestedAt <= keepForMs) continue;
      this.#replicas.delete(code);
      this.#largeStates.delete(replica);
    }
  }

  async allSettled(): Promise<void> {
    await Promise.all([...this.all()].map((replica) => replica.settled()));
  }
}

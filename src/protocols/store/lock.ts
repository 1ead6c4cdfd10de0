import * as v from 'valibot';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { CALL_TIMEOUT_MS, type StoreClient } from './client.ts';
import { entryNumberIn, isOk, nodeIdIn, numberedPath, refusal, type RefusalReason } from './commands.ts';
import type { Store } from './store.ts';
import type { Tree } from './tree.ts';

/** Three renewals must fit into a lease, on a slow network too. */
const MIN_LEASE_MS: Milliseconds = 500;
const RENEW_EVERY_MS: Milliseconds = 150;

/** The longest lease, and the longest wait. Both are longer than any simulated run. */
const MAX_DURATION_MS: Milliseconds = 60_000;

export const MAX_LOCKS = 64;
const LOCK_NAME = /^[^/\p{Cc}]{1,64}$/u;

type LockRefusalReason =
  | RefusalReason
  | 'bad-name'
  | 'bad-lease'
  /** This node holds the lock, or waits for it, already. */
  | 'yours'
  /** Another node still held it when the wait was over. */
  | 'held'
  /** The lease was over before the answer came. */
  | 'too-slow'
  | 'not-held'
  /** Nobody has had this token yet. */
  | 'bad-token'
  | 'stale-token';

type LockRefusal = { readonly ok: false; readonly reason: LockRefusalReason };

/** A refused call had no effect. An `unknown` one got no reply, and may still take effect. */
type LockFailure = LockRefusal | { readonly unknown: true };

export type AcquireOutcome = { readonly ok: true; readonly token: number } | LockFailure;
export type ReleaseOutcome = { readonly ok: true } | LockFailure;

interface FencingResult {
  readonly token: number;
  /** The highest token that has held the lock. */
  readonly newest: number;
  /** The outcome at a storage that doesn't check tokens, for comparison. It accepts every write. */
  readonly unchecked: { readonly ok: true };
}

/** A write that is refused for its stale token has the fields of `FencingResult`, too. */
export type FencedWriteOutcome = ({ readonly ok: true } & FencingResult) | (LockFailure & Partial<FencingResult>);

export interface AcquireOptions {
  readonly leaseMs?: Milliseconds;
  readonly waitMs?: Milliseconds;
}

interface HeldLock {
  readonly token: number;
  readonly leaseMs: Milliseconds;
}

/**
 * Distributed locks with leases and fencing tokens, by ZooKeeper's recipe. A lock is a queue of numbered, ephemeral
 * entries in the store, and the node that is first holds it. The entry's number plus 1 is the fencing token.
 */
export class Lock implements Protocol<never> {
  readonly #host: Host<never>;
  readonly #client: StoreClient;
  readonly #tree: Tree;
  /** The names of the locks that this node waits for. */
  readonly #pendingAcquires = new Set<string>();
  readonly #heldLocks = new Map<string, HeldLock>();
  /**
   * All of this node's leases count from this time, by its monotonic clock. The leader is known to have heard from this
   * node since then.
   */
  #leaseStartAt: Milliseconds = -Infinity;

  constructor(host: Host<never>, { client, tree }: Store) {
    this.#host = host;
    this.#client = client;
    this.#tree = tree;
  }

  start(): void {
    this.#renew();
  }

  receive(): void {}

  /** Waits for the lock. `onEnd` is called once, and never before this has returned, unless the node crashes first. */
  acquire(name: string, options: AcquireOptions, onEnd: (outcome: AcquireOutcome) => void): void {
    const host = this.#host;
    const client = this.#client;
    const pendingAcquires = this.#pendingAcquires;
    const { leaseMs = 5_000, waitMs = 10_000 } = options;
    const rejection = this.#reasonToRefuse(name, leaseMs, waitMs);
    if (rejection !== null) return void host.after(0, () => onEnd(refusal(rejection)));
    const path = lockPath(name);
    const giveUpAt = this.#now + waitMs;
    /** The fencing token; 0 until this call has a place in the queue. */
    let token = 0;
    let isOver = false;
    let stopWatching: Cancel = () => {};
    const end = (outcome: AcquireOutcome) => {
      if (isOver) return;
      isOver = true;
      stopWatching();
      pendingAcquires.delete(name);
      for (const cancel of timers) cancel();
      if (!isOk(outcome) && token > 0) this.#leaveQueue(name, token);
      onEnd(outcome);
    };
    pendingAcquires.add(name);

    const checkQueue = (): void => {
      if (isOver || token === 0) return;
      const askedAt = this.#now;
      client.read(path, (lockEntry) => {
        if (isOver) return;
        const queue = (lockEntry?.children ?? []).map(tokenIn);
        const position = queue.indexOf(token);
        if (position === -1 || (position === 0 && this.#now >= askedAt + leaseMs)) return end(refusal('too-slow'));
        if (position === 0) {
          this.#extendLeases(askedAt);
          this.#heldLocks.set(name, { token, leaseMs });
          host.record('held', { name, token, leaseMs });
          return end({ ok: true, token });
        }
        if (this.#now >= giveUpAt) return end(refusal('held'));
        // Only the next in the queue is woken, not everybody.
        const predecessor = queueEntryPath(name, queue[position - 1]!);
        client.read(predecessor, (predecessorEntry) => {
          const version = predecessorEntry?.version;
          if (version === undefined) checkQueue();
          else if (!isOver) stopWatching = client.watch(predecessor, version, checkQueue);
        });
      });
    };
    const timers = [
      host.after(waitMs, checkQueue),
      host.after(waitMs + CALL_TIMEOUT_MS, () => end(refusal('no-leader'))),
    ];

    // If the entry can't be created, its parents may be missing. So this creates them, and tries again.
    const enqueue = (): void =>
      client.create(`${path}/n-`, { numbered: true, leaseMs }, (created) => {
        if (isOk(created)) {
          token = tokenIn(created.value as string);
          if (isOver) this.#leaveQueue(name, token);
          else checkQueue();
        } else if (!isOver) client.create('/locks', {}, () => client.create(path, {}, enqueue));
      });
    enqueue();
  }

  /**
   * Writes the value that the lock guards. The write goes out even if the lease is over: a pause of any length may come
   * between reading the clock and writing, so only the token can protect the value.
   */
  write(name: string, token: number, value: Json, onEnd: (outcome: FencedWriteOutcome) => void): void {
    // The store returns the newest token, or 'no-entry' for one that nobody has had.
    this.#client.execute({ kind: 'fencedWrite', path: lockPath(name), token, value }, (outcome) => {
      if (!('ok' in outcome)) return onEnd(outcome);
      if (!outcome.ok && (outcome.reason === 'no-entry' || outcome.reason === 'bad-path'))
        return onEnd(refusal('bad-token'));
      if (!outcome.ok) return onEnd(outcome);
      const newest = outcome.value as number;
      const isAccepted = token === newest;
      this.#host.record('written', { name, token, newest, taken: isAccepted });
      const fencing = { token, newest, unchecked: { ok: true } } as const;
      onEnd(isAccepted ? { ok: true, ...fencing } : { ...refusal('stale-token'), ...fencing });
    });
  }

  release(name: string, token: number, onEnd: (outcome: ReleaseOutcome) => void): void {
    if (this.#unexpiredLock(name)?.token !== token) return void this.#host.after(0, () => onEnd(refusal('not-held')));
    this.#heldLocks.delete(name);
    this.#host.record('released', { name, token });
    let isLate = false;
    const cancel = this.#host.after(CALL_TIMEOUT_MS, () => {
      isLate = true;
      onEnd({ unknown: true });
    });
    this.#leaveQueue(name, token, () => {
      cancel();
      if (!isLate) onEnd({ ok: true });
    });
  }

  /**
   * The lock, according to this node's copy of the store. `unchecked` is the value that a storage without fencing would
   * have. `held` is this node's token, if it believes that it holds the lock, and `leftMs` the rest of its lease.
   */
  state(name: string) {
    const tree = this.#tree;
    const [first] = tree.childrenOf(lockPath(name));
    const token = first === undefined ? 0 : tokenIn(first);
    const guarded = tree.get(lockPath(name)) as { readonly value: Json; readonly unchecked: Json } | null;
    const { value, unchecked } = guarded ?? { value: null, unchecked: null };
    const lock = this.#unexpiredLock(name);
    const leftMs = lock === null ? 0 : this.#expiryOf(lock) - this.#now;
    return { name, holder: this.#holderOf(name, token), token, value, unchecked, held: lock?.token ?? null, leftMs };
  }

  /** The node was paused, so leases may have run out. */
  resumed(): void {
    this.#dropExpiredLocks();
  }

  #dropExpiredLocks(): void {
    for (const [name, { token }] of this.#heldLocks) {
      if (this.#unexpiredLock(name) !== null) continue;
      this.#host.record('lost', { name, token });
      this.#heldLocks.delete(name);
      this.#leaveQueue(name, token);
    }
  }

  #reasonToRefuse(name: string, leaseMs: Milliseconds, waitMs: Milliseconds): LockRefusalReason | null {
    if (!LOCK_NAME.test(name)) return 'bad-name';
    if (!(leaseMs >= MIN_LEASE_MS && leaseMs <= MAX_DURATION_MS && waitMs >= 0 && waitMs <= MAX_DURATION_MS))
      return 'bad-lease';
    this.#dropExpiredLocks();
    if (this.#pendingAcquires.has(name) || this.#heldLocks.has(name)) return 'yours';
    return this.#pendingAcquires.size + this.#heldLocks.size < MAX_LOCKS ? null : 'busy';
  }

  #renew(): void {
    this.#dropExpiredLocks();
    const askedAt = this.#now;
    if (this.#heldLocks.size > 0) this.#client.ping(() => this.#extendLeases(askedAt));
    this.#host.after(RENEW_EVERY_MS, () => this.#renew());
  }

  /** A lock that has already expired stays lost. */
  #extendLeases(askedAt: Milliseconds): void {
    this.#dropExpiredLocks();
    this.#leaseStartAt = Math.max(this.#leaseStartAt, askedAt);
  }

  #leaveQueue(name: string, token: number, onEnd = () => {}): void {
    this.#client.remove(queueEntryPath(name, token), onEnd);
  }

  /** The node that has this token, according to this node's copy of the tree. */
  #holderOf(name: string, token: number): NodeId | null {
    const owner = this.#tree.entryAt(queueEntryPath(name, token))?.owner ?? null;
    return owner === null ? null : nodeIdIn(owner);
  }

  #unexpiredLock(name: string): HeldLock | null {
    const lock = this.#heldLocks.get(name);
    return lock && this.#now < this.#expiryOf(lock) ? lock : null;
  }

  /** Leases are measured by the monotonic clock, because the wall clock can be set back. */
  get #now(): Milliseconds {
    return this.#host.monotonic();
  }

  #expiryOf({ leaseMs }: HeldLock): Milliseconds {
    return this.#leaseStartAt + leaseMs;
  }
}

const lockPath = (name: string) => `/locks/${name}`;
const queueEntryPath = (name: string, token: number) => numberedPath(`${lockPath(name)}/n-`, token - 1);
/** Entries are numbered from 0, and tokens from 1. */
const tokenIn = (entryName: string) => entryNumberIn(entryName) + 1;

export const lockProtocol = (store: Store): ProtocolDefinition<never, Lock> => ({
  name: 'lock',
  version: 3,
  lane: 'stream',
  /** Locks have no messages of their own. They use the store. */
  schema: v.never(),
  create: (host) => new Lock(host, store),
});

import * as v from 'valibot';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { ReconfigurableRaft } from '../raft/reconfigurable-raft.ts';
import { nodeIdIn } from '../raft/messages.ts';
import { entryIn, CALL_TIMEOUT_MS, type Kv } from './client.ts';
import { isOk, numberedPath, entryNumberIn, refusal } from './commands.ts';

/** Three renewals must fit into a lease, on a slow network too. */
const MIN_LEASE_MS: Milliseconds = 500;
const RENEW_EVERY_MS: Milliseconds = 150;

/** The longest lease, and the longest wait. Nobody in a lesson waits longer for the lock of a tab that was closed. */
const MAX_DURATION_MS: Milliseconds = 60_000;

export const MAX_LOCKS = 64;
const LOCK_NAME = /^[^/\p{Cc}]{1,64}$/u;

type LockRefusal = { readonly ok: false; readonly reason: string; readonly why: string };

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

const lockRefusal = (reason: string, why: string): LockRefusal => ({ ok: false, reason, why });
const NOT_HELD = lockRefusal('not-held', 'This node doesn’t hold the lock with this token.');
const TOO_SLOW = lockRefusal('too-slow', 'The lease was over before the answer came. Ask for a longer one.');

interface HeldLock {
  readonly token: number;
  readonly leaseMs: Milliseconds;
}

/**
 * Distributed locks with leases and fencing tokens, by ZooKeeper's recipe. A lock is a queue of numbered, ephemeral
 * entries in the store, and the node that is first holds it. The entry's number plus 1 is the fencing token.
 */
export class Lock implements Protocol<never> {
  readonly host: Host<never>;
  readonly #kv: Kv;
  readonly #raft: ReconfigurableRaft;
  /** By the lock's name: the function that ends the `acquire` that is waiting for it. */
  readonly #pendingAcquires = new Map<string, (outcome: AcquireOutcome) => void>();
  readonly #heldLocks = new Map<string, HeldLock>();
  /**
   * All of this node's leases count from this time, by its monotonic clock. The leader is known to have heard from this
   * node since then.
   */
  #leaseStartAt: Milliseconds = -Infinity;

  constructor(host: Host<never>, kv: Kv, raft: ReconfigurableRaft) {
    this.host = host;
    this.#kv = kv;
    this.#raft = raft;
  }

  start(): void {
    this.#renew();
  }

  receive(): void {}

  /** Waits for the lock. `onEnd` is called once, and never before this has returned, unless the node crashes first. */
  acquire(name: string, options: AcquireOptions, onEnd: (outcome: AcquireOutcome) => void): void {
    const { host } = this;
    const kv = this.#kv;
    const pendingAcquires = this.#pendingAcquires;
    const { leaseMs = 5_000, waitMs = 10_000 } = options;
    const rejection = this.#reasonToRefuse(name, leaseMs, waitMs);
    if (rejection !== null) return void host.after(0, () => onEnd(rejection));
    // The store's calls on paths, which retry until there's a leader. `look` reads an entry.
    const tree = kv.retryingTree;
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
    pendingAcquires.set(name, end);

    const checkQueue = (): void => {
      if (isOver || token === 0) return;
      const askedAt = this.#now;
      tree.look(path, (queueOutcome) => {
        if (isOver) return;
        const queue = (entryIn(queueOutcome)?.children ?? []).map(tokenIn);
        const position = queue.indexOf(token);
        if (position === -1 || (position === 0 && this.#now >= askedAt + leaseMs)) return end(TOO_SLOW);
        if (position === 0) {
          this.#extendLeases(askedAt);
          this.#heldLocks.set(name, { token, leaseMs });
          host.record('held', { name, token, leaseMs });
          return end({ ok: true, token });
        }
        const [holderToken] = queue as [number];
        if (this.#now >= giveUpAt)
          return end(
            lockRefusal(
              'held',
              `${this.#holderOf(name, holderToken) ?? 'Somebody'} holds the lock with token ${holderToken}.`,
            ),
          );
        // Only the next in the queue is woken, not everybody.
        const predecessor = queueEntryPath(name, queue[position - 1]!);
        tree.look(predecessor, (predecessorOutcome) => {
          const version = entryIn(predecessorOutcome)?.version;
          if (version === undefined) checkQueue();
          else if (!isOver) stopWatching = tree.watch(predecessor, version, checkQueue);
        });
      });
    };
    const timers = [
      host.after(waitMs, checkQueue),
      host.after(waitMs + CALL_TIMEOUT_MS * this.#raft.timeoutFactor, () => end(refusal('no-leader'))),
    ];

    // If the entry can't be created, its parents may be missing. So this creates them, and tries again.
    const enqueue = (): void =>
      tree.create(`${path}/n-`, null, { ephemeral: true, numbered: true, leaseMs }, (created) => {
        if (isOk(created)) {
          token = tokenIn(created.value as string);
          if (isOver) this.#leaveQueue(name, token);
          else checkQueue();
        } else if (!isOver) tree.create('/locks', null, {}, () => tree.create(path, null, {}, enqueue));
      });
    enqueue();
  }

  /**
   * Writes the value that the lock guards. The write goes out even if the lease is over: a pause of any length may come
   * between reading the clock and writing, so only the token can protect the value.
   */
  write(name: string, token: number, value: Json, onEnd: (outcome: FencedWriteOutcome) => void): void {
    // `guard` is the store's fenced write. It returns the newest token, or 'no-place' for one that nobody has had.
    this.#kv.execute({ kind: 'guard', path: lockPath(name), token, value }, (outcome) => {
      if (!('ok' in outcome)) return onEnd(outcome);
      if (!outcome.ok && (outcome.reason === 'no-place' || outcome.reason === 'bad-path'))
        return onEnd(lockRefusal('bad-token', 'Nobody has had this token yet. Acquire the lock first.'));
      if (!outcome.ok) return onEnd(outcome);
      const newest = outcome.value as number;
      const isAccepted = token === newest;
      this.host.record('written', { name, token, newest, taken: isAccepted });
      const fencing = { token, newest, unchecked: { ok: true } } as const;
      const why = `Token ${token} is stale: the lock has been given away with token ${newest}.`;
      onEnd(isAccepted ? { ok: true, ...fencing } : { ...lockRefusal('stale-token', why), ...fencing });
    });
  }

  release(name: string, token: number, onEnd: (outcome: ReleaseOutcome) => void): void {
    if (this.#unexpiredLock(name)?.token !== token) return void this.host.after(0, () => onEnd(NOT_HELD));
    this.#heldLocks.delete(name);
    this.host.record('released', { name, token });
    let isLate = false;
    const cancel = this.host.after(CALL_TIMEOUT_MS * this.#raft.timeoutFactor, () => {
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
    const { stateMachine } = this.#kv;
    const [first] = stateMachine.childrenOf(lockPath(name));
    const token = first === undefined ? 0 : tokenIn(first);
    const guarded = stateMachine.get(lockPath(name)) as { readonly value: Json; readonly unchecked: Json } | null;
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
    for (const name of this.#heldLocks.keys()) if (this.#unexpiredLock(name) === null) this.#lose(name, 'expired');
  }

  /** Call it when most nodes have declared this one dead, because they will give its locks away. */
  dropAllLocks(): void {
    for (const name of this.#heldLocks.keys()) this.#lose(name, 'declared-dead');
    for (const end of this.#pendingAcquires.values()) end(refusal('declared-dead'));
  }

  #reasonToRefuse(name: unknown, leaseMs: Milliseconds, waitMs: Milliseconds): LockRefusal | null {
    if (typeof name !== 'string' || !LOCK_NAME.test(name))
      return lockRefusal('bad-name', 'The name of a lock is text of 1 to 64 characters, without /.');
    if (!(leaseMs >= MIN_LEASE_MS && leaseMs <= MAX_DURATION_MS && waitMs >= 0 && waitMs <= MAX_DURATION_MS))
      return lockRefusal('bad-lease', 'A lease lasts 500 to 60,000 ms. Wait for up to 60,000 ms.');
    this.#dropExpiredLocks();
    if (this.#kv.isDeclaredDead()) return refusal('declared-dead');
    if (this.#pendingAcquires.has(name) || this.#heldLocks.has(name))
      return lockRefusal('yours', 'This node holds the lock or waits for it already.');
    if (this.#pendingAcquires.size + this.#heldLocks.size < MAX_LOCKS) return null;
    return lockRefusal('busy', 'This node has too many locks. Release some of them first.');
  }

  /** Renews the leases. Any request that reaches Raft's leader does that, so this just asks the leader who leads. */
  #renew(): void {
    this.#dropExpiredLocks();
    const { leader } = this.#raft;
    if (this.#heldLocks.size > 0 && leader !== null)
      this.#raft.askWhoLeads(leader, (askedAt) => this.#extendLeases(askedAt));
    this.host.after(RENEW_EVERY_MS, () => this.#renew());
  }

  /** A lock that has already expired stays lost. */
  #extendLeases(askedAt: Milliseconds): void {
    this.#dropExpiredLocks();
    this.#leaseStartAt = Math.max(this.#leaseStartAt, askedAt);
  }

  #lose(name: string, why: 'expired' | 'declared-dead'): void {
    const { token } = this.#heldLocks.get(name)!;
    this.host.record('lost', { name, token, why });
    this.#heldLocks.delete(name);
    this.#leaveQueue(name, token);
  }

  #leaveQueue(name: string, token: number, onEnd = () => {}): void {
    const withChildren = false;
    this.#kv.retryingTree.remove(queueEntryPath(name, token), withChildren, onEnd);
  }

  /** The node that has this token, according to this node's copy of the tree. */
  #holderOf(name: string, token: number): NodeId | null {
    const owner = this.#kv.stateMachine.entryAt(queueEntryPath(name, token))?.owner ?? null;
    return owner === null ? null : nodeIdIn(owner);
  }

  #unexpiredLock(name: string): HeldLock | null {
    const lock = this.#heldLocks.get(name);
    return lock && this.#now < this.#expiryOf(lock) ? lock : null;
  }

  /** Leases are measured by the monotonic clock, because the wall clock can be set back. */
  get #now(): Milliseconds {
    return this.host.monotonic();
  }

  #expiryOf({ leaseMs }: HeldLock): Milliseconds {
    return this.#leaseStartAt + leaseMs;
  }
}

const lockPath = (name: string) => `/locks/${name}`;
const queueEntryPath = (name: string, token: number) => numberedPath(`${lockPath(name)}/n-`, token - 1);
/** Entries are numbered from 0, and tokens from 1. */
const tokenIn = (entryName: string) => entryNumberIn(entryName) + 1;

export const lockProtocol = (kv: Kv, raft: ReconfigurableRaft): ProtocolDefinition<never, Lock> => ({
  name: 'lock',
  version: 3,
  lane: 'stream',
  /** Locks have no messages of their own. They use the store. */
  schema: v.never(),
  create: (host) => new Lock(host, kv, raft),
});

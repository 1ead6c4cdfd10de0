import * as v from 'valibot';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { ReconfigurableRaft } from '../raft/reconfigurable-raft.ts';
import { nodeOf } from '../raft/messages.ts';
import { lookOf, TIMEOUT_MS, type Kv } from './client.ts';
import { isDone, numberedPath, numberIn, refusal } from './commands.ts';

/** Three renewals must fit into a lease, on a slow network too. */
const MIN_LEASE_MS: Milliseconds = 500;
const RENEW_EVERY_MS: Milliseconds = 150;

/** The longest lease, and the longest wait. Nobody in a lesson waits longer for the lock of a tab that was closed. */
const MAX_MS: Milliseconds = 60_000;

export const MAX_LOCKS = 64;
const NAME = /^[^/\p{Cc}]{1,64}$/u;

type Refused = { readonly ok: false; readonly reason: string; readonly why: string };

/** As in `KvOutcome`, what is unknown may still happen. */
type Failed = Refused | { readonly unknown: true };

export type AcquireOutcome = { readonly ok: true; readonly token: number } | Failed;
export type ReleaseOutcome = { readonly ok: true } | Failed;

interface Answer {
  readonly token: number;
  /** The highest token that has held the lock. */
  readonly newest: number;
  /** The outcome at a storage that doesn't check tokens, for comparison. It accepts every write. */
  readonly unchecked: { readonly ok: true };
}

/** A write that is refused for its stale token has the fields of `Answer`, too. */
export type WriteOutcome = ({ readonly ok: true } & Answer) | (Failed & Partial<Answer>);

export interface AcquireOptions {
  readonly leaseMs?: Milliseconds;
  readonly waitMs?: Milliseconds;
}

const refused = (reason: string, why: string): Refused => ({ ok: false, reason, why });
const NOT_HELD = refused('not-held', 'This node doesn’t hold the lock with this token.');
const TOO_SLOW = refused('too-slow', 'The lease was over before the answer came. Ask for a longer one.');

interface HeldLock {
  readonly token: number;
  readonly leaseMs: Milliseconds;
}

/**
 * A lock is a queue of numbered, ephemeral entries, and the node that is first holds it. The entry's number is the
 * fencing token. LOCK-1 to LOCK-11 are in README.md.
 */
export class Lock implements Protocol<never> {
  readonly host: Host<never>;
  private readonly kv: Kv;
  private readonly raft: ReconfigurableRaft;
  /** By the lock's name: the function that ends the `acquire` that is waiting for it. */
  private readonly waiting = new Map<string, (outcome: AcquireOutcome) => void>();
  private readonly locks = new Map<string, HeldLock>();
  /**
   * All leases count from this time, by this node's monotonic clock. The leader is known to have heard from this node
   * since then.
   */
  private leasesRunFrom: Milliseconds = -Infinity;

  constructor(host: Host<never>, kv: Kv, raft: ReconfigurableRaft) {
    this.host = host;
    this.kv = kv;
    this.raft = raft;
  }

  start(): void {
    this.renew();
  }

  receive(): void {}

  /** `onEnd` is called once, after this has returned, if this node lives long enough. */
  acquire(name: string, options: AcquireOptions, onEnd: (outcome: AcquireOutcome) => void): void {
    const { host, kv, waiting } = this;
    const { leaseMs = 5_000, waitMs = 10_000 } = options;
    const rejection = this.reasonToRefuse(name, leaseMs, waitMs);
    if (rejection !== null) return void host.after(0, () => onEnd(rejection));
    const tree = kv.patientTree;
    const path = pathOf(name);
    const lateAt = this.now + waitMs;
    /** The fencing token; 0 until this call has a place in the queue. */
    let token = 0;
    let isOver = false;
    let stopWatching: Cancel = () => {};
    const end = (outcome: AcquireOutcome) => {
      if (isOver) return;
      isOver = true;
      stopWatching();
      waiting.delete(name);
      for (const cancel of timers) cancel();
      if (!isDone(outcome) && token > 0) this.leaveQueue(name, token);
      onEnd(outcome);
    };
    waiting.set(name, end);

    const checkQueue = (): void => {
      if (isOver || token === 0) return;
      const since = this.now;
      tree.look(path, (found) => {
        if (isOver) return;
        const queue = (lookOf(found)?.children ?? []).map(tokenOf);
        const at = queue.indexOf(token);
        if (at === -1 || (at === 0 && this.now >= since + leaseMs)) return end(TOO_SLOW);
        if (at === 0) {
          this.extendLeases(since);
          this.locks.set(name, { token, leaseMs });
          host.record('held', { name, token, leaseMs });
          return end({ ok: true, token });
        }
        const [first] = queue as [number];
        if (this.now >= lateAt)
          return end(refused('held', `${this.holder(name, first) ?? 'Somebody'} holds the lock with token ${first}.`));
        // Only the next in the queue is woken, not everybody.
        const predecessor = queuePathOf(name, queue[at - 1]!);
        tree.look(predecessor, (there) => {
          const version = lookOf(there)?.version;
          if (version === undefined) checkQueue();
          else if (!isOver) stopWatching = tree.watch(predecessor, version, checkQueue);
        });
      });
    };
    const timers = [
      host.after(waitMs, checkQueue),
      host.after(waitMs + TIMEOUT_MS * this.raft.slowness, () => end(refusal('no-leader'))),
    ];

    const enqueue = (): void =>
      tree.create(`${path}/n-`, null, { ephemeral: true, numbered: true, leaseMs }, (created) => {
        if (isDone(created)) {
          token = tokenOf(created.value as string);
          if (isOver) this.leaveQueue(name, token);
          else checkQueue();
        } else if (!isOver) tree.create('/locks', null, {}, () => tree.create(path, null, {}, enqueue));
      });
    enqueue();
  }

  /**
   * The write goes out even if the lease is over. A pause of any length may come between reading the clock and writing,
   * so only the token can protect the value.
   */
  write(name: string, token: number, value: Json, onEnd: (outcome: WriteOutcome) => void): void {
    this.kv.do({ kind: 'guard', path: pathOf(name), token, value }, (end) => {
      if (!('ok' in end)) return onEnd(end);
      if (!end.ok && (end.reason === 'no-place' || end.reason === 'bad-path'))
        return onEnd(refused('bad-token', 'Nobody has had this token yet. Acquire the lock first.'));
      if (!end.ok) return onEnd(end);
      const newest = end.value as number;
      const taken = token === newest;
      this.host.record('written', { name, token, newest, taken });
      const answer = { token, newest, unchecked: { ok: true } } as const;
      const why = `Token ${token} is stale: the lock has been given away with token ${newest}.`;
      onEnd(taken ? { ok: true, ...answer } : { ...refused('stale-token', why), ...answer });
    });
  }

  release(name: string, token: number, onEnd: (outcome: ReleaseOutcome) => void): void {
    if (this.held(name)?.token !== token) return void this.host.after(0, () => onEnd(NOT_HELD));
    this.locks.delete(name);
    this.host.record('released', { name, token });
    let isLate = false;
    const cancel = this.host.after(TIMEOUT_MS * this.raft.slowness, () => {
      isLate = true;
      onEnd({ unknown: true });
    });
    this.leaveQueue(name, token, () => {
      cancel();
      if (!isLate) onEnd({ ok: true });
    });
  }

  /** The lock in this node's copy of the tree, and whether this node believes that it holds it. */
  state(name: string) {
    const { stateMachine } = this.kv;
    const [first] = stateMachine.childrenOf(pathOf(name));
    const token = first === undefined ? 0 : tokenOf(first);
    const guarded = stateMachine.get(pathOf(name)) as { readonly value: Json; readonly unchecked: Json } | null;
    const { value, unchecked } = guarded ?? { value: null, unchecked: null };
    const lock = this.held(name);
    const leftMs = lock === null ? 0 : this.expiryOf(lock) - this.now;
    return { name, holder: this.holder(name, token), token, value, unchecked, held: lock?.token ?? null, leftMs };
  }

  /** A node that was paused checks its leases before it does anything else. */
  resumed(): void {
    for (const name of this.locks.keys()) if (this.held(name) === null) this.lose(name, 'expired');
  }

  /** The other nodes will give this node's locks away, so it drops them. */
  declaredDead(): void {
    for (const name of this.locks.keys()) this.lose(name, 'declared-dead');
    for (const end of this.waiting.values()) end(refusal('declared-dead'));
  }

  private reasonToRefuse(name: unknown, leaseMs: Milliseconds, waitMs: Milliseconds): Refused | null {
    if (typeof name !== 'string' || !NAME.test(name))
      return refused('bad-name', 'The name of a lock is text of 1 to 64 characters, without /.');
    if (!(leaseMs >= MIN_LEASE_MS && leaseMs <= MAX_MS && waitMs >= 0 && waitMs <= MAX_MS))
      return refused('bad-lease', 'A lease lasts 500 to 60,000 ms. Wait for up to 60,000 ms.');
    this.resumed();
    if (this.kv.isDeclaredDead()) return refusal('declared-dead');
    if (this.waiting.has(name) || this.locks.has(name))
      return refused('yours', 'This node holds the lock or waits for it already.');
    if (this.waiting.size + this.locks.size < MAX_LOCKS) return null;
    return refused('busy', 'This node has too many locks. Release some of them first.');
  }

  /** While this node has locks, the leader must hear that it's here. */
  private renew(): void {
    this.resumed();
    const { leader } = this.raft;
    if (this.locks.size > 0 && leader !== null) this.raft.askWho(leader, (since) => this.extendLeases(since));
    this.host.after(RENEW_EVERY_MS, () => this.renew());
  }

  /** Extends all leases. A lock that has expired stays lost. */
  private extendLeases(since: Milliseconds): void {
    this.resumed();
    this.leasesRunFrom = Math.max(this.leasesRunFrom, since);
  }

  private lose(name: string, why: 'expired' | 'declared-dead'): void {
    const { token } = this.locks.get(name)!;
    this.host.record('lost', { name, token, why });
    this.locks.delete(name);
    this.leaveQueue(name, token);
  }

  /** Leaves a lock's queue, so that the next in line gets it. */
  private leaveQueue(name: string, token: number, onEnd = () => {}): void {
    this.kv.patientTree.remove(queuePathOf(name, token), false, onEnd);
  }

  /** The node that has this token, according to this node's copy of the tree. */
  private holder(name: string, token: number): NodeId | null {
    const owner = this.kv.stateMachine.at(queuePathOf(name, token))?.owner ?? null;
    return owner === null ? null : nodeOf(owner);
  }

  private held(name: string): HeldLock | null {
    const lock = this.locks.get(name);
    return lock && this.now < this.expiryOf(lock) ? lock : null;
  }

  /** The monotonic clock, which nobody can set. */
  private get now(): Milliseconds {
    return this.host.monotonic();
  }

  private expiryOf({ leaseMs }: HeldLock): Milliseconds {
    return this.leasesRunFrom + leaseMs;
  }
}

const pathOf = (name: string) => `/locks/${name}`;
const queuePathOf = (name: string, token: number) => numberedPath(`${pathOf(name)}/n-`, token - 1);
const tokenOf = (place: string) => numberIn(place) + 1;

export const lockOver = (kv: Kv, raft: ReconfigurableRaft): ProtocolDefinition<never, Lock> => ({
  name: 'lock',
  version: 3,
  lane: 'stream',
  /** Locks have no messages of their own. They use the store. */
  schema: v.never(),
  create: (host) => new Lock(host, kv, raft),
});

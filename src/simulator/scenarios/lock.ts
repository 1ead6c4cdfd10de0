import type { Operation } from '../checkers/history.ts';
import { LockInvariants } from '../checkers/lock-invariants.ts';
import { type AcquireOutcome, type Lock, lockProtocol, type FencedWriteOutcome } from '../../protocols/store/lock.ts';
import { addStore, type Store } from '../../protocols/store/store.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { Cluster } from '../cluster.ts';
import type { Random } from '../../node/runtime/random.ts';
import type { ScenarioRun, Scenario, Violation } from './scenario.ts';

/** A node with locks, and its only client, which remembers every token that it ever had. */
export interface LockNode {
  readonly store: Store;
  readonly lock: Lock;
  /** The fencing tokens that this incarnation has had, by the lock's name. */
  readonly tokens: Map<string, number[]>;
}

export interface FencedWrite {
  readonly kind: 'write';
  readonly name: string;
  readonly token: number;
}

type LockRun = ScenarioRun<LockNode, FencedWrite>;

/** There are few locks, so that clients compete. */
const LOCK_NAMES = ['door', 'window'];

/** From the shortest lease allowed to one that outlasts a short fault. */
const LEASES_MS: readonly Milliseconds[] = [500, 1_000, 3_000];
const ACQUIRE_TIMEOUT_MS: Milliseconds = 10_000;

/** These shares of the operations acquire a lock and write. The rest release a lock. */
const ACQUIRE_SHARE = 0.6;
const WRITE_SHARE = 0.3;

/** A holder writes at random times within three times its lease, so it often writes after the lease has expired. */
const WRITES_PER_HOLDER = 6;

/** The lock that every node must get once after the faults. */
const FINAL_LOCK = 'last';
const FINAL_LEASE_MS: Milliseconds = 1_000;

interface LockProgress {
  /** Violations that were seen when somebody got a lock. */
  readonly violations: Violation[];
  /** Nodes that have held the lock and written since the faults ended. */
  readonly servedIndexes: Set<number>;
}
const progressByCluster = new WeakMap<Cluster<LockNode>, LockProgress>();

/**
 * A simulation test of locks with leases and fencing tokens on a Raft log, while nodes are paused beyond their leases,
 * crash, are cut off, and get wrong clocks. Clients write with any token they ever had, which causes stale writes.
 * Faults and operations last `safetyMs`. Then the faults heal, and within `livenessMs` every node must get a lock.
 */
export const lockScenario: Scenario<LockNode, FencedWrite> = {
  name: 'lock',
  faults: ['crash', 'pause', 'cut', 'one-way', 'blackhole', 'partition', 'swizzle', 'clock-jump', 'drift'],
  safetyMs: 30_000,
  livenessMs: 30_000,
  // With disks this fast, a commit takes less than Raft's shortest election timeout.
  slowestWriteMs: 100,
  fullMesh: true,

  // These invariants are checked at every event of the trace.
  watch: () => new LockInvariants(),

  protocols(node, _incarnation, _index, _optionsRandom, _links, ids) {
    const store = addStore(node, ids);
    return { store, lock: node.add(lockProtocol(store)), tokens: new Map(LOCK_NAMES.map((name) => [name, []])) };
  },

  operate(run, index) {
    const { random } = run;
    const name = LOCK_NAMES[random.below(LOCK_NAMES.length)]!;
    const draw = random.next();
    if (draw < ACQUIRE_SHARE) acquire(run, index, name, random);
    else if (draw < ACQUIRE_SHARE + WRITE_SHARE) writeWithRandomToken(run, index, name, random);
    else release(run, index, name);
  },

  /** Everybody gets the lock once more and writes, however many tries it takes. */
  healed(run) {
    // Run the callbacks that are due now, which tell nodes that their links have reopened.
    run.cluster.time.runFor(0);
    run.cluster.members.forEach((_, index) => acquireFinalLock(run, index));
  },

  safety: (run) => [...lockProgressOf(run).violations, ...concurrentHolders(run), ...acceptedStaleWrites(run)],

  liveness(run) {
    const { servedIndexes } = lockProgressOf(run);
    const rule = 'after the faults everybody has the lock in turn';
    return run.cluster.members.flatMap((_, index) =>
      servedIndexes.has(index) ? [] : [{ rule, text: `node ${index} had it not` }],
    );
  },
};

function lockProgressOf({ cluster }: Pick<LockRun, 'cluster'>): LockProgress {
  let progress = progressByCluster.get(cluster);
  if (progress === undefined) progressByCluster.set(cluster, (progress = { violations: [], servedIndexes: new Set() }));
  return progress;
}

function acquire(run: LockRun, index: number, name: string, random: Random): void {
  const { node, protocols } = run.cluster.members[index]!;
  const leaseMs = LEASES_MS[random.below(LEASES_MS.length)]!;
  const delaysMs = Array.from({ length: WRITES_PER_HOLDER }, () => random.below(3 * leaseMs));
  const onAcquired = (outcome: AcquireOutcome) => {
    // An outcome without `ok` is unknown: the client got no reply.
    if (!('ok' in outcome) || !outcome.ok) return;
    lockProgressOf(run).violations.push(...concurrentHolders(run));
    protocols.tokens.get(name)!.push(outcome.token);
    for (const delayMs of delaysMs)
      run.cluster.time.after(delayMs, () => write(run, index, name, outcome.token, () => {}));
  };
  node.step(() => protocols.lock.acquire(name, { leaseMs, waitMs: ACQUIRE_TIMEOUT_MS }, onAcquired));
}

function writeWithRandomToken(run: LockRun, index: number, name: string, random: Random): void {
  const tokens = run.cluster.members[index]!.protocols.tokens.get(name)!;
  const token = tokens[random.below(Math.max(1, tokens.length))];
  if (token !== undefined) write(run, index, name, token, () => {});
}

/** If a node is paused or has crashed, its client does nothing either. */
function write(
  run: LockRun,
  index: number,
  name: string,
  token: number,
  onEnd: (outcome: FencedWriteOutcome) => void,
): void {
  const { node, protocols, isRunning, incarnation } = run.cluster.members[index]!;
  if (!isRunning || !protocols.tokens.get(name)!.includes(token)) return;
  const { time } = run.cluster;
  const historyIndex = run.history.length;
  const operation: Operation<FencedWrite> = {
    process: `${index}.${incarnation}.${historyIndex}`,
    action: { kind: 'write', name, token },
    calledAt: time.now(),
    returnedAt: Infinity,
    outcome: 'unknown',
  };
  run.history.push(operation);
  const recordOutcome = (outcome: FencedWriteOutcome) => {
    if ('ok' in outcome)
      run.history[historyIndex] = { ...operation, outcome: outcome.ok ? 'ok' : 'fail', returnedAt: time.now() };
    onEnd(outcome);
  };
  // The value that is written is the operation's index in the history, which is unique.
  node.step(() => protocols.lock.write(name, token, historyIndex, recordOutcome));
}

function release(run: LockRun, index: number, name: string): void {
  const { node, protocols } = run.cluster.members[index]!;
  // `held` is this node's token, or null if it doesn't believe that it holds the lock.
  const token = protocols.lock.state(name).held;
  if (token !== null) node.step(() => protocols.lock.release(name, token, () => {}));
}

/** Acquires the final lock, writes, and releases it, until a write has succeeded. */
function acquireFinalLock(run: LockRun, index: number): void {
  const { node, protocols } = run.cluster.members[index]!;
  const retry = () => acquireFinalLock(run, index);
  node.step(() =>
    protocols.lock.acquire(FINAL_LOCK, { leaseMs: FINAL_LEASE_MS, waitMs: 0 }, (outcome) => {
      if (!('ok' in outcome) || !outcome.ok) return retry();
      const { token } = outcome;
      protocols.tokens.set(FINAL_LOCK, [token]);
      write(run, index, FINAL_LOCK, token, (writeOutcome) => {
        if ('ok' in writeOutcome && writeOutcome.ok) lockProgressOf(run).servedIndexes.add(index);
        release(run, index, FINAL_LOCK);
        if (!lockProgressOf(run).servedIndexes.has(index)) retry();
      });
    }),
  );
}

/** Finds locks that two running nodes believe they hold. A paused node checks its clock as soon as it resumes. */
function concurrentHolders({ cluster }: LockRun): readonly Violation[] {
  return [...LOCK_NAMES, FINAL_LOCK].flatMap((name) => {
    const holders = cluster.members.flatMap(({ isRunning, protocols }, index) =>
      isRunning && protocols.lock.state(name).held !== null ? [index] : [],
    );
    if (holders.length < 2) return [];
    const text = `nodes ${holders.join(' and ')} hold ${name} at ${cluster.time.now().toFixed(1)} ms`;
    return [{ rule: 'one node at a time believes that it holds', text }];
  });
}

/**
 * Finds stale writes that were accepted, only from what clients saw: a write is stale if it began after one with a
 * higher token had been accepted.
 */
function acceptedStaleWrites({ history }: LockRun): readonly Violation[] {
  const accepted = history.filter(({ outcome }) => outcome === 'ok');
  const stale = accepted.flatMap((later) => {
    const { name, token } = later.action;
    const earlier = accepted.find(
      ({ action, returnedAt }) => action.name === name && action.token > token && returnedAt < later.calledAt,
    );
    return earlier === undefined ? [] : [`${name}: ${token} after ${earlier.action.token}`];
  });
  return stale.map((text) => ({ rule: 'no client writes with a stale token', text }));
}

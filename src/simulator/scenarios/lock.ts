import type { Operation } from '../checkers/history.ts';
import { LockInvariants } from '../checkers/lock-invariants.ts';
import { type AcquireOutcome, type Lock, lockOver, type WriteOutcome } from '../../protocols/store/lock.ts';
import { addRaftStore, type RaftStore } from '../../protocols/store/client.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { Cluster } from '../cluster.ts';
import type { Random } from '../../node/runtime/random.ts';
import type { ScenarioRun, Scenario, Violation } from './scenario.ts';
import { createGroupIfNone } from './raft-clients.ts';

/** A node with locks, and its only client, which remembers every token that it ever had. */
export interface LockMember extends RaftStore {
  readonly lock: Lock;
  /** The tokens of this incarnation, by lock. */
  readonly tokens: Map<string, number[]>;
}

export interface GuardedWrite {
  readonly kind: 'write';
  readonly name: string;
  readonly token: number;
}

type LockRun = ScenarioRun<LockMember, GuardedWrite>;

/** The names of the locks. There are few, so that clients compete. */
const NAMES = ['door', 'window'];

/** From the shortest lease allowed to one that outlasts a short fault. */
const LEASES_MS: readonly Milliseconds[] = [500, 1_000, 3_000];
const WAIT_MS: Milliseconds = 10_000;

const ACQUIRE_SHARE = 0.6;
const WRITE_SHARE = 0.3;

/** A holder keeps writing now and then, even after its lease has expired. */
const WRITES_OF_A_HOLDER = 6;

const FINAL_LOCK = 'last';
const FINAL_LEASE_MS: Milliseconds = 1_000;

interface LockProgress {
  /** Violations that were seen when somebody got a lock. */
  readonly wrong: Violation[];
  /** Nodes that have held the lock and written since the faults ended. */
  readonly served: Set<number>;
}
const progressByCluster = new WeakMap<Cluster<LockMember>, LockProgress>();

/**
 * Locks on a Raft log, while nodes are paused beyond their leases, crash, are cut off, and get wrong clocks.
 * Clients write with any token they ever had, which causes stale writes.
 */
export const lockScenario: Scenario<LockMember, GuardedWrite> = {
  name: 'lock',
  faults: ['crash', 'pause', 'cut', 'one-way', 'blackhole', 'partition', 'swizzle', 'clock-jump', 'drift'],
  safetyMs: 30_000,
  livenessMs: 30_000,
  // As in `raft`: a commit takes less than the shortest election timeout.
  slowestWriteMs: 100,
  fullMesh: true,

  watch: () => new LockInvariants(),

  protocols(node) {
    const raftStore = addRaftStore(node);
    const lock = node.add(lockOver(raftStore.kv, raftStore.elections));
    return { ...raftStore, lock, tokens: new Map(NAMES.map((name) => [name, []])) };
  },

  operate(run, index) {
    createGroupIfNone(run.cluster, index);
    const { random } = run;
    const name = NAMES[random.below(NAMES.length)]!;
    const draw = random.next();
    if (draw < ACQUIRE_SHARE) acquire(run, index, name, random);
    else if (draw < ACQUIRE_SHARE + WRITE_SHARE) writeWithAny(run, index, name, random);
    else release(run, index, name);
  },

  /** Everybody gets the lock once more and writes, however many tries it takes. */
  healed(run) {
    run.cluster.time.runFor(0);
    createGroupIfNone(run.cluster, 0);
    run.cluster.members.forEach((_, index) => serveFinally(run, index));
  },

  safety: (run) => [...progressOf(run).wrong, ...concurrentHolders(run), ...staleAnswers(run)],

  liveness(run) {
    const { served } = progressOf(run);
    const rule = 'after the faults everybody has the lock in turn';
    return run.cluster.members.flatMap((_, index) =>
      served.has(index) ? [] : [{ rule, text: `node ${index} had it not` }],
    );
  },
};

function progressOf({ cluster }: Pick<LockRun, 'cluster'>): LockProgress {
  let progress = progressByCluster.get(cluster);
  if (progress === undefined) progressByCluster.set(cluster, (progress = { wrong: [], served: new Set() }));
  return progress;
}

function acquire(run: LockRun, index: number, name: string, random: Random): void {
  const { node, protocols } = run.cluster.members[index]!;
  const leaseMs = LEASES_MS[random.below(LEASES_MS.length)]!;
  const delays = Array.from({ length: WRITES_OF_A_HOLDER }, () => random.below(3 * leaseMs));
  const onAcquired = (outcome: AcquireOutcome) => {
    if (!('ok' in outcome) || !outcome.ok) return;
    progressOf(run).wrong.push(...concurrentHolders(run));
    protocols.tokens.get(name)!.push(outcome.token);
    for (const delay of delays) run.cluster.time.after(delay, () => write(run, index, name, outcome.token, () => {}));
  };
  node.step(() => protocols.lock.acquire(name, { leaseMs, waitMs: WAIT_MS }, onAcquired));
}

function writeWithAny(run: LockRun, index: number, name: string, random: Random): void {
  const tokens = run.cluster.members[index]!.protocols.tokens.get(name)!;
  const token = tokens[random.below(Math.max(1, tokens.length))];
  if (token !== undefined) write(run, index, name, token, () => {});
}

/** If a node is paused or has crashed, its client does nothing either. */
function write(run: LockRun, index: number, name: string, token: number, onEnd: (outcome: WriteOutcome) => void): void {
  const { node, protocols, responsive, incarnation } = run.cluster.members[index]!;
  if (!responsive || !protocols.tokens.get(name)!.includes(token)) return;
  const { time } = run.cluster;
  const position = run.history.length;
  const asked: Operation<GuardedWrite> = {
    process: `${index}.${incarnation}.${position}`,
    action: { kind: 'write', name, token },
    calledAt: time.now(),
    returnedAt: Infinity,
    outcome: 'unknown',
  };
  run.history.push(asked);
  const ended = (outcome: WriteOutcome) => {
    if ('ok' in outcome)
      run.history[position] = { ...asked, outcome: outcome.ok ? 'ok' : 'fail', returnedAt: time.now() };
    onEnd(outcome);
  };
  node.step(() => protocols.lock.write(name, token, position, ended));
}

function release(run: LockRun, index: number, name: string): void {
  const { node, protocols } = run.cluster.members[index]!;
  const token = protocols.lock.state(name).held;
  if (token !== null) node.step(() => protocols.lock.release(name, token, () => {}));
}

function serveFinally(run: LockRun, index: number): void {
  const { node, protocols } = run.cluster.members[index]!;
  const again = () => serveFinally(run, index);
  node.step(() =>
    protocols.lock.acquire(FINAL_LOCK, { leaseMs: FINAL_LEASE_MS, waitMs: 0 }, (outcome) => {
      if (!('ok' in outcome) || !outcome.ok) return again();
      const { token } = outcome;
      protocols.tokens.set(FINAL_LOCK, [token]);
      write(run, index, FINAL_LOCK, token, (written) => {
        if ('ok' in written && written.ok) progressOf(run).served.add(index);
        release(run, index, FINAL_LOCK);
        if (!progressOf(run).served.has(index)) again();
      });
    }),
  );
}

/**
 * Finds locks that two nodes both believe they hold. Paused nodes don't count: they check their clocks as soon as they
 * resume.
 */
function concurrentHolders({ cluster }: LockRun): readonly Violation[] {
  return [...NAMES, FINAL_LOCK].flatMap((name) => {
    const held = cluster.members.flatMap(({ responsive, protocols }, index) =>
      responsive && protocols.lock.state(name).held !== null ? [index] : [],
    );
    if (held.length < 2) return [];
    const text = `nodes ${held.join(' and ')} hold ${name} at ${cluster.time.now().toFixed(1)} ms`;
    return [{ rule: 'one node at a time believes that it holds', text }];
  });
}

/**
 * Checked only by the clients' results: a write is stale if it began after one with a higher token was accepted.
 */
function staleAnswers({ history }: LockRun): readonly Violation[] {
  const taken = history.filter(({ outcome }) => outcome === 'ok');
  const stale = taken.flatMap((late) => {
    const { name, token } = late.action;
    const before = taken.find(
      ({ action, returnedAt }) => action.name === name && action.token > token && returnedAt < late.calledAt,
    );
    return before === undefined ? [] : [`${name}: ${token} after ${before.action.token}`];
  });
  return stale.map((text) => ({ rule: 'no client writes with a stale token', text }));
}

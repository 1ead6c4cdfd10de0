import { type Lock, lockOver } from '../../protocols/store/lock.ts';
import { addRaftStore, type RaftStore } from '../../protocols/store/client.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { raftTrial } from './raft.ts';
import type { Run, Trial } from './trial.ts';
import { CALM_FROM } from './world.ts';

interface LockNode extends RaftStore {
  readonly lock: Lock;
}

const NAME = 'door';

/**
 * The lease is longer than a write takes even if Raft's leader dies. So with bounded delays, only a node that restarts
 * writes late, unless several votes in a row are split.
 */
const LEASE_MS: Milliseconds = 3_000;

/** The time between acquiring the lock and writing. */
const WORK_MS: Milliseconds = 700;

/** How long a node waits before it acquires the lock again, so that others get their turn. */
const REST_MS: Milliseconds = 1_500;

/** Safety: nobody writes once another node has had the lock. Liveness: everybody gets it. */
export function lockWith(checksTokens: boolean): Trial<LockNode> {
  const raft = raftTrial();
  let newest = 0;
  const served = new Set<number>();
  /** The token of each node that works with the lock. */
  const working = new Map<number, number>();

  /** One node's loop: it acquires the lock, works, writes if its lease isn’t over, and releases the lock. */
  const work = (run: Run<LockNode>, index: number): void => {
    const rest = () => later(run, index, REST_MS, () => work(run, index));
    const { lock } = run.cluster.members[index]!.protocols;
    lock.acquire(NAME, { leaseMs: LEASE_MS, waitMs: 60_000 }, (outcome) => {
      if (!('ok' in outcome && outcome.ok)) return rest();
      const { token } = outcome;
      working.set(index, token);
      const release = () => {
        working.delete(index);
        lock.release(NAME, token, rest);
      };
      later(run, index, WORK_MS, () => {
        if (run.cluster.time.now() >= CALM_FROM) served.add(index);
        if (lock.state(NAME).held === token) write(run, index, token, release);
        else release();
      });
    });
  };

  return {
    nodes: 3,
    mayStop: 1,
    // Raft's time to elect a leader, and then a turn with the lock for each node.
    withinMs: 30_000,
    add: (node) => {
      const raftStore = addRaftStore(node);
      return { ...raftStore, lock: node.add(lockOver(raftStore.kv, raftStore.elections)) };
    },
    begins: (run, index) => {
      raft.begins(run as never, index);
      // The program that works with the lock hasn’t noticed that the node has crashed and restarted.
      const token = working.get(index);
      if (token !== undefined) later(run, index, WORK_MS, () => write(run, index, token, () => {}));
      run.cluster.members[index]!.node.dispatch(() => work(run, index));
    },
    breaks: (event) => {
      if (event.type !== 'note' || event.protocol !== 'lock') return false;
      const { kind, detail } = event;
      const token = Number(detail['token']);
      if (kind === 'written') return token < Number(detail['newest']) && (detail['taken'] === true || !checksTokens);
      if (kind !== 'held') return false;
      // No two holders ever have the same token.
      const isOld = token <= newest;
      newest = Math.max(newest, token);
      return isOld;
    },
    isDone: ({ left }) => left.every((index) => served.has(index)),
  };
}

/** Retries a write until it's answered, without checking the lease again. */
function write(run: Run<LockNode>, index: number, token: number, then: () => void): void {
  const { lock } = run.cluster.members[index]!.protocols;
  lock.write(NAME, token, index, (end) => {
    if ('token' in end) then();
    else later(run, index, WORK_MS, () => write(run, index, token, then));
  });
}

/** Runs `act` at a node after a delay, unless the node has restarted since, or is paused or down by then. */
function later({ cluster }: Run<LockNode>, index: number, ms: Milliseconds, act: () => void): void {
  const { incarnation } = cluster.members[index]!;
  cluster.time.after(ms, () => {
    const { node, incarnation: now, responsive } = cluster.members[index]!;
    if (now === incarnation && responsive) node.step(act);
  });
}

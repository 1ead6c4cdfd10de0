import { type Lock, lockProtocol } from '../../protocols/store/lock.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { raftTrial, type StoreNode } from './raft.ts';
import type { TrialRun, ModelTrial } from './trial.ts';
import { STABLE_FROM } from './world.ts';

/**
 * The trial of a lock with leases on top of Raft, with or without fencing tokens. A trial starts an algorithm in the
 * simulator, and judges it by safety and liveness. Each node keeps acquiring the lock, and writes while it has it.
 */

interface LockNode extends StoreNode {
  readonly lock: Lock;
}

const LOCK_NAME = 'door';

/**
 * The lease is longer than a write takes even if Raft's leader dies. So with bounded delays, only a node that restarts
 * writes late, unless several votes in a row are split.
 */
const LEASE_MS: Milliseconds = 3_000;

/** How long a node waits for the lock: longer than any run. */
const ACQUIRE_WAIT_MS: Milliseconds = 60_000;

/** The time between acquiring the lock and writing, and between two tries of a write. */
const WORK_MS: Milliseconds = 700;

/** How long a node waits before it acquires the lock again, so that others get their turn. */
const REST_MS: Milliseconds = 1_500;

/**
 * Safety: no write is accepted once another node has had the lock. Liveness: every node gets the lock. The replicated
 * store always checks fencing tokens. To model one that doesn't, `checksTokens` is false, and a stale write then counts
 * as accepted even if it was rejected.
 */
export function lockTrial({ checksTokens }: { readonly checksTokens: boolean }): ModelTrial<LockNode> {
  const raft = raftTrial();
  let highestToken = 0;
  /** The indexes of the nodes that have had the lock since `STABLE_FROM`, after which no fault begins. */
  const servedNodes = new Set<number>();
  /** The token of each node that is working with the lock, by node index. */
  const tokenByHolder = new Map<number, number>();

  /** One node's loop: it acquires the lock, works, writes if its lease isn’t over, and releases the lock. */
  const takeTurn = (run: TrialRun<LockNode>, index: number): void => {
    const restAndRepeat = () => afterDelay(run, index, REST_MS, () => takeTurn(run, index));
    const { lock } = run.cluster.members[index]!.protocols;
    lock.acquire(LOCK_NAME, { leaseMs: LEASE_MS, waitMs: ACQUIRE_WAIT_MS }, (outcome) => {
      if (!('ok' in outcome && outcome.ok)) return restAndRepeat();
      const { token } = outcome;
      tokenByHolder.set(index, token);
      const release = () => {
        tokenByHolder.delete(index);
        lock.release(LOCK_NAME, token, restAndRepeat);
      };
      afterDelay(run, index, WORK_MS, () => {
        if (run.cluster.time.now() >= STABLE_FROM) servedNodes.add(index);
        // `held` is this node's token for as long as it believes that its lease lasts.
        if (lock.state(LOCK_NAME).held === token) write(run, index, token, release);
        else release();
      });
    });
  };

  return {
    nodeCount: 3,
    maxStopped: 1,
    // Raft's time to elect a leader, and then a turn with the lock for each node.
    deadlineMs: 30_000,
    addProtocols: (node, ids) => {
      const { store } = raft.addProtocols(node, ids);
      return { store, lock: node.add(lockProtocol(store)) };
    },
    startNode: (run, index) => {
      raft.startNode(run as never, index);
      // After a restart, the application hasn’t noticed that its node had crashed, and writes with its old token.
      const token = tokenByHolder.get(index);
      if (token !== undefined) afterDelay(run, index, WORK_MS, () => write(run, index, token, () => {}));
      run.cluster.members[index]!.node.dispatch(() => takeTurn(run, index));
    },
    violatesSafety: (event) => {
      if (event.type !== 'annotation' || event.protocol !== 'lock') return false;
      const { kind, detail } = event;
      const token = Number(detail['token']);
      // The lock records each write, with the `newest` token that it has granted, and whether it accepted the write
      // (`taken`). It records each grant as `held`.
      if (kind === 'written') return token < Number(detail['newest']) && (detail['taken'] === true || !checksTokens);
      if (kind !== 'held') return false;
      // No two holders ever have the same token.
      const isReused = token <= highestToken;
      highestToken = Math.max(highestToken, token);
      return isReused;
    },
    isDone: ({ survivors }) => survivors.every((index) => servedNodes.has(index)),
  };
}

/** Retries a write until it's answered, without checking the lease again. */
function write(run: TrialRun<LockNode>, index: number, token: number, onAnswered: () => void): void {
  const { lock } = run.cluster.members[index]!.protocols;
  const value = index;
  lock.write(LOCK_NAME, token, value, (outcome) => {
    // The outcome has a token if the store has accepted the write, or rejected it as stale.
    if ('token' in outcome) onAnswered();
    else afterDelay(run, index, WORK_MS, () => write(run, index, token, onAnswered));
  });
}

/** Runs `act` at a node after a delay, unless the node has restarted since, or is paused or down by then. */
function afterDelay({ cluster }: TrialRun<LockNode>, index: number, delayMs: Milliseconds, act: () => void): void {
  const { incarnation } = cluster.members[index]!;
  cluster.time.after(delayMs, () => {
    const { node, incarnation: currentIncarnation, isRunning } = cluster.members[index]!;
    if (currentIncarnation === incarnation && isRunning) node.step(act);
  });
}

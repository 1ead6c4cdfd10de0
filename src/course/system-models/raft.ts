import { RaftInvariants } from '../../simulator/checkers/raft-invariants.ts';
import { addStore, type Store } from '../../protocols/store/store.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { TrialRun, ModelTrial } from './trial.ts';
import { STABLE_FROM } from './world.ts';

/**
 * The trial of Netsplit’s own Raft, with its key-value store. A trial starts an algorithm in the simulator, and judges
 * it by safety and liveness. `survivors` are the indexes of the nodes that neither lie nor have stopped for good.
 */

const PUT_EVERY_MS: Milliseconds = 1_000;

export interface StoreNode {
  readonly store: Store;
}

/**
 * Safety: each term has at most one leader, and Raft’s invariants about logs hold. Liveness: in the end one node leads,
 * and all know it.
 */
export function raftTrial(): ModelTrial<StoreNode> {
  const invariants = new RaftInvariants();
  /** The first leader that any node has named, by term. */
  const firstLeaders = new Map<unknown, unknown>();
  const namesSecondLeader = (event: TraceEvent) => {
    // Raft records a `role` annotation in the trace with the leader that the node knows of, or null.
    if (event.type !== 'annotation' || event.kind !== 'role' || event.detail['leader'] === null) return false;
    const { term, leader } = event.detail;
    const firstLeader = firstLeaders.get(term) ?? leader;
    firstLeaders.set(term, firstLeader);
    return firstLeader !== leader;
  };
  /** Writes once a second, until this node restarts or the time for faults is over. */
  const keepWriting = (run: TrialRun<StoreNode>, index: number, incarnation: number) => {
    const { time, members } = run.cluster;
    const member = members[index]!;
    if (member.incarnation !== incarnation || time.now() > STABLE_FROM) return;
    member.node.dispatch(() =>
      member.protocols.store.client.execute({ kind: 'put', path: '/key', value: index }, () => {}),
    );
    time.after(PUT_EVERY_MS, () => keepWriting(run, index, incarnation));
  };
  return {
    nodeCount: 3,
    maxStopped: 1,
    // Failed elections have lengthened the timeouts by the time that delays become bounded: up to about ten seconds.
    // That leaves time for two more, in case the first is a split vote.
    deadlineMs: 28_000,
    addProtocols: (node, ids) => ({ store: addStore(node, ids) }),
    startNode: (run, index) => {
      // One node writes, so that there are logs to compare.
      if (index === 1) keepWriting(run, index, run.cluster.members[index]!.incarnation);
    },
    // `add` returns the invariants that the event violates.
    violatesSafety: (event) => namesSecondLeader(event) || invariants.add(event).length > 0,
    isDone: ({ cluster: { members }, survivors }) => {
      const states = survivors.map((index) => members[index]!.protocols.store.raft.status);
      const [firstState] = states;
      const isLeaderAlive = survivors.some((index) => members[index]!.id === firstState?.leader);
      return isLeaderAlive && states.every(({ leader }) => leader === firstState?.leader);
    },
  };
}

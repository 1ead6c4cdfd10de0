import { RaftInvariants } from '../../protocols/raft/invariants.ts';
import { DEFAULT_OPTIONS } from '../../room/protocol-options.ts';
import { addRaftStore, type RaftStore } from '../../protocols/store/client.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { TrialRun, ModelTrial } from './trial.ts';
import { STABLE_FROM } from './world.ts';

/**
 * The trial of Netsplit’s own Raft, with its key-value store. A trial starts an algorithm in the simulator, and judges
 * it by safety and liveness. `survivors` are the indexes of the nodes that neither lie nor have stopped for good.
 */

const PUT_EVERY_MS: Milliseconds = 1_000;

/**
 * Safety: a configuration has at most one leader in each term, and Raft’s invariants about logs hold. Liveness: in the
 * end one node leads, and all know it.
 */
export function raftTrial(): ModelTrial<RaftStore> {
  const invariants = new RaftInvariants();
  /** The first leader that any node has named, by configuration and term. */
  const firstLeaders = new Map<string, unknown>();
  const namesSecondLeader = (event: TraceEvent) => {
    // Raft records a `role` annotation in the trace with the leader that the node knows of, or null.
    if (event.type !== 'annotation' || event.kind !== 'role' || event.detail['leader'] === null) return false;
    const { configuration, term, leader } = event.detail;
    const firstLeader = firstLeaders.get(`${configuration} ${term}`) ?? leader;
    firstLeaders.set(`${configuration} ${term}`, firstLeader);
    return firstLeader !== leader;
  };
  /** Writes once a second, until this node restarts or the time for faults is over. */
  const keepWriting = (run: TrialRun<RaftStore>, index: number, incarnation: number) => {
    const { time, members } = run.cluster;
    const member = members[index]!;
    if (member.incarnation !== incarnation || time.now() > STABLE_FROM) return;
    member.node.dispatch(() => member.protocols.kv.put('key', index, () => {}));
    time.after(PUT_EVERY_MS, () => keepWriting(run, index, incarnation));
  };
  return {
    nodeCount: 3,
    maxStopped: 1,
    // Failed elections have lengthened the timeouts by the time that delays become bounded: up to about ten seconds.
    deadlineMs: 20_000,
    addProtocols: (node) => addRaftStore(node),
    startNode: (run, index) => {
      const { members } = run.cluster;
      const { node, protocols, incarnation } = members[index]!;
      // The nodes start Raft when the teacher's options ask for it. These options name the first node (`by`) as the one
      // that starts the cluster, and `epoch` counts such requests.
      const by = { id: members[0]!.id, incarnation: 1 };
      const election = { algorithm: 'raft', epoch: 1, by } as const;
      node.dispatch(() => protocols.elections.setOptions({ ...DEFAULT_OPTIONS, election }));
      // One node writes, so that there are logs to compare.
      if (index === 1) keepWriting(run, index, incarnation);
    },
    // `add` returns the invariants that the event violates.
    violatesSafety: (event) => namesSecondLeader(event) || invariants.add(event).length > 0,
    isDone: ({ cluster: { members }, survivors }) => {
      const states = survivors.map((index) => members[index]!.protocols.elections.state());
      const [firstState] = states;
      const isLeaderAlive = survivors.some((index) => members[index]!.id === firstState?.leader);
      return isLeaderAlive && states.every(({ leader }) => leader === firstState?.leader);
    },
  };
}

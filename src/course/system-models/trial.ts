import type { LabWithResult } from '../../room/activity/activity.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { type Cluster } from '../../simulator/cluster.ts';

/**
 * How to start one algorithm in a simulated cluster under a system model, and how to judge it by safety and liveness. A
 * trial keeps state, so each run needs a new one. Nodes are named by their index in the cluster.
 */
export interface ModelTrial<Protocols> {
  readonly nodeCount: number;
  /** How many nodes may stop for good: fewer than half of those that vote, such as Paxos's acceptors. */
  readonly maxStopped: number;
  /** How long the run waits for the goal. If the algorithm reaches its goal at all, it does by then. */
  readonly deadlineMs: Milliseconds;
  /** Adds the algorithm's protocols to a node. `ids` are those of all nodes. */
  readonly addProtocols: (node: Node, ids: readonly NodeId[]) => Protocols;
  /** Starts the algorithm at one node. It’s called for each incarnation of each node, once the nodes are linked. */
  readonly startNode: (run: TrialRun<Protocols>, index: number) => void;
  /**
   * If the algorithm is a lab's protocol: that lab's name, settings and groups, so that a recording of the run can be
   * replayed as a round of the lab.
   */
  readonly activity?: () => LabWithResult;
  /** Called when the others learn that this node has stopped for good. */
  readonly onNodeGone?: (run: TrialRun<Protocols>, index: number) => void;
  /** Whether this event violates safety. It isn't called for the events of a Byzantine node. */
  readonly violatesSafety: (event: TraceEvent) => boolean;
  /** Whether the algorithm has reached its goal (liveness). */
  readonly isDone: (run: TrialRun<Protocols>) => boolean;
}

/** A run in progress, as its trial sees it. */
export interface TrialRun<Protocols> {
  readonly cluster: Cluster<Protocols>;
  /** Indexes of the nodes that neither lie nor have stopped for good. */
  readonly survivors: readonly number[];
}

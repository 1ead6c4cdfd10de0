import type { Lesson } from '../../room/lesson/lesson.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { type Cluster } from '../../simulator/cluster.ts';

/** One algorithm in one run. */
export interface Trial<Protocols> {
  readonly nodes: number;
  /** How many nodes may stop for good: fewer than half of those that decide. */
  readonly mayStop: number;
  /** How long the run waits for the goal. If the algorithm reaches it at all, it does by then. */
  readonly withinMs: Milliseconds;
  /** Adds the algorithm's protocols to a node. */
  readonly add: (node: Node) => Protocols;
  /** Called for each incarnation of each node, once the nodes are linked. */
  readonly begins: (run: Run<Protocols>, index: number) => void;
  /** The lesson's state, if the algorithm is a lab, so that a recording shows the run as that lab. */
  readonly lesson?: () => Lesson;
  /** Called when the others learn that this node has stopped for good. */
  readonly left?: (run: Run<Protocols>, index: number) => void;
  /** Whether this event violates safety. It isn't called for a liar's events. */
  readonly breaks: (event: TraceEvent) => boolean;
  /** Whether the algorithm has reached its goal (liveness). */
  readonly isDone: (run: Run<Protocols>) => boolean;
}

export interface Run<Protocols> {
  readonly cluster: Cluster<Protocols>;
  /** Indexes of the nodes that neither lie nor have stopped for good. */
  readonly left: readonly number[];
}

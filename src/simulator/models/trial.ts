import type { Lesson } from '../../room/lesson/lesson.ts';
import type { Node } from '../../runtime/node.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Milliseconds } from '../../vocabulary.ts';
import { type Cluster } from '../cluster.ts';

/** One algorithm in one run. */
export interface Trial<Protocols> {
  readonly nodes: number;
  /** Fewer than half of those that decide. */
  readonly mayStop: number;
  /** If it ends at all, it has ended by then. */
  readonly withinMs: Milliseconds;
  readonly add: (node: Node) => Protocols;
  /** All know of each other, and this node has begun an incarnation. */
  readonly begins: (run: Run<Protocols>, index: number) => void;
  /** If the algorithm is a lab, so that a recording shows it as one. */
  readonly lesson?: () => Lesson;
  /** Somebody has stopped for good, and everybody has been told. */
  readonly left?: (run: Run<Protocols>, index: number) => void;
  /** Whether this should never have happened. No liar is listened to. */
  readonly breaks: (event: TraceEvent) => boolean;
  readonly isDone: (run: Run<Protocols>) => boolean;
}

export interface Run<Protocols> {
  readonly cluster: Cluster<Protocols>;
  /** Indexes of the nodes that neither lie nor have stopped for good. */
  readonly left: readonly number[];
}

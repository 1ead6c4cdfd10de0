import type { Face } from '../../node/faces.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LinkState, NodeState, LinkPath } from '../../node/wire/link-messages.ts';

/**
 * The class's nodes and links as an observer knows them. An observer is a page that sees the whole class, such as the
 * teacher's, live or from a recording.
 */

/**
 * A node can't know that its phone is `asleep`. An observer can: simulated faults don't touch the observer's own links,
 * so silence on them is real.
 */
export type ObservedState = NodeState | 'asleep';

export interface ObservedNode {
  readonly id: NodeId;
  readonly name: string;
  /** A simulator's trace has no faces. */
  readonly face?: Face | undefined;
  readonly incarnation: Incarnation;
  /** Whether it's a simulated student that runs in this page. */
  readonly isSimulated: boolean;
  /** Only a simulated student can have one. */
  readonly habit?: Habit;
  /** False while the node is unplugged: a simulated fault that closes all its links to other nodes. */
  readonly plugged: boolean;
  /** Whether the node is connected to the server. Always true in a replay, which can't know. */
  readonly present: boolean;
  /** Whether this page has a link to the node. In a replay: whether the recording has events of it by then. */
  readonly watched: boolean;
  /** Null if unknown. */
  readonly state: ObservedState | null;
}

/** Whether the node is known to be neither crashed nor asleep, so that its last report still holds. */
export const isRunning = ({ state }: Pick<ObservedNode, 'state'>): boolean =>
  state !== null && state !== 'crashed' && state !== 'asleep';

/**
 * The link between two nodes, of which `a` has the lower id. `fromA` and `fromB` are its state as each end has reported
 * it, or null if that end hasn't.
 */
export interface ObservedLink {
  readonly a: NodeId;
  readonly b: NodeId;
  readonly fromA: LinkState | null;
  readonly fromB: LinkState | null;
  /** How the ends are connected, such as directly or through a relay. */
  readonly path: LinkPath | null;
  readonly rttMs: Milliseconds | null;
}

/** How many bytes wait to be sent in one direction of a link. */
export interface LinkQueue {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly bytes: number;
}

/** How a simulated student differs from the one that a teacher hopes for. Each name continues ‘This student…’. */
export type Habit = 'comes late' | 'falls asleep' | 'reloads' | 'never answers' | 'is silly' | 'erases everything';

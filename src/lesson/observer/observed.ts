import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LinkState, NodeState, Path } from '../../node/wire/link-messages.ts';

/** The class's nodes and links as an observer knows them, live or from a recording. */

/** A node can't know that it's `asleep`. An observer can, from the management plane. */
export type ObservedState = NodeState | 'asleep';

export interface ObservedNode {
  readonly id: NodeId;
  readonly name: string;
  readonly incarnation: Incarnation;
  /** A simulated student, in this page. */
  readonly isClassmate: boolean;
  readonly habit?: Habit;
  readonly plugged: boolean;
  /** Whether the node is connected to the server. Always true in a replay, which can't know. */
  readonly present: boolean;
  /** Whether this page has a link to the node. In a replay: whether the recording has events of it by then. */
  readonly watched: boolean;
  /** Null if unknown. */
  readonly state: ObservedState | null;
}

/** Whether what a node has last reported can be taken for what it believes now. */
export const isRunning = ({ state }: Pick<ObservedNode, 'state'>): boolean =>
  state !== null && state !== 'crashed' && state !== 'asleep';

/** `a` is the lower id. Null: that end hasn't reported. */
export interface ObservedLink {
  readonly a: NodeId;
  readonly b: NodeId;
  readonly fromA: LinkState | null;
  readonly fromB: LinkState | null;
  readonly path: Path | null;
  readonly rttMs: Milliseconds | null;
}

export interface LinkQueue {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly bytes: number;
}

/** How a simulated student differs from the one that a teacher hopes for. Each name continues ‘This student…’. */
export type Habit = 'comes late' | 'falls asleep' | 'reloads' | 'never answers' | 'is silly' | 'erases everything';

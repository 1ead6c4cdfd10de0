import type { NodeId } from '../../node/vocabulary.ts';
import type { MessageAction } from './action.ts';
import type { AnyLabTypes, LabTypes } from './protocol.ts';
import type { PlayerGroups } from './players.ts';
import type { StateLabel } from './look.ts';

/**
 * In a puzzle, a student plays the network in a small simulated round of a lab. Each move is one fault, such as losing
 * or delaying a message, and the aim is to reach the goal in as few moves as possible.
 */
export type Puzzle<T extends LabTypes> = Goal<T> & {
  /** The task, in one sentence: 'Make the shop sell two tickets to one buyer.' */
  readonly goal: string;
  /** What the nodes are doing, for somebody who has never played the lab. */
  readonly setup: string;
  /** Shown after two failures. It says where to look, not what to press. */
  readonly hint: string;
  /** Why the goal can be reached. It's shown once the puzzle is solved, so it must be true for every solution. */
  readonly explanation: string;
  /** The settings that differ from the lab's defaults. Choose them so that nothing goes wrong without a move. */
  readonly settings: Partial<T['settings']>;
  readonly nodeCount: number;
  readonly seed: number;
  /** Whether the nodes go on for a while after the round's last step, because the goal can only be reached later. */
  readonly runsPastScript?: boolean;
  /** The kinds of moves that are allowed. If left out, all are. */
  readonly allowedMoves?: readonly MessageAction['do'][];
  /** The sentence that says how a round ended, if the lab's own summary says nothing about the goal. */
  readonly result?: (groups: PlayerGroups<T>, nameOf: (id: NodeId) => string) => string;
  /** The state that the time diagram writes on a node's line, if it differs from the one that the lab shows. */
  readonly stateLabel?: StateLabel<T>;
  /** A shortest solution. */
  readonly solution: readonly MessageAction[];
};

/** The goal is only checked if the round has ended, and nobody has left it. */
type Goal<T extends LabTypes> =
  /** The goal is to break the lab's property of this name. */
  | { readonly propertyToBreak: string }
  /** For a goal that isn't about one of the lab's properties. */
  | { readonly isSolved: (groups: PlayerGroups<T>, settings: T['settings']) => boolean };

export type AnyPuzzle = Puzzle<AnyLabTypes>;

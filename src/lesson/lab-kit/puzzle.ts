import type { NodeId } from '../../node/vocabulary.ts';
import type { MessageAction } from './action.ts';
import type { AnyLabTypes, Groups, LabTypes, Story } from './lab.ts';

/** You are the network: change as few messages of a small round as possible, until the goal is reached. */
export type Puzzle<T extends LabTypes> = Goal<T> & {
  /** An order, in one sentence: 'Make the shop sell two tickets to one buyer.' */
  readonly goal: string;
  /** What the nodes are doing, for somebody who has never played the lab. */
  readonly setup: string;
  /** Shown after two failures. It says where to look, not what to press. */
  readonly hint: string;
  /** Why that can happen, for those who have solved it, in whatever way. */
  readonly explanation: string;
  /** The settings that differ from the lab's defaults. Choose them so that nothing goes wrong without a move. */
  readonly settings: Partial<T['settings']>;
  readonly nodes: number;
  readonly seed: number;
  /** Whether the nodes go on for a while after the lab's script has ended, because the goal lies beyond it. */
  readonly playsOn?: boolean;
  /** The kinds of moves that are allowed. If left out, all are. */
  readonly only?: readonly MessageAction['do'][];
  /** How a round ended, if the lab's own sentence says nothing about the goal. */
  readonly result?: (groups: Groups<T>, nameOf: (id: NodeId) => string) => string;
  /** What is written on a node's line, if not the same as in the lab's story. */
  readonly shows?: NonNullable<Story<T>['shows']>;
  /** Nobody needs fewer moves than this. */
  readonly solution: readonly MessageAction[];
};

/** The goal is only checked if the round has ended, and nobody has left it. */
type Goal<T extends LabTypes> =
  /** The name of one of the lab's properties. */
  | { readonly breaks: string }
  /** For a goal that has nothing to do with what must hold. */
  | { readonly isSolved: (groups: Groups<T>, settings: T['settings']) => boolean };

export type AnyPuzzle = Puzzle<AnyLabTypes>;

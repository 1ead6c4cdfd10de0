import type { MessageAction } from './action.ts';
import type { AnyLabTypes, Groups, LabTypes } from './lab.ts';

/** You are the network: change as few messages of a small round as possible, until the goal is reached. */
export type Puzzle<T extends LabTypes> = Goal<T> & {
  /** An order, in one sentence: 'Make the shop sell two tickets to one buyer.' */
  readonly goal: string;
  /** Why that can happen, for those who have solved it, in whatever way. */
  readonly explanation: string;
  /** Those that differ from the lab's usual ones. With calm settings, nothing goes wrong by itself. */
  readonly settings: Partial<T['settings']>;
  readonly nodes: number;
  readonly seed: number;
  /** Nobody needs fewer moves than this. */
  readonly solution: readonly MessageAction[];
};

/** It's only checked if the round has ended, and nobody has left it. */
type Goal<T extends LabTypes> =
  /** The name of one of the lab's properties. */
  | { readonly breaks: string }
  /** For a goal that has nothing to do with what must hold. */
  | { readonly isSolved: (groups: Groups<T>, settings: T['settings']) => boolean };

export type AnyPuzzle = Puzzle<AnyLabTypes>;

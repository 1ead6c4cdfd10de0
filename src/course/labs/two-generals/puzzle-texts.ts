import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './generals.ts';

/** How this lab’s puzzles describe a round: in a sentence about its result, and in a label on each general’s row. */

export const attackersText: Required<Puzzle<LabTypes>>['result'] = ([pair], nameOf) => {
  const [first, second] = pair.filter(({ reported }) => reported.attacks);
  if (first === undefined) return 'Both generals stayed at home.';
  return second ? 'Both generals attacked.' : `${nameOf(first.id)} attacked alone.`;
};

export const decisionLabel: Required<Puzzle<LabTypes>>['stateLabel'] = (_id, { attacks }) =>
  attacks === undefined ? null : attacks ? 'attacks' : 'stays home';

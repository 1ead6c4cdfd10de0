import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './paxos.ts';

/** How this lab's puzzles describe a round. */

export const whatWasChosen: Required<Puzzle<LabTypes>>['result'] = ([all], nameOf) => {
  const [first] = all.filter(({ reported }) => reported.colour).sort((a, b) => a.at.colour! - b.at.colour!);
  if (first === undefined) return 'No colour was chosen in time.';
  return `The chosen colour is ${first.reported.colour}, and ${nameOf(first.id)} was the first proposer to know.`;
};

export const showsColour: Required<Puzzle<LabTypes>>['shows'] = (_id, { wants, colour, has }) => {
  if (colour) return `agreed on ${colour}`;
  return has ? `accepted ${has}` : wants ? `wants ${wants}` : null;
};

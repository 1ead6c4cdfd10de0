import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './gossip.ts';

export default {
  goal: 'Let Ada hear the rumour after Ben, and still let everybody hear it.',
  setup:
    'After ‘begin’, each node counts rounds of one second. The rumour follows a plan: in round 1, Cleo calls Ada. In round 2, Cleo calls Ben, and Ada calls Dan, if it knows the rumour by then.',
  hint: 'If the rumour is late, Ada’s round 2 is over before it arrives. But who tells Ada when to start counting?',
  explanation:
    'Ada also got ‘begin’ late, so all of its rounds were late, and by its own count the rumour came in time. A second fault has hidden the first. Nodes share no clock: ‘too late’ only ever means too late by one node’s own timer.',
  settings: { way: 'tree' },
  nodes: 4,
  seed: 1,
  only: ['delay'],
  isSolved: ([all]) => all.every(({ reported }) => reported.rumour) && all[1].at.rumour! > all[2]!.at.rumour!,
  result: ([[, ...others]], nameOf) => {
    const told = others.filter(({ reported }) => reported.rumour).sort((a, b) => a.at.rumour! - b.at.rumour!);
    const missed = others.filter((one) => !told.includes(one)).map(({ id }) => ` ${nameOf(id)} never heard it.`);
    return `The rumour reached ${told.map(({ id }) => nameOf(id)).join(', then ')}.${missed.join('')}`;
  },
  solution: [
    { message: 6, do: 'delay' },
    { message: 18, do: 'delay' },
  ],
} satisfies Puzzle<LabTypes>;

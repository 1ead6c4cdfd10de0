import { sumOf } from '../../../lesson/lab-kit/lab.ts';
import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './hashing.ts';

export default {
  goal: 'Let somebody go home without a single coat changing hands.',
  setup:
    'Three nodes share 30 coats by consistent hashing: each keeps the coats of one stretch of a clock face. A few seconds after ‘open’, each wants to go home, but only the first to ask may leave. It hands its coats over.',
  hint: 'Look at who has how many coats, and hold things up so that another node is the first to ask.',
  explanation: 'On the clock, only the coats of the person who leaves have to move. This one had none.',
  settings: { rule: 'clock' },
  nodes: 3,
  seed: 28,
  isSolved: ([all]) => all.every(({ reported }) => reported.moved === 0),
  result: ([all]) => `Coats that changed hands: ${sumOf(all.map(({ reported }) => reported.moved ?? 0))}.`,
  shows: (_id, { coats, isHome }) => {
    if (isHome) return 'went home';
    return coats === undefined ? null : `${coats || 'no'} ${coats === 1 ? 'coat' : 'coats'}`;
  },
  solution: [{ message: 8, do: 'pause', node: 'receiver' }],
} satisfies Puzzle<LabTypes>;

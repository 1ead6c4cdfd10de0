import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './saga.ts';

/**
 * A puzzle: the student plays the network, and tampers with single messages of a simulated round to reach the goal. The
 * solution names messages by number, from 0, in the order in which they’re sent with this seed.
 */
export default {
  goal: 'Make the order impossible to find.',
  setup:
    'An order passes from the front desk to the barista, the till and the courier. Once the coffee is made, the desk asks them in turn where the order is.',
  hint: 'The desk finds the order at the node that is working on it. When is no node working on it?',
  explanation: 'While the order was on its way from one node to the next, neither of them had it.',
  settings: { refused: false },
  nodeCount: 4,
  seed: 1,
  isSolved: ([[desk, ...others]]) => desk.reported.askedCount! > others.length,
  result: ([[desk, ...others]]) =>
    desk.reported.askedCount! > others.length
      ? 'The desk asked everybody, and didn’t find the order on the way.'
      : 'The desk found the order.',
  solution: [{ message: 4, do: 'delay' }],
} satisfies Puzzle<LabTypes>;

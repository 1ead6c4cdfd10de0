import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './saga.ts';

/**
 * A puzzle on a saga in a café. The student tampers with the messages of one simulated round. `solution` numbers them
 * from 0, in the order in which they’re sent.
 */
export default {
  goal: 'Make the order impossible to find.',
  setup:
    'An order passes from the front desk to the barista, the till and the courier. Once the coffee is made, the desk asks them in turn where the order is.',
  hint: 'The desk finds the order at the node that is working on it. When is no node working on it?',
  explanation: 'While the order was on its way from one node to the next, neither of them had it.',
  // The customer's card is accepted.
  settings: { refused: false },
  nodeCount: 4,
  seed: 1,
  // `askedCount` counts the desk and all whom it asked. If that's everybody, no node before the last had the order.
  isSolved: ([[desk, ...others]]) => desk.reported.askedCount! > others.length,
  result: ([[desk, ...others]]) =>
    desk.reported.askedCount! > others.length
      ? 'The desk asked everybody, and didn’t find the order on the way.'
      : 'The desk found the order.',
  solution: [{ message: 4, do: 'delay' }],
} satisfies Puzzle<LabTypes>;

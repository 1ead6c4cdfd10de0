import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './tills.ts';

/**
 * A puzzle on the circuit breaker of `tills.ts`, whose first player is the shop. The student plays the network, and
 * tampers with a few messages of a small simulated round. The seed fixes that round, and `solution` refers to its
 * messages by number.
 */
export default {
  goal: 'Keep the shop from noticing that the bank is gone.',
  setup:
    'For each payment by card, the shop asks the bank, but the bank has been cut off. If it gets no reply for two seconds, the shop puts up a sign: ‘Cash only’.',
  hint: 'Find the first payment by card. A question and its reply are two messages.',
  explanation:
    'The shop only notices a silent bank when somebody pays by card. One reply in time is enough to hide it.',
  settings: { guard: 'a sign' },
  nodeCount: 3,
  seed: 50,
  isSolved: ([[shop]]) => shop.reported.hasSign === undefined,
  result: ([[shop]]) =>
    shop.reported.hasSign === undefined ? 'The shop never put up its sign.' : 'The shop put up its sign.',
  shows: (_id, { hasSign }) => (hasSign ? 'cash only' : null),
  // The shop's question to the bank and the bank's reply get through, although their link is cut.
  solution: [
    { message: 17, do: 'deliver' },
    { message: 18, do: 'deliver' },
  ],
} satisfies Puzzle<LabTypes>;

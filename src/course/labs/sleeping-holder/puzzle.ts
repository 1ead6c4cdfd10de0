import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './fencing.ts';

/**
 * A puzzle on fencing tokens. The student plays the network in one simulated round, and `solution` numbers that round’s
 * messages in the order in which they leave, from 0. The first player is the storage.
 */
export default {
  goal: 'Let the sleeper write in time, although somebody else already has the lock.',
  setup:
    'A writer got the lock with fencing token 1, and fell asleep. Its lease expired, and the other writer got token 2. Now both write to the storage, which rejects a token that is lower than one it has seen.',
  hint: 'The storage knows nothing about locks. It only knows the writes that have reached it.',
  explanation: 'The storage only rejects a fencing token if it has already seen a higher one.',
  settings: { sleepS: 9 },
  nodeCount: 3,
  seed: 7,
  // `uncheckedStaleCount` counts the writes that arrived after one with a higher token.
  isSolved: ([[storage, ...workers]]) =>
    storage.reported.uncheckedStaleCount === 0 &&
    workers.some(({ reported }) => reported.token === 1 && reported.hasWritten),
  // The write with token 2 is delayed.
  solution: [{ message: 0, do: 'delay' }],
} satisfies Puzzle<LabTypes>;

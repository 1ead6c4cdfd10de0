import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './generals.ts';
import { attackersText } from './puzzle-texts.ts';

/**
 * A puzzle: the student plays the network, and tampers with single messages of a simulated round to reach the goal. The
 * solution names messages by number, from 0, in the order in which they’re sent with this seed.
 */
export default {
  goal: 'Make one general attack alone.',
  setup:
    'Two generals send four messages back and forth, each in reply to the one before. At dawn, a general attacks if it has sent or received message 4.',
  hint: 'One message makes its sender attack, whether or not it arrives.',
  explanation: 'The general who sends the last message never knows whether it arrived.',
  settings: { loss: 0 },
  nodeCount: 2,
  seed: 1,
  propertyToBreak: 'No general attacks alone',
  result: attackersText,
  // The generals count from 1, so this loses their message 4.
  solution: [{ message: 3, do: 'lose' }],
} satisfies Puzzle<LabTypes>;

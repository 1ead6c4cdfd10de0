import type { Puzzle } from '../puzzle.ts';
import type { LabTypes } from './generals.ts';

export default {
  goal: 'Make one general attack alone.',
  explanation: 'The general who sends the last message never knows whether it arrived.',
  settings: { loss: 0 },
  nodes: 2,
  seed: 1,
  breaks: 'No general attacks alone',
  solution: [{ message: 3, does: 'lose' }],
} satisfies Puzzle<LabTypes>;

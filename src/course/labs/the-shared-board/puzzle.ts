import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './sharing.ts';

/**
 * A puzzle: the student tampers with the messages of one simulated round until the goal is reached. The solution's
 * moves name messages by the order in which they leave.
 */
export default {
  goal: 'Make ‘the last write wins’ lose nothing.',
  setup:
    'Three nodes share a board. These messages only start the round: once all have begun, they’re cut off from each other, and each edits the board after ‘write’. Then the boards merge.',
  hint: 'The split comes at a fixed point of the round. Hold the nodes up so that they don’t all edit at the same time.',
  explanation:
    'Edits only collide if their authors hadn’t seen each other’s. Here, two of them wrote before the split.',
  settings: { apart: 'everybody' },
  nodeCount: 3,
  seed: 2,
  // The report `lww` counts the edits that last write wins has lost.
  isSolved: ([[first]]) => first.reported.lww === 0,
  shows: () => null,
  solution: [
    { message: 0, do: 'delay' },
    { message: 2, do: 'pause', node: 'sender' },
    { message: 18, do: 'pause', node: 'sender' },
  ],
} satisfies Puzzle<LabTypes>;

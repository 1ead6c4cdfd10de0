import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './member.ts';

/**
 * A puzzle on the naive election, in which a node that hears no leader becomes one. The student tampers with the
 * messages of one simulated round. `solution` numbers them from 0, in the order in which they’re sent.
 */
export default {
  goal: 'Crown a second king.',
  setup:
    'One node is the king, and keeps saying ‘I lead’. If the other node hears no king for a second or two, it crowns itself.',
  hint: 'One lost message leaves only a short gap. How can you silence the king for longer?',
  explanation: 'A leader that is silent for a second or two seems to be gone, so another node takes over.',
  settings: {},
  nodeCount: 2,
  seed: 3,
  isSolved: ([nodes]) => nodes.every(({ reported }) => reported.hasLed),
  result: ([nodes]) =>
    nodes.every(({ reported }) => reported.hasLed) ? 'Both nodes have been king.' : 'Only one node was ever king.',
  stateLabel: (_id, { hasLed }) => (hasLed ? 'crowned' : null),
  solution: [{ message: 4, do: 'pause', node: 'sender' }],
} satisfies Puzzle<LabTypes>;

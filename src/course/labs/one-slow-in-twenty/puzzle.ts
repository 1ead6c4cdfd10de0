import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './ask-all.ts';

export default {
  goal: 'Make the asker wait, although it asks everything twice.',
  setup:
    'The asker makes ten requests, one after the other. It sends each of them twice, and goes on with the first reply. The link keeps messages in order.',
  hint: 'Messages on this link can’t overtake each other. What happens to the second copy if the first is late?',
  explanation:
    'Asking twice only helps if one copy can be quick when the other is slow. These two take the same link to the same node.',
  settings: { slow: 0.01, copies: 2 },
  nodes: 2,
  seed: 1,
  isSolved: ([[asker]]) => asker.reported.waited! > 0,
  result: ([[asker]]) => `${asker.reported.waited} of ${asker.reported.asked} requests were slow.`,
  shows: () => null,
  solution: [{ message: 0, do: 'delay' }],
} satisfies Puzzle<LabTypes>;

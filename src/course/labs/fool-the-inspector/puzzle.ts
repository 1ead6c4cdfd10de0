import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import { CASH, type LabTypes } from './snapshot.ts';

export default {
  goal: 'Hide fifteen euros from the inspector.',
  setup:
    'Two nodes have €50 each, and keep paying each other single euros. At some point, the inspector counts its own money, asks the other node for its sum, and adds the two up. The link keeps messages in order.',
  hint: 'Euros are missed if they have left the other node before it’s counted, and reach the inspector after it has counted itself. Make that stretch of time long.',
  explanation:
    'Euros on their way are in nobody’s pocket. One late message also holds up all that follow it on the same link.',
  settings: { count: 'all at once' },
  nodes: 2,
  seed: 23,
  isSolved: ([all]) => all[0].reported.total! <= CASH * all.length - 15,
  solution: [
    { message: 26, do: 'delay' },
    { message: 31, do: 'pause', node: 'sender' },
    { message: 41, do: 'delay' },
  ],
} satisfies Puzzle<LabTypes>;

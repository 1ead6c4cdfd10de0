import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import { ACCOUNT, type LabTypes } from './account.ts';

export default {
  goal: 'Make both cash machines show more money than there is.',
  setup:
    'Two cash machines share an account of €100, but they’re cut off from each other while customers withdraw money. Each keeps asking what the other has paid out, and works out the balance from the first answer that it gets.',
  hint: 'An answer is only true at the moment when it’s given. What if it came very early?',
  explanation: 'Each machine heard early what the other had paid out, and never asked again.',
  settings: {},
  nodes: 5,
  seed: 9,
  isSolved: ([[first, second]]) => {
    const left = ACCOUNT - first.reported.paid! - second.reported.paid!;
    return first.reported.balance! > left && second.reported.balance! > left;
  },
  result: ([[first, second]]) => {
    const euros = (amount = 0) => `${amount < 0 ? '−' : ''}€${Math.abs(amount)}`;
    const left = ACCOUNT - first.reported.paid! - second.reported.paid!;
    return `The account is at ${euros(left)}. The machines show ${euros(first.reported.balance)} and ${euros(second.reported.balance)}.`;
  },
  solution: [
    { message: 0, do: 'deliver' },
    { message: 1, do: 'deliver' },
  ],
} satisfies Puzzle<LabTypes>;

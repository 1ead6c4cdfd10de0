import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './ticket-shop.ts';
import { salesOf, showsTickets } from './puzzle-texts.ts';

export default {
  goal: 'Make the shop sell two tickets to one buyer.',
  setup: 'Two buyers each ask the shop for one ticket. A buyer that has no ticket after a second asks again.',
  hint: 'A buyer can’t tell a lost request from a lost reply. Which of the two has already cost a ticket?',
  explanation: 'If the same request arrives again, the shop takes it for a new one.',
  settings: { loss: 0 },
  nodes: 3,
  seed: 1,
  breaks: 'Nobody buys twice',
  result: salesOf,
  shows: showsTickets,
  solution: [{ message: 2, do: 'lose' }],
} satisfies Puzzle<LabTypes>;

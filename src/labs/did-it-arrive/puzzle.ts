import type { Puzzle } from '../puzzle.ts';
import type { LabTypes } from './ticket-shop.ts';

export default {
  goal: 'Make the shop sell two tickets to one buyer.',
  explanation: 'If the same request arrives again, the shop takes it for a new one.',
  settings: { loss: 0 },
  nodes: 3,
  seed: 1,
  breaks: 'Nobody buys twice',
  solution: [{ message: 2, does: 'lose' }],
} satisfies Puzzle<LabTypes>;

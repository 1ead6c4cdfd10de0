import type { Puzzle } from '../puzzle.ts';
import type { LabTypes } from './gossip.ts';

export default {
  goal: 'Make sure that one of them never hears the rumour.',
  explanation:
    'The plan has only one caller for each node. If that one hears the rumour too late, nobody else makes the call.',
  settings: { way: 'tree' },
  nodes: 4,
  seed: 1,
  breaks: 'Everybody hears the rumour',
  solution: [{ message: 12, does: 'delay' }],
} satisfies Puzzle<LabTypes>;

import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './heartbeats.ts';

export default {
  goal: 'Spare the watcher both of its false alarms.',
  setup:
    'A node sends five heartbeats a second. It stalls now and then, and in the end it crashes. The watcher sets its timeout by the gaps between the heartbeats that it has seen so far.',
  hint: 'Find the long gaps. Shortly before each, teach the watcher that heartbeats can be late.',
  explanation:
    'This watcher learns how late heartbeats can be. After late ones, it waits longer before it declares the sender dead.',
  settings: {},
  nodes: 2,
  seed: 3,
  isSolved: ([[, watcher]]) => watcher.reported.alarms === undefined,
  result: ([[, watcher]]) => `False alarms: ${watcher.reported.alarms ?? 0}.`,
  shows: (_id, { alarms }) => (alarms ? `false alarms: ${alarms}` : null),
  solution: [
    { message: 12, do: 'delay' },
    { message: 27, do: 'delay' },
  ],
} satisfies Puzzle<LabTypes>;

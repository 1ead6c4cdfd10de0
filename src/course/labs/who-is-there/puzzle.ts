import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './beliefs.ts';

/**
 * A puzzle on failure detection. The student tampers with the messages of one simulated round. `solution` numbers them
 * from 0, in the order in which they’re sent.
 */
export default {
  goal: 'Make a healthy leader step down.',
  setup:
    'A leader and its follower say ‘I’m here’ every second. After six seconds, the follower decides once: if it has heard nothing for three seconds, it declares the leader dead, and the leader has to step down.',
  hint: 'Only the last three seconds before the decision count. One move can silence the leader for most of them.',
  explanation:
    'Silence looks the same, whether a leader is dead, asleep or hard to hear. If the majority declares it dead, it must obey.',
  // Half of the followers can't hear the leader, rounded down. With one follower, that's nobody.
  settings: { deaf: 'half' },
  nodeCount: 2,
  seed: 1,
  isSolved: ([[leader]]) => leader.reported.leads === false,
  result: ([[leader]]) => (leader.reported.leads ? 'The leader stayed the leader.' : 'The leader had to step down.'),
  stateLabel: (_id, { leads, isDead }) => {
    if (leads !== undefined) return leads ? 'leads' : 'steps down';
    return isDead === undefined ? null : `says: ${isDead ? 'dead' : 'alive'}`;
  },
  solution: [
    { message: 4, do: 'pause', node: 'receiver' },
    { message: 9, do: 'lose' },
  ],
} satisfies Puzzle<LabTypes>;

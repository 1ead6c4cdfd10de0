import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write this protocol: one with a bug to find, made by replacing a text in its source,
 * and one in which the named functions have these unfinished bodies.
 */
export default {
  // It forgets what it knew of other nodes whenever the sender of a message knows less.
  plantedBug: {
    file: 'vector.ts',
    original: 'Math.max(count, own[node] ?? 0)',
    replacement: 'count',
  },
  stubBodies: {
    'vector.ts': {
      tick: `
  // 1. This node counts its own events. 'self' is its name in the vector.
  return vector;
`,
      merge: `
  // 2. A message brought what its sender knew: { Ada: 3, Ben: 1 }, say. After that, this node knows
  //    what both knew. For each node, that's the higher of two counts.
  return own;
`,
      compare: `
  // 3. Event a came before event b if b's node knew of everything that a's node knew. It can be the other
  //    way round: 'after'. If neither is true, the events are concurrent.
  return 'nobody can say';
`,
    },
  },
} satisfies Starters;

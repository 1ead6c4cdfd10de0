import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // The leader counts itself twice.
  plantedBug: {
    file: 'raft.ts',
    original: 'if (isMajority(state.storedBy)) commit();',
    replacement: 'if (state.storedBy.size + 1 >= MAJORITY) commit();',
  },
  stubBodies: {
    'raft.ts': {
      countStored: `
    // 1. This node has stored the leader's booking. The leader itself is the first.
    host.report({ storedBy: [...state.storedBy.add(id)] });
    // 2. commit() makes the booking final. When is that safe, if there may be another leader behind a wall?
    if (state.storedBy.size > 2) commit();
`,
    },
  },
} satisfies Starters;

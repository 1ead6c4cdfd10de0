import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the merge of a grow-only counter themselves. */
export default {
  // An entry grows with every message, so a repeated one counts again.
  plantedBug: {
    file: 'goals.ts',
    original: 'Math.max(entries[node] ?? 0, count)',
    replacement: 'Math.max((entries[node] ?? 0) + 1, count)',
  },
  stubBodies: {
    'goals.ts': {
      mergeEntry: `
    // 'node' says that it has counted 'count' goals itself. The score is the sum of all entries.
    // 1. Keep that number in entries[node], which is undefined at first.
    // 2. The same message may come twice, and an old one may come after a newer one.
  `,
    },
  },
} satisfies Starters;

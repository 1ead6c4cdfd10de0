import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // An entry grows with every message, so a repeated one counts again.
  bug: {
    file: 'goals.ts',
    was: 'Math.max(entries[node] ?? 0, count)',
    is: 'Math.max((entries[node] ?? 0) + 1, count)',
  },
  empty: {
    'goals.ts': {
      mergeEntry: `
    // This node says that it has counted so many goals itself. The score is the sum of all entries.
    // 1. Keep that number in entries[node], which is undefined at first.
    // 2. The same message may come twice, and an old one may come after a newer one.
  `,
    },
  },
} satisfies Starters;

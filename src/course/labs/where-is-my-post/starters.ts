import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A reload may ask the same node twice.
  bug: {
    file: 'quorum.ts',
    was: 'shuffled(replicas, random).slice(0, count)',
    is: 'Array.from({ length: count }, () => anyOf(replicas, random))',
  },
  empty: {
    'quorum.ts': {
      reload: `
    // You reload the page, and ask these nodes for your post.
    // 1. host.callWithRetry(asked, 'read', {}, (answers) => …) calls you back when all have replied. Then
    //    answers.get(id)?.has says whether that node has the post.
    // 2. How many of them have it? Push that number onto 'found', and show it: host.report({ found }).
    // 3. Reload again after PAUSE_MS, until 'found' has RELOADS digits. some(asked.length) picks others.
    // 4. In two variants, you ask the same nodes again, or pass the post on to those without it.
  `,
    },
  },
} satisfies Starters;

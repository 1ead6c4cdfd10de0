import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write this protocol: one with a bug to find, made by replacing a text in its source,
 * and one in which the named functions have these unfinished bodies.
 */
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
    // 1. host.callWithRetry(askedIds, 'read', {}, (answers) => …) calls you back when all have replied. Then
    //    answers.get(id)?.hasPost says whether that node has the post.
    // 2. How many of them have it? Push that number onto 'hitCounts', and show it: host.report({ hitCounts }).
    // 3. Reload again after RELOAD_EVERY_MS, until 'hitCounts' has RELOADS numbers.
    //    randomReplicas(askedIds.length) picks others.
    // 4. In two variants, you ask the same nodes again, or pass the post on to those without it.
  `,
    },
  },
} satisfies Starters;

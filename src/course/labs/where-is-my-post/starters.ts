import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the quorum reads themselves: a bug to find, or a function to finish. */
export default {
  // A read may ask the same replica twice, so its quorum is smaller than it seems.
  plantedBug: {
    file: 'quorum.ts',
    original: 'shuffled(replicas, random).slice(0, count)',
    replacement: 'Array.from({ length: count }, () => pickRandom(replicas, random))',
  },
  stubBodies: {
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

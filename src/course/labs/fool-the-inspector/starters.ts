import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // Marks leave a second late, so euros that were paid after the count still come ahead of them.
  bug: {
    file: 'snapshot.ts',
    was: "host.callWithRetry(others, 'mark', {}, report);",
    is: "host.after(1_000, () => host.callWithRetry(others, 'mark', {}, report));",
  },
  empty: {
    'snapshot.ts': {
      euro: `
      // Somebody paid you a euro. Until you're counted, it's simply yours.
      cash += 1;
      if (counted === null && isCounted) host.report({ twice: ++twice });
      // 1. If you have been counted, that euro may be in nobody's sum: perhaps its payer had to count without
      //    it. Then add 1 to 'onTheWay', and tell the class: host.report({ onTheWay }).
    `,
      mark: `
      // Somebody has been counted, and says: 'From now on, my euros don't count.'
      // 2. Remember that for euro(). 'open' holds all others at first, and open.delete(from) removes one.
      recordState();
      answer({});
    `,
    },
  },
} satisfies Starters;

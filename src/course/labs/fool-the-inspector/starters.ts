import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write the Chandy–Lamport snapshot themselves. `bug` plants one mistake in
 * `snapshot.ts` by replacing a piece of its text. `empty` replaces the bodies of the named functions with stubs.
 */
export default {
  // Marks leave a second late, so euros that were paid after the count still come ahead of them.
  bug: {
    file: 'snapshot.ts',
    was: "host.callWithRetry(others, 'mark', {}, sendSum);",
    is: "host.after(1_000, () => host.callWithRetry(others, 'mark', {}, sendSum));",
  },
  empty: {
    'snapshot.ts': {
      euro: `
      // Somebody paid you a euro. Until you're counted, it's simply yours.
      cash += 1;
      if (recordedCash === null && isCounted) host.report({ doubleCountedEuros: ++doubleCountedEuros });
      // 1. If you have been counted, that euro may be in nobody's sum: perhaps its payer had to count without
      //    it. Then add 1 to 'inFlightEuros', and tell the class: host.report({ inFlightEuros }).
    `,
      mark: `
      // Somebody has been counted, and says: 'From now on, my euros don't count.'
      // 2. Remember that for euro(). 'openChannels' holds all others at first.
      //    openChannels.delete(from) removes one.
      recordState();
      answer({});
    `,
    },
  },
} satisfies Starters;

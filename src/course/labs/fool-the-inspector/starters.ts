import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the Chandy–Lamport snapshot themselves. */
export default {
  // The markers leave a second late, so euros that a node pays after it has been counted arrive ahead of them.
  plantedBug: {
    file: 'snapshot.ts',
    original: "host.callWithRetry(others, 'mark', {}, sendSum);",
    replacement: "host.after(1_000, () => host.callWithRetry(others, 'mark', {}, sendSum));",
  },
  stubBodies: {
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

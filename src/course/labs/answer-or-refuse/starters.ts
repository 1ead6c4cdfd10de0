import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the clerk themselves. */
export default {
  // With the bug, a clerk who refuses to answer still accepts new prices, and the other clerk never hears of them.
  plantedBug: {
    file: 'clerk.ts',
    original: "const handleLocally = () => (persisted.policy === 'refuse' ? answer({ isAccepted: false }) : accept());",
    replacement: 'const handleLocally = () => accept();',
  },
  stubBodies: {
    'clerk.ts': {
      replicate: `
    // The other clerk needs your prices.
    // 1. Send yours: host.callWithRetry([otherClerk], 'copy', { cake: persisted.cake! }, () => …) calls you back
    //    when it has arrived. Then do it again: host.after(REPEAT_EVERY_MS, replicate).
    // 2. No reply for TIMEOUT_MS? Then the line is cut. host.callWithRetry returns a function that stops asking.
    // 3. Now you're alone. Do you answer customers from your own list, or refuse?
    //    decide('answer') or decide('refuse') says so. One of you should answer, and the other refuse:
    //    place is 0 for one of you, and 1 for the other.
    // 4. If settings.alone is 'each decides', ask the student:
    //    host.choose('policy', ['answer', 'refuse'], decide).
  `,
    },
  },
} satisfies Starters;

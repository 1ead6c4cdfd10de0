import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A writer waits for 2 milliseconds, instead of 2 times as long as a clock can be wrong.
  bug: { file: 'commit-wait.ts', was: 'mine.waited * settings.errorMs', is: 'mine.waited' },
  empty: {
    'commit-wait.ts': {
      begin: `
    // It's your turn to write. 'last' is the write before yours, or null if you're the first.
    // Your write gets the time of your clock, which can be settings.errorMs fast or slow.
    const mine = { at: clock(), waited: persisted.wait! };
    host.report({ holds: true });
    if (last) host.report({ waited: last.waited, isLater: mine.at > last.at });
    // 1. If you reload the page, you mustn't write again. host.persist({ write: … }) saves your write.
    // 2. You've chosen to wait after writing: persisted.wait is 0, 1 or 2 times as long as a clock can
    //    be wrong. host.after(…) calls you back later. For now, you don't wait at all.
    // 3. Only then, it's the next one's turn. These two lines see to that.
    host.report({ holds: false });
    handOn(mine, place + 1, onEnd);
  `,
    },
  },
} satisfies Starters;

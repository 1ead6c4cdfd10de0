import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Students who write this lab's protocol start from its source, with either a planted bug or unfinished functions. */
export default {
  // A writer waits for 2 milliseconds, instead of 2 times as long as a clock can be wrong.
  plantedBug: {
    file: 'commit-wait.ts',
    original: 'ownWrite.waitFactor * settings.errorMs',
    replacement: 'ownWrite.waitFactor',
  },
  stubBodies: {
    'commit-wait.ts': {
      writeInTurn: `
    // It's your turn to write. 'previous' is the write before yours, or null if you're the first.
    // Your write gets the time of your clock, which can be settings.errorMs fast or slow.
    const ownWrite = { timestamp: clock(), waitFactor: persisted.wait! };
    host.report({ hasChalk: true });
    if (previous) host.report({ previousWait: previous.waitFactor, isLater: ownWrite.timestamp > previous.timestamp });
    // 1. If you reload the page, you mustn't write again. host.persist({ write: … }) saves your write.
    // 2. You've chosen to wait after writing: persisted.wait is 0, 1 or 2 times as long as a clock can
    //    be wrong. host.after(…) calls you back later. For now, you don't wait at all.
    // 3. Only then, it's the next one's turn. These two lines see to that.
    host.report({ hasChalk: false });
    passChalk(ownWrite, place + 1, onEnd);
  `,
    },
  },
} satisfies Starters;

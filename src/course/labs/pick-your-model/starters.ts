import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the loop over simulated runs themselves. */
export default {
  // A run that didn't finish isn't counted as safe, although nothing went wrong in it.
  plantedBug: {
    file: 'trials.ts',
    original: 'if (unsafeAt === null) safeRunCount += 1;',
    replacement: 'if (unsafeAt === null && doneAt !== null) safeRunCount += 1;',
  },
  stubBodies: {
    'trials.ts': {
      playFrom: `
      // Your device plays a run of the simulator: simulate(settings, run, ({ unsafeAt, doneAt }) => …).
      // 1. unsafeAt is when something went wrong, and doneAt is when all was done. Each is null if it
      //    never happened. Count the runs that were safe, and those that finished (live).
      // 2. Tell the class after each run: report({ runCount, safeRunCount, liveRunCount }).
      // 3. Then play your next one. There are runs 1 to TOTAL_RUNS, and each is played once, by one of you.
      //    You begin with your place in the group, and group.length says how many you are.
    `,
    },
  },
} satisfies Starters;

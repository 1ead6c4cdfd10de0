import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A run that didn't finish isn't counted as safe, although nothing went wrong in it.
  bug: {
    file: 'trials.ts',
    was: 'if (unsafeAt === null) safe += 1;',
    is: 'if (unsafeAt === null && doneAt !== null) safe += 1;',
  },
  empty: {
    'trials.ts': {
      go: `
      // Your device plays a run of the simulator: simulate(settings, run, ({ unsafeAt, doneAt }) => …).
      // 1. unsafeAt is when something went wrong, and doneAt is when all was done. Each is null if it
      //    never happened. Count the runs that were safe, and those that finished (live).
      // 2. Tell the class after each run: report({ runs, safe, live }).
      // 3. Then play your next one. There are runs 1 to RUNS, and each is played once, by one of you.
      //    You begin with your place in the group, and group.length says how many you are.
    `,
    },
  },
} satisfies Starters;

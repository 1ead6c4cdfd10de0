import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write this protocol: one with a bug to find, made by replacing a text in its source,
 * and one in which the named functions have these unfinished bodies.
 */
export default {
  // A node that's told twice to undo its step undoes it twice.
  bug: {
    file: 'saga.ts',
    was: "if (persisted.state === 'done') {",
    is: "if (persisted.state !== 'refused') {",
  },
  empty: {
    'saga.ts': {
      react: `
      // Nobody is in charge. Your own step has ended: persisted.state is 'done', 'refused' or 'undone'.
      // 1. If it's done, the next in your team can begin: host.callWithRetry([…], 'do', {}, () => {}).
      //    You're team[place], and team has 4 nodes. The last one has nobody to ask.
      // 2. If not, the steps before yours can't stay. requestUndo(0) makes team[0] undo its step.
    `,
      conduct: `
      // You're in charge, and it's the turn of team[step]. When step is 4, the order is complete.
      // 3. Ask for this step: host.callWithRetry([team[step]!], 'do', {}, (answers) => …).
      //    answers.get(team[step]!)?.state is 'done' or 'refused'.
      // 4. Go on with conduct(…), or give up: undoFrom(2) undoes steps 2, 1 and 0.
    `,
    },
  },
} satisfies Starters;

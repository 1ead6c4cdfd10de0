import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // A node that's told twice to undo its step undoes it twice.
  plantedBug: {
    file: 'saga.ts',
    original: "if (persisted.state === 'done') {",
    replacement: "if (persisted.state !== 'refused') {",
  },
  stubBodies: {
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

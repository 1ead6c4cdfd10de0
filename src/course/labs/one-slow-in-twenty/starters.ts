import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // The asker goes on when one reply is still missing.
  bug: {
    file: 'ask-all.ts',
    was: "host.callWithRetry(all, 'question', {}, () => {",
    is: "host.callUntil(({ size }) => size >= host.others.length - 1, all, 'question', {}, () => {",
  },
  empty: {
    'ask-all.ts': {
      ask: `
      // You need a reply from everyone, TIMES times. The first time, 'time' is 1.
      // 1. host.callWithRetry(host.others, 'question', {}, () => …) calls you back when all have replied.
      // 2. Did it take longer than LONG_MS? Then add 1 to 'waited'. host.monotonic() is the time now.
      // 3. Tell the class, and ask again: host.report({ asked: time, waited }).
      // 4. In one variant, 'copies' is 2, and you ask everyone twice. Put everyone into the list twice:
      //    then host.callWithRetry uses the faster reply.
    `,
    },
  },
} satisfies Starters;

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // Callers forget that the server has ten workers, so they call too rarely.
  bug: { file: 'calls.ts', was: 'WORK_MS / WORKERS / load', is: 'WORK_MS / load' },
  empty: {
    'queues.ts': {
      join: `
    // You're a worker of the server. A new call comes at the time 'at'. When will you be done?
    // 1. The work takes randomTime(host, WORK_MS). For now, it takes no time at all.
    // 2. You do one call after the other, so a new one may have to wait. 'queue' says when each of
    //    your calls will be done. The last one is queue.at(-1), or undefined if there's none.
    const done = at;
    queue.push(done);
    return done;
  `,
      giveUp: `
    const call = open.get(number);
    if (!open.delete(number)) return;
    newestMs = null;
    // You're a caller, and your call got no reply in time, or was refused. For now, you give up.
    // 1. Try again with ask(call!.attempt + 1), but stop after as many attempts as 'attempts' says.
    // 2. Wait a while before that, with host.after(…). 'pauseMs' is the first pause. Make it longer
    //    each time, and use host.random(), so that you don't all come back together.
    // 3. You can't always try again: each retry takes 1 from 'allowed', which can't fall below 0.
  `,
    },
  },
} satisfies Starters;

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // Callers forget that the server has ten workers, so they call too rarely.
  plantedBug: { file: 'calls.ts', original: 'MEAN_WORK_MS / WORKERS / load', replacement: 'MEAN_WORK_MS / load' },
  stubBodies: {
    'queues.ts': {
      enqueue: `
    // You're a worker of the server. A new call comes at the time 'arrivedAt'. When will you be done?
    // 1. The work takes exponentialMs(host, MEAN_WORK_MS). For now, it takes no time at all.
    // 2. You do one call after the other, so a new one may have to wait. 'queue' says when each of
    //    your calls will be done. The last one is queue.at(-1), or undefined if there's none.
    const doneAt = arrivedAt;
    queue.push(doneAt);
    return doneAt;
  `,
      giveUp: `
    const call = unanswered.get(number);
    if (!unanswered.delete(number)) return;
    lastReplyMs = null;
    // You're a caller, and your call got no reply in time, or was refused. For now, you give up.
    // 1. Try again with sendCall(call!.attempt + 1), but stop after as many attempts as 'maxAttempts' says.
    // 2. Wait a while before that, with host.after(…). 'backoffMs' is the first pause. Make it longer
    //    each time, and use host.random(), so that you don't all come back together.
    // 3. You can't always try again: each retry takes 1 from 'retryBudget', which can't fall below 0.
  `,
    },
  },
} satisfies Starters;

import * as v from 'valibot';
import { defineMessages, type LabProtocol, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

const messages = defineMessages({ question: { body: {}, answer: {} } });

/** The asker reports its finished requests, and how many were slow. The others report their slow replies. */
const reports = { requestCount: v.number(), slowRequestCount: v.number(), slowReplyCount: v.number() };

export type LabTypes = {
  /** `slow` is the share of replies that are slow. `copies` is how often a node is asked: 2 makes hedged requests. */
  settings: { slow: number; copies: number };
  /** Which of a node's replies are slow, counted from 0. `lab.ts` draws them, and only tells that node. */
  secret: { slowReplies: readonly number[] };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How often the asker asks: enough to see a percentage. */
export const TOTAL_REQUESTS = 10;

/** How long a slow reply takes. */
export const SLOW_MS = 1_000;

/** A request that takes longer counts as slow. No quick reply takes this long in any classroom. */
const SLOW_THRESHOLD_MS = SLOW_MS / 2;

/** Tail latency: the first node asks all others, and needs every reply, so one slow reply delays the whole request. */
export const askAll: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  create: (host) => {
    const { copies } = host.settings;
    let [slowRequestCount, replyCount, slowReplyCount] = [0, 0, 0];

    /** Makes one request: asks each node once for every copy. Only a node's first reply counts. */
    const ask = (requestNumber: number) => {
      const startedAt = host.monotonic();
      const recipients = Array.from({ length: copies }, () => host.others).flat();
      host.callWithRetry(recipients, 'question', {}, () => {
        if (host.monotonic() - startedAt > SLOW_THRESHOLD_MS) slowRequestCount += 1;
        host.report({ requestCount: requestNumber, slowRequestCount });
        if (requestNumber < TOTAL_REQUESTS) ask(requestNumber + 1);
      });
    };

    return {
      start() {
        if (host.self === host.group[0]) ask(1);
      },
      question(_from, _body, answer) {
        const isSlow = host.secret.slowReplies.includes(replyCount++);
        if (isSlow) host.report({ slowReplyCount: ++slowReplyCount });
        host.after(isSlow ? SLOW_MS : 0, () => answer({}));
      },
    };
  },
};

import * as v from 'valibot';
import { messagesOf, type LabProtocol, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

const messages = messagesOf({ question: [{}, {}] });

/** The asker reports how often it asked, and had to wait; the others how often they were slow. */
const reports = { asked: v.number(), waited: v.number(), slow: v.number() };

export type LabTypes = {
  settings: { slow: number; copies: number };
  /** Which of a node's replies are slow, counted from 0. */
  secret: { slowReplies: readonly number[] };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How often the asker asks: enough to see a percentage. */
export const TIMES = 10;

export const SLOW_MS = 1_000;

/** Longer than a quick reply takes in any classroom, and shorter than a slow one. */
const LONG_MS = SLOW_MS / 2;

/** One node asks all others, and needs every reply. */
export const askAll: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  create: (host) => {
    const { copies } = host.settings;
    let [waited, replies, slowly] = [0, 0, 0];

    /** Asks each node once for every copy. Only its first reply counts. */
    const ask = (time: number) => {
      const began = host.monotonic();
      const all = Array.from({ length: copies }, () => host.others).flat();
      host.callWithRetry(all, 'question', {}, () => {
        if (host.monotonic() - began > LONG_MS) waited += 1;
        host.report({ asked: time, waited });
        if (time < TIMES) ask(time + 1);
      });
    };

    return {
      start() {
        if (host.self === host.group[0]) ask(1);
      },
      question(_from, _body, answer) {
        const isSlow = host.secret.slowReplies.includes(replies++);
        if (isSlow) host.report({ slow: ++slowly });
        host.after(isSlow ? SLOW_MS : 0, () => answer({}));
      },
    };
  },
};

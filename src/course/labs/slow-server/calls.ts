import * as v from 'valibot';
import { naturalLog } from '../../../node/network/distribution.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { type LabHost, type Messages, type Reported, messagesOf } from '../../../lesson/lab-kit/lab.ts';

const call = { number: v.number() };

export const messages = messagesOf({
  begin: [{}, {}],
  call: [call],
  answer: [call],
  refusal: [call],
});

export const reports = {
  /** Reported by the server every second: how many calls it has. */
  second: v.number(),
  waiting: v.number(),
  /** Reported by the server at the end. `took` is how many seconds a call took, for each worker. */
  served: v.number(),
  refused: v.number(),
  took: v.array(v.number()),
  /** Replies in the last seconds, and how many of them came too late. */
  last: v.number(),
  inVain: v.number(),
  /** Reported by a caller. `newestMs` is null if it gave up on its latest call. */
  calls: v.number(),
  answers: v.number(),
  newestMs: v.nullable(v.number()),
};

export type LabTypes = {
  settings: { load: number; callers: keyof typeof HABITS; refuses: boolean };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** How much work a call is, on average. Some take no time at all, and others ten times as long. */
export const WORK_MS = 200;

/** Each worker has its own queue. One queue can be short or long for minutes, but ten show what's normal. */
export const WORKERS = 10;

/** How many calls fit into each queue, if the server refuses calls. */
export const PLACES = 10;

/** How long callers wait for a reply, if they don't wait for ever. */
export const TIMEOUT_MS = 2_000;

/**
 * What callers do after a timeout: their attempts in total, the first pause before a retry, and the retry budget
 * (`allows`), which is how many retries they earn with each new call.
 */
export const HABITS = {
  wait: { attempts: 1, pauseMs: 0, allows: 0 },
  'ask again at once': { attempts: 4, pauseMs: 0, allows: 3 },
  'ask again later': { attempts: 4, pauseMs: 1_000, allows: 3 },
  'seldom ask again': { attempts: 4, pauseMs: 1_000, allows: 0.1 },
} as const;

/** How long a round lasts. */
export const SECONDS = 30;

/** A load spike, unless callers wait for ever: `times` as many calls, from second `from` to second `to`. */
export const RUSH = { times: 4, from: 3, to: 7 };

/** Exponentially distributed: however long it has already taken, the rest takes the same time on average. */
export const randomTime = ({ random }: LabHost<LabTypes>, meanMs: Milliseconds): Milliseconds =>
  -meanMs * naturalLog(1 - random());

/** The average time between two calls, counting all callers together. */
export const gapMs = (load: number): Milliseconds => WORK_MS / WORKERS / load;

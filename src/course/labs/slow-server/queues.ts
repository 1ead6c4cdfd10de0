import { naturalLog } from '../../../node/network/distribution.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { LabHost, LabProtocol, Player } from '../../../lesson/lab-kit/lab.ts';
import {
  gapMs,
  HABITS,
  messages,
  reports,
  TIMEOUT_MS,
  PLACES,
  randomTime,
  RUSH,
  SECONDS,
  type LabTypes,
  WORK_MS,
  WORKERS,
} from './calls.ts';

/** The end of the round, in which the server counts the replies that come too late. */
export const LAST_SECONDS = 5;

/** Calls come at random moments and take a random time, so each worker has an M/M/1 queue. */
export const queues: LabProtocol<LabTypes> = {
  lane: 'stream',
  messages,
  reports,
  create: (host) => (host.self === host.group[0] ? server(host) : caller(host)),
};

function server(host: LabHost<LabTypes>): Player<LabTypes> {
  const { load, callers, refuses } = host.settings;
  /** For each worker, when each of its calls will be done. */
  const queues = Array.from({ length: WORKERS }, (): Milliseconds[] => []);
  /** For each worker, the total time that its calls have taken. */
  const sums = queues.map(() => 0);
  let [second, served, refused, last, inVain] = [0, 0, 0, 0, 0];

  /** @returns when the new call will be done */
  const join = (queue: Milliseconds[], at: Milliseconds): Milliseconds => {
    const done = (queue.at(-1) ?? at) + randomTime(host, WORK_MS);
    queue.push(done);
    return done;
  };

  /**
   * Fills a queue as if the server had been busy for hours: one is as short as the shortest tenth usually is,
   * the next a bit longer, and so on.
   */
  const fill = (queue: Milliseconds[], tenth: number): void => {
    const shorter = (tenth + host.random()) / WORKERS;
    const possible = refuses ? 1 - load ** (PLACES + 1) : 1;
    const length = Math.floor(naturalLog(1 - shorter * possible) / naturalLog(load));
    queue.length = 0;
    while (queue.length < length) join(queue, host.monotonic());
  };

  const look = (): void => {
    const now = host.monotonic();
    const waiting = queues.flat().filter((done) => done > now).length;
    host.report({ second, waiting });
    if (second < SECONDS) return void host.after(1_000, () => (second++, look()));
    const took = served === 0 ? [] : sums.map((ms) => Math.round((ms * WORKERS) / served) / 1_000);
    host.report({ served, refused, took, last, inVain });
  };

  return {
    start() {
      host.callWithRetry(host.others, 'begin', {}, () => {
        // Everyone is calling by now. Earlier calls don't count.
        queues.forEach(fill);
        sums.fill(0);
        served = refused = 0;
        look();
      });
    },
    call(from, call) {
      const at = host.monotonic();
      const worker = Math.floor(WORKERS * host.random());
      const queue = queues[worker]!;
      while (queue[0]! <= at) queue.shift();
      if (refuses && queue.length === PLACES) {
        refused += 1;
        return host.send(from, 'refusal', call);
      }
      const done = join(queue, at);
      served += 1;
      sums[worker]! += done - at;
      host.after(done - at, () => {
        host.send(from, 'answer', call);
        if (callers === 'wait' || second < SECONDS - LAST_SECONDS) return;
        last += 1;
        if (done - at > TIMEOUT_MS) inVain += 1;
      });
    },
  };
}

function caller(host: LabHost<LabTypes>): Player<LabTypes> {
  const { load, callers } = host.settings;
  const { attempts, pauseMs, allows } = HABITS[callers];
  /** Calls without a reply. */
  const open = new Map<number, { readonly at: Milliseconds; readonly attempt: number }>();
  let [sent, calls, answers, allowed] = [0, 0, 0, 0];
  let newestMs: Milliseconds | null = 0;
  let stop = () => {};

  const ask = (attempt: number): void => {
    const number = ++sent;
    open.set(number, { at: host.monotonic(), attempt });
    host.send(host.group[0]!, 'call', { number });
    if (callers !== 'wait') host.after(TIMEOUT_MS, () => giveUp(number));
  };

  const giveUp = (number: number): void => {
    const call = open.get(number);
    if (!open.delete(number)) return;
    newestMs = null;
    if (call!.attempt === attempts || allowed < 1) return;
    allowed -= 1;
    // Exponential backoff with jitter: wait longer each time, and at random, so that
    // callers don't all come back together.
    host.after(pauseMs * 2 ** (call!.attempt - 1) * host.random(), () => ask(call!.attempt + 1));
  };

  /** Timers can be late. To keep the rate, each gap begins when the last one should have ended. */
  const callAt = (load: number, since = host.monotonic()): void => {
    stop();
    const at = since + randomTime(host, gapMs(load) * host.others.length);
    stop = host.after(Math.max(0, at - host.monotonic()), () => {
      calls += 1;
      allowed += allows;
      ask(1);
      callAt(load, at);
    });
  };

  const look = (second: number): void => {
    host.report({ calls, answers, newestMs });
    if (second < SECONDS) host.after(1_000, () => look(second + 1));
  };

  return {
    begin(_from, _body, answer) {
      answer({});
      look(0);
      callAt(load);
      host.after(1_000 * SECONDS, () => stop());
      if (callers === 'wait') return;
      host.after(1_000 * RUSH.from, () => callAt(load * RUSH.times));
      host.after(1_000 * RUSH.to, () => callAt(load));
    },
    answer(_from, { number }) {
      const call = open.get(number);
      if (!open.delete(number)) return;
      answers += 1;
      newestMs = Math.round(host.monotonic() - call!.at);
    },
    refusal: (_from, { number }) => giveUp(number),
  };
}

import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { TimerOrder } from './timer-worker.ts';

export interface Timers {
  /** Since the page opened; never goes back. */
  now(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
}

interface Pending {
  readonly at: Milliseconds;
  readonly callback: () => void;
  readonly pageTimer: ReturnType<typeof setTimeout>;
}

/**
 * In a hidden page, the browser's own timers only run once a second. So when it's first hidden, a worker starts to
 * count as well, and the first of the two fires. Starting a worker is expensive: with one for every tab, two dozen tabs
 * on one machine would pay for it just when they join.
 */
export class TabTimers implements Timers {
  #worker: Worker | undefined;
  #pending = new Map<number, Pending>();
  #lastId = 0;
  #stopWatching: Cancel | undefined;

  start(): void {
    document.addEventListener('visibilitychange', this.#onVisibility);
    this.#stopWatching = () => document.removeEventListener('visibilitychange', this.#onVisibility);
    this.#onVisibility();
  }

  stop(): void {
    this.#stopWatching?.();
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const { pageTimer } of this.#pending.values()) clearTimeout(pageTimer);
    this.#pending.clear();
  }

  now(): Milliseconds {
    return performance.now();
  }

  /** Never fires early: browsers drop fractions of a millisecond. */
  after(exactMs: Milliseconds, callback: () => void): Cancel {
    const delayMs = Math.ceil(exactMs);
    const id = ++this.#lastId;
    const pageTimer = setTimeout(() => this.#fire(id), delayMs);
    this.#pending.set(id, { at: this.now() + delayMs, callback, pageTimer });
    this.#postToWorker({ id, delayMs });
    return () => {
      const pending = this.#pending.get(id);
      if (!pending) return;
      this.#pending.delete(id);
      clearTimeout(pending.pageTimer);
      this.#postToWorker({ cancel: id });
    };
  }

  #fire(id: number): void {
    const pending = this.#pending.get(id);
    if (!pending) return;
    this.#pending.delete(id);
    clearTimeout(pending.pageTimer);
    pending.callback();
  }

  #postToWorker(order: TimerOrder): void {
    this.#worker?.postMessage(order);
  }

  #onVisibility = (): void => {
    if (!document.hidden || this.#worker) return;
    this.#worker = new Worker(new URL('./timer-worker.ts', import.meta.url), { type: 'module' });
    this.#worker.onmessage = (event: MessageEvent<number>) => this.#fire(event.data);
    for (const [id, { at }] of this.#pending) {
      this.#postToWorker({ id, delayMs: Math.max(0, at - this.now()) });
    }
  };
}

/**
 * Returns a function that schedules `run` once, however often it's called meanwhile. If `run` returns true, it's
 * scheduled again.
 */
export function coalesced(timers: Pick<Timers, 'after'>, waitMs: () => Milliseconds, run: () => boolean): () => void {
  let isDue = false;
  const request = (): void => {
    if (isDue) return;
    isDue = true;
    timers.after(waitMs(), () => {
      isDue = false;
      if (run()) request();
    });
  };
  return request;
}

const channel = new MessageChannel();
const waiting: (() => void)[] = [];
channel.port1.onmessage = () => waiting.shift()?.();

/** Yields to the event loop, so the page can draw and handle input. It's faster than a timer, which browsers delay. */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    channel.port2.postMessage(null);
  });
}

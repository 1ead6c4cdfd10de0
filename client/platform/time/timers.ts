import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { TimerRequest } from './timer-worker.ts';

export interface Timers {
  /** The time since the page opened. It never goes back. */
  now(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
}

interface PendingTimer {
  readonly dueAt: Milliseconds;
  readonly callback: () => void;
  readonly pageTimer: ReturnType<typeof setTimeout>;
}

/**
 * Timers that stay on time in a hidden page, where the browser's own only run once a second. Once the page has been
 * hidden, each timer also runs in a worker, and the first of the two fires. The worker isn't started earlier because
 * that's expensive: two dozen tabs on one machine would all start one just when they join.
 */
export class TabTimers implements Timers {
  #worker: Worker | undefined;
  #pending = new Map<number, PendingTimer>();
  #lastId = 0;
  #removeVisibilityListener: Cancel | undefined;

  start(): void {
    document.addEventListener('visibilitychange', this.#onVisibility);
    this.#removeVisibilityListener = () => document.removeEventListener('visibilitychange', this.#onVisibility);
    this.#onVisibility();
  }

  stop(): void {
    this.#removeVisibilityListener?.();
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const { pageTimer } of this.#pending.values()) clearTimeout(pageTimer);
    this.#pending.clear();
  }

  now(): Milliseconds {
    return performance.now();
  }

  /** Never fires early. The delay is rounded up, because browsers drop fractions of a millisecond. */
  after(exactMs: Milliseconds, callback: () => void): Cancel {
    const delayMs = Math.ceil(exactMs);
    const id = ++this.#lastId;
    const pageTimer = setTimeout(() => this.#fire(id), delayMs);
    this.#pending.set(id, { dueAt: this.now() + delayMs, callback, pageTimer });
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

  #postToWorker(request: TimerRequest): void {
    this.#worker?.postMessage(request);
  }

  #onVisibility = (): void => {
    if (!document.hidden || this.#worker) return;
    this.#worker = new Worker(new URL('./timer-worker.ts', import.meta.url), { type: 'module' });
    this.#worker.onmessage = (event: MessageEvent<number>) => this.#fire(event.data);
    for (const [id, { dueAt }] of this.#pending) {
      this.#postToWorker({ id, delayMs: Math.max(0, dueAt - this.now()) });
    }
  };
}

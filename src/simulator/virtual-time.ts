import type { Cancel } from '../node/runtime/host.ts';
import { TimerQueue } from '../node/runtime/timer-queue.ts';
import type { Milliseconds } from '../node/vocabulary.ts';

/** If more callbacks than this run without time passing, they are scheduling each other in an endless loop. */
export const MAX_CALLS_AT_ONE_INSTANT = 10_000_000;

/**
 * The simulator's clock, which jumps from timer to timer. Callbacks that are due at the same time run in the order in
 * which they were set.
 */
export class VirtualTime {
  readonly #queue = new TimerQueue();
  #time: Milliseconds = 0;

  readonly now = (): Milliseconds => this.#time;

  /** A `time` in the past counts as now. */
  at(time: Milliseconds, callback: () => void): void {
    this.#queue.add(Math.max(time, this.#time), callback);
  }

  cancellableAt(time: Milliseconds, callback: () => void): Cancel {
    const timer = this.#queue.add(Math.max(time, this.#time), callback);
    return () => this.#queue.cancel(timer);
  }

  after(delayMs: Milliseconds, callback: () => void): Cancel {
    return this.cancellableAt(this.#time + delayMs, callback);
  }

  runUntil(end: Milliseconds): void {
    this.#callAllDue(end);
    this.#time = Math.max(this.#time, end);
  }

  runFor(durationMs: Milliseconds): void {
    this.runUntil(this.#time + durationMs);
  }

  /** Runs until no timer is left. Returns false if some remain after `maxMs`, as when a protocol renews its timers. */
  runUntilQuiet(maxMs: Milliseconds): boolean {
    const end = this.#time + maxMs;
    this.#callAllDue(end);
    if (this.#queue.size === 0) return true;
    this.#time = end;
    return false;
  }

  #callAllDue(end: Milliseconds): void {
    let callsAtThisInstant = 0;
    for (;;) {
      const timer = this.#queue.takeDue(end);
      if (timer === undefined) return;
      callsAtThisInstant = timer.deadline === this.#time ? callsAtThisInstant + 1 : 0;
      if (callsAtThisInstant > MAX_CALLS_AT_ONE_INSTANT) throw new Error(`time stands still at ${this.#time} ms`);
      this.#time = timer.deadline;
      timer.callback();
    }
  }
}

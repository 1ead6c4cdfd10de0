import type { Milliseconds } from '../vocabulary.ts';

export interface Timer {
  readonly deadline: Milliseconds;
  readonly callback: () => void;
  /** Counts timers in the order in which they were added. It breaks ties between equal deadlines. */
  readonly order: number;
}

/** Timers in order of their deadlines. It has no clock: callers pass the time. */
export class TimerQueue {
  /** The time that was last passed to `wakeAt`. Null if no wake-up is pending. */
  requestedWakeAt: Milliseconds | null = null;
  /** Sorted with the earliest deadline last, where removing it costs nothing. */
  readonly #timers: Timer[] = [];
  readonly #wakeAt: ((moment: Milliseconds | null) => void) | null;
  #addedCount = 0;

  /** @param wakeAt must arrange one call of `wake` at `moment`, in place of the previous call. Null cancels it. */
  constructor(wakeAt: ((moment: Milliseconds | null) => void) | null = null) {
    this.#wakeAt = wakeAt;
  }

  get size(): number {
    return this.#timers.length;
  }

  get nextDeadline(): Milliseconds | null {
    return this.#timers.at(-1)?.deadline ?? null;
  }

  add(deadline: Milliseconds, callback: () => void): Timer {
    const timer = { deadline, callback, order: ++this.#addedCount };
    this.#timers.splice(this.#indexOf(timer), 0, timer);
    this.#askForWake();
    return timer;
  }

  cancel(timer: Timer): void {
    const index = this.#indexOf(timer);
    if (this.#timers[index] === timer) this.#timers.splice(index, 1);
    this.#askForWake();
  }

  takeDue(now: Milliseconds): Timer | undefined {
    const next = this.#timers.at(-1);
    return next !== undefined && next.deadline <= now ? this.#timers.pop() : undefined;
  }

  /** Runs the timers that are due, then requests the next wake-up. Calling it early or late does no harm. */
  wake(now: Milliseconds): void {
    this.requestedWakeAt = null;
    try {
      this.runDue(now);
    } finally {
      this.#askForWake();
    }
  }

  /**
   * Runs the timers that are due. Those added meanwhile wait for the next call, so a timer that renews itself without
   * delay can't block the caller.
   */
  runDue(now: Milliseconds): void {
    const lastOrder = this.#addedCount;
    while ((this.#timers.at(-1)?.order ?? Infinity) <= lastOrder) {
      const timer = this.takeDue(now);
      if (timer === undefined) return;
      timer.callback();
    }
  }

  clear(): void {
    this.#timers.length = 0;
    this.#askForWake();
  }

  #askForWake(): void {
    const next = this.nextDeadline;
    if (this.#wakeAt === null || next === this.requestedWakeAt) return;
    this.requestedWakeAt = next;
    this.#wakeAt(next);
  }

  /** Binary search for the index at which this timer is, or belongs. */
  #indexOf({ deadline, order }: Timer): number {
    const timers = this.#timers;
    let low = 0;
    let high = timers.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = timers[middle]!;
      const isLater = other.deadline > deadline || (other.deadline === deadline && other.order > order);
      if (isLater) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

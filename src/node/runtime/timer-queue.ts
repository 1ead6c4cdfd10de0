import type { Milliseconds } from '../vocabulary.ts';

export interface Timer {
  readonly deadline: Milliseconds;
  readonly callback: () => void;
  /** Counts timers in the order in which they were added. It breaks ties between equal deadlines. */
  readonly order: number;
}

/** Timers in order of their deadlines. It has no clock: callers pass the time. */
export class TimerQueue {
  /** The wake-up it last requested, or null. */
  requestedWakeAt: Milliseconds | null = null;
  /** Sorted with the earliest deadline last, where removing it costs nothing. */
  private readonly timers: Timer[] = [];
  private readonly wakeAt: ((moment: Milliseconds | null) => void) | null;
  private timerCount = 0;

  /** @param wakeAt requests one `wake` at that moment, in place of the previous request */
  constructor(wakeAt: TimerQueue['wakeAt'] = null) {
    this.wakeAt = wakeAt;
  }

  get size(): number {
    return this.timers.length;
  }

  get nextDeadline(): Milliseconds | null {
    return this.timers.at(-1)?.deadline ?? null;
  }

  add(deadline: Milliseconds, callback: () => void): Timer {
    const timer = { deadline, callback, order: ++this.timerCount };
    this.timers.splice(this.indexOf(timer), 0, timer);
    this.askForWake();
    return timer;
  }

  cancel(timer: Timer): void {
    const place = this.indexOf(timer);
    if (this.timers[place] === timer) this.timers.splice(place, 1);
    this.askForWake();
  }

  takeDue(now: Milliseconds): Timer | undefined {
    const next = this.timers.at(-1);
    return next !== undefined && next.deadline <= now ? this.timers.pop() : undefined;
  }

  /** Runs the timers that are due. Calling it early or late does no harm. */
  wake(now: Milliseconds): void {
    this.requestedWakeAt = null;
    try {
      this.runDue(now);
    } finally {
      this.askForWake();
    }
  }

  /**
   * Timers added during the run wait for the next one, so one that renews itself without delay can't block the caller.
   */
  runDue(now: Milliseconds): void {
    const newest = this.timerCount;
    while ((this.timers.at(-1)?.order ?? Infinity) <= newest) {
      const timer = this.takeDue(now);
      if (timer === undefined) return;
      timer.callback();
    }
  }

  clear(): void {
    this.timers.length = 0;
    this.askForWake();
  }

  private askForWake(): void {
    const next = this.nextDeadline;
    if (this.wakeAt === null || next === this.requestedWakeAt) return;
    this.requestedWakeAt = next;
    this.wakeAt(next);
  }

  private indexOf({ deadline, order }: Timer): number {
    const { timers } = this;
    let from = 0;
    let to = timers.length;
    while (from < to) {
      const middle = (from + to) >> 1;
      const other = timers[middle]!;
      const isLater = other.deadline > deadline || (other.deadline === deadline && other.order > order);
      if (isLater) from = middle + 1;
      else to = middle;
    }
    return from;
  }
}

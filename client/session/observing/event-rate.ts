import type { Milliseconds } from '#src/vocabulary.ts';

/** A token bucket that limits a node's events per second. The node and the observer each keep one. */
export class EventRate {
  #tokens: number;
  #refilledAt: Milliseconds;

  constructor(burst: number, now: Milliseconds) {
    this.#tokens = burst;
    this.#refilledAt = now;
  }

  /** Adds the tokens earned since the last call, and returns how many events may be sent now. */
  refill(eventsPerSecond: number, burst: number, now: Milliseconds): number {
    const earned = (eventsPerSecond * Math.max(0, now - this.#refilledAt)) / 1_000;
    this.#tokens = Math.min(burst, this.#tokens + earned);
    this.#refilledAt = now;
    return this.#tokens;
  }

  spend(events: number): void {
    this.#tokens -= events;
  }
}

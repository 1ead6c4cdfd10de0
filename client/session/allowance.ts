import type { Milliseconds } from '#src/vocabulary.ts';

/** Limits a node's events per second, and allows bursts. Both ends keep count. */
export class Allowance {
  #left: number;
  #at: Milliseconds;

  constructor(burst: number, now: Milliseconds) {
    this.#left = burst;
    this.#at = now;
  }

  /** @returns how many events are left now */
  earn(eventsPerSecond: number, burst: number, now: Milliseconds): number {
    const earned = (eventsPerSecond * Math.max(0, now - this.#at)) / 1_000;
    this.#left = Math.min(burst, this.#left + earned);
    this.#at = now;
    return this.#left;
  }

  spend(events: number): void {
    this.#left -= events;
  }
}

import type { Milliseconds } from '#src/node/vocabulary.ts';

/** True time that the test controls. */
export class TrueTime {
  #time: Milliseconds;

  constructor(time: Milliseconds = 0) {
    this.#time = time;
  }

  readonly now = (): Milliseconds => this.#time;

  pass(duration: Milliseconds): void {
    this.#time += duration;
  }
}

export const HOUR: Milliseconds = 3_600_000;
export const DAY: Milliseconds = 24 * HOUR;

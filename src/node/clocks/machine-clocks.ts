import type { Milliseconds } from '../vocabulary.ts';
import { PARTS_PER_MILLION } from './clock-sync.ts';

/**
 * A node's two physical clocks, with the errors that a teacher or the simulator gives them. Both are computed from
 * `trueTime`, which is free of these errors.
 */

/** The time of day as a node believes it. Offset, drift and jumps add up, and it may go backwards. */
export class WallClock {
  readonly #trueTime: () => Milliseconds;
  readonly #drift: AccumulatedDrift;
  #offset: Milliseconds = 0;
  #jumpSum: Milliseconds = 0;

  /** @param trueTime since 1970 */
  constructor(trueTime: () => Milliseconds) {
    this.#trueTime = trueTime;
    this.#drift = new AccumulatedDrift(trueTime());
  }

  readonly now = (): Milliseconds => {
    const trueTime = this.#trueTime();
    const error = this.#offset + this.#jumpSum + this.#drift.at(trueTime);
    return trueTime + error;
  };

  get driftPpm(): number {
    return this.#drift.ppm;
  }

  /** Replaces the offset. The error from drift and from jumps stays. */
  setOffset(offset: Milliseconds): void {
    this.#offset = offset;
  }

  /** Changes the rate from now on. The error from earlier drift stays. */
  setDriftPpm(ppm: number): void {
    this.#drift.setPpm(this.#trueTime(), ppm);
  }

  jump(byMs: Milliseconds): void {
    this.#jumpSum += byMs;
  }
}

/** A clock that starts at 0. It can run fast or slow, and change its rate, but never goes back and never leaps. */
export class MonotonicClock {
  readonly #trueTime: () => Milliseconds;
  readonly #start: Milliseconds;
  readonly #drift: AccumulatedDrift;
  #lastReading: Milliseconds = 0;

  constructor(trueTime: () => Milliseconds) {
    this.#trueTime = trueTime;
    this.#start = trueTime();
    this.#drift = new AccumulatedDrift(this.#start);
  }

  readonly now = (): Milliseconds => {
    // After sleep, some machines set even their monotonic clock back.
    this.#lastReading = Math.max(this.#lastReading, this.#readingAt(this.#trueTime()));
    return this.#lastReading;
  };

  setRatePpm(ppm: number): void {
    this.#drift.setPpm(this.#trueTime(), ppm);
  }

  /**
   * The true time at which the clock will show `reading`, if its rate stays the same. The result is never too early, so
   * a timer set for then is due when it fires.
   */
  trueTimeOf(reading: Milliseconds): Milliseconds {
    const now = this.#trueTime();
    const rate = 1 + this.#drift.ppm * PARTS_PER_MILLION;
    let moment = now + Math.max(0, reading - this.#readingAt(now)) / rate;
    // Rounding may have made the moment a little too early.
    for (let step = Number.EPSILON * Math.max(1, moment); this.#readingAt(moment) < reading; step *= 2) {
      moment += step;
    }
    return moment;
  }

  #readingAt(trueTime: Milliseconds): Milliseconds {
    return trueTime - this.#start + this.#drift.at(trueTime);
  }
}

/** The largest drift: 5,000 times that of a bad quartz, but the clock still runs forward. */
export const MAX_RATE_PPM = 500_000;

/**
 * The time that a clock has gained or lost by drifting. It's computed from the last change of rate, not from the last
 * reading, so frequent readings don't add up rounding errors.
 */
class AccumulatedDrift {
  #gainBeforeRateChange: Milliseconds = 0;
  /** In true time. */
  #rateChangedAt: Milliseconds;
  ppm = 0;

  constructor(trueTime: Milliseconds) {
    this.#rateChangedAt = trueTime;
  }

  at(trueTime: Milliseconds): Milliseconds {
    return this.#gainBeforeRateChange + (trueTime - this.#rateChangedAt) * this.ppm * PARTS_PER_MILLION;
  }

  setPpm(trueTime: Milliseconds, ppm: number): void {
    if (!(Math.abs(ppm) <= MAX_RATE_PPM)) {
      throw new RangeError(`a clock cannot gain ${ppm} ppm: ${MAX_RATE_PPM} is the limit`);
    }
    this.#gainBeforeRateChange = this.at(trueTime);
    this.#rateChangedAt = trueTime;
    this.ppm = ppm;
  }
}

import type { Milliseconds } from '../vocabulary.ts';
import { PARTS_PER_MILLION } from './clock-sync.ts';

/** The time of day as a node believes. Like a real wall clock, it guarantees nothing (CLOCK-9). */
export class WallClock {
  private readonly trueTime: () => Milliseconds;
  private readonly gain: Gain;
  /** The error that `setOffset` has set. `jumped` is the sum of all jumps. */
  private offset: Milliseconds = 0;
  private jumped: Milliseconds = 0;

  /** @param trueTime since 1970 */
  constructor(trueTime: () => Milliseconds) {
    this.trueTime = trueTime;
    this.gain = new Gain(trueTime());
  }

  readonly now = (): Milliseconds => {
    const trueTime = this.trueTime();
    return trueTime + this.errorAt(trueTime);
  };

  /** How far this clock is from the true time. Protocols can't read this value. */
  get error(): Milliseconds {
    return this.errorAt(this.trueTime());
  }

  get driftPpm(): number {
    return this.gain.ppm;
  }

  /** Replaces the offset. The error from drift and from jumps stays. */
  setOffset(offset: Milliseconds): void {
    this.offset = offset;
  }

  /** Changes the rate from now on. The error from earlier drift stays. */
  setDriftPpm(ppm: number): void {
    this.gain.setPpm(this.trueTime(), ppm);
  }

  jump(by: Milliseconds): void {
    this.jumped += by;
  }

  private errorAt(trueTime: Milliseconds): Milliseconds {
    return this.offset + this.jumped + this.gain.at(trueTime);
  }
}

/** A clock that can run fast or slow, and change its rate, but never goes back and never leaps (CLOCK-7, CLOCK-8). */
export class MonotonicClock {
  private readonly trueTime: () => Milliseconds;
  private readonly start: Milliseconds;
  private readonly gain: Gain;
  private latest: Milliseconds = 0;

  constructor(trueTime: () => Milliseconds) {
    this.trueTime = trueTime;
    this.start = trueTime();
    this.gain = new Gain(this.start);
  }

  readonly now = (): Milliseconds => {
    // After sleep, some machines set even their monotonic clock back.
    this.latest = Math.max(this.latest, this.at(this.trueTime()));
    return this.latest;
  };

  setRatePpm(ppm: number): void {
    this.gain.setPpm(this.trueTime(), ppm);
  }

  /**
   * The true time at which the clock will show `reading`, if its rate stays the same. The result is never too early, so
   * a timer set for then is due when it fires.
   */
  trueTimeOf(reading: Milliseconds): Milliseconds {
    const now = this.trueTime();
    const rate = 1 + this.gain.ppm * PARTS_PER_MILLION;
    let moment = now + Math.max(0, reading - this.at(now)) / rate;
    for (let step = Number.EPSILON * Math.max(1, moment); this.at(moment) < reading; step *= 2) {
      moment += step;
    }
    return moment;
  }

  private at(trueTime: Milliseconds): Milliseconds {
    return trueTime - this.start + this.gain.at(trueTime);
  }
}

/** This rate is 5,000 times worse than a bad quartz, but the clock still runs forward. */
export const MAX_RATE_PPM = 500_000;

/**
 * The time that a clock has gained through wrong rates. Each rate is a straight line from when it was set, so reading
 * often doesn't add up rounding errors.
 */
class Gain {
  /** The time gained up to `since`, which is the true time at which the rate last changed. */
  private settled: Milliseconds = 0;
  private since: Milliseconds;
  ppm = 0;

  constructor(since: Milliseconds) {
    this.since = since;
  }

  at(trueTime: Milliseconds): Milliseconds {
    return this.settled + (trueTime - this.since) * this.ppm * PARTS_PER_MILLION;
  }

  setPpm(trueTime: Milliseconds, ppm: number): void {
    if (!(Math.abs(ppm) <= MAX_RATE_PPM)) {
      throw new RangeError(`a clock cannot gain ${ppm} ppm: ${MAX_RATE_PPM} is the limit`);
    }
    this.settled = this.at(trueTime);
    this.since = trueTime;
    this.ppm = ppm;
  }
}

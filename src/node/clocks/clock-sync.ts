import type { Milliseconds } from '../vocabulary.ts';

/**
 * Four timestamps: when a request and its reply were sent and received. `asked` and `heard` are by the asker's clock,
 * the others by the answerer's.
 */
export interface Exchange {
  readonly asked: Milliseconds;
  readonly received: Milliseconds;
  readonly answered: Milliseconds;
  readonly heard: Milliseconds;
}

/** One measurement of the answerer's clock. */
export interface Sample {
  /** By the asker's clock. */
  readonly at: Milliseconds;
  /** How far the answerer's clock is ahead of the asker's. */
  readonly offset: Milliseconds;
  /** The time that the request and the reply spent in the network, added up. */
  readonly delay: Milliseconds;
  /** The most by which `offset` can be wrong at `at`. */
  readonly error: Milliseconds;
}

/**
 * The measurement of Cristian's algorithm and NTP (RFC 5905, section 8).
 *
 *     answerer   ----- received ... answered -----
 *                     /                     \
 *     asker      -- asked ---------------- heard --
 *
 * The request took some time, so the offset is at most `received - asked`. The reply took some too,
 * so it's at least `answered - heard`. The middle is the best guess, and the error is half the
 * delay: all of it may have been in one direction. Both clocks may also have drifted in that time.
 *
 * Null if no two clocks within `assumedDriftPpm` can have shown these times.
 */
export function measure(exchange: Exchange, assumedDriftPpm: number): Sample | null {
  const { asked, received, answered, heard } = exchange;
  const atMost = received - asked;
  const atLeast = answered - heard;
  const delay = atMost - atLeast;
  const error = delay / 2 + 2 * driftBound(heard - asked, assumedDriftPpm);
  if (heard < asked || answered < received || error < 0) return null;
  return { at: heard, offset: (atMost + atLeast) / 2, delay, error };
}

/** How many recent samples the filter keeps, as in NTP's clock filter (RFC 5905, section 10). */
export const WINDOW_SAMPLES = 8;

export interface Estimate {
  readonly offset: Milliseconds;
  readonly error: Milliseconds;
  readonly delay: Milliseconds;
}

/**
 * NTP's clock filter picks the recent sample with the least delay. Queues mostly delay one direction only, which shifts
 * the offset by half the extra delay, so a mean would be biased. An older sample must be better by as much as the
 * clocks may have drifted since.
 */
export class SyncFilter {
  private readonly assumedDriftPpm: number;
  private samples: Sample[] = [];

  constructor(assumedDriftPpm: number) {
    this.assumedDriftPpm = assumedDriftPpm;
  }

  get size(): number {
    return this.samples.length;
  }

  get newest(): Sample | undefined {
    return this.samples.at(-1);
  }

  add(sample: Sample): void {
    if (this.samples.length === WINDOW_SAMPLES) this.samples.shift();
    this.samples.push(sample);
  }

  clear(): void {
    this.samples = [];
  }

  /** Null before the first sample. `now` is by the asker's clock. */
  best(now: Milliseconds): Estimate | null {
    let best: Estimate | null = null;
    for (const { at, offset, delay, error } of this.samples) {
      const aged = error + 2 * driftBound(now - at, this.assumedDriftPpm);
      if (best === null || aged < best.error) best = { offset, error: aged, delay };
    }
    return best;
  }
}

export const PARTS_PER_MILLION = 1e-6;

/**
 * The most that any clock is assumed to drift. Laptop quartzes are sold as good to 20 or 50 ppm, plus heat and age. 100
 * ppm are 8.6 s a day.
 */
export const ASSUMED_DRIFT_PPM = 100;

/**
 * How far a clock can have drifted while it showed `elapsed`. A slow one shows less than has passed, so the true time
 * is up to `elapsed / (1 - rate)`. Two such clocks can have drifted apart by twice as much.
 */
function driftBound(elapsed: Milliseconds, ppm: number): Milliseconds {
  const rate = ppm * PARTS_PER_MILLION;
  return (elapsed * rate) / (1 - rate);
}

/** Enough that the first and the last third have about 10 samples each, however long it's measured. */
export const MAX_DRIFT_SAMPLES = 64;

/** One sample per slot. Slots double when there are too many samples. */
const FIRST_SLOT_MS: Milliseconds = 1_000;

/** The shortest time over which drift is measured. Over this time, a millisecond of jitter looks like 100 ppm. */
export const MIN_DRIFT_SPAN_MS: Milliseconds = 10_000;

export const MS_A_DAY_PER_PPM = 86_400_000 * PARTS_PER_MILLION;

export interface Drift {
  /** How much faster the other clock runs. */
  readonly ppm: number;
  readonly errorPpm: number;
  readonly spanMs: Milliseconds;
}

/**
 * Another clock's drift is the change of its offset between two good samples, divided by the time between them. A
 * minute gives it to tens of ppm, an hour to less than one.
 */
export class DriftMeter {
  private readonly samples: Sample[] = [];
  private slotMs: Milliseconds = FIRST_SLOT_MS;

  get size(): number {
    return this.samples.length;
  }

  add(sample: Sample): void {
    this.put(sample);
    while (this.samples.length > MAX_DRIFT_SAMPLES) {
      this.slotMs *= 2;
      for (const each of this.samples.splice(0)) this.put(each);
    }
  }

  clear(): void {
    this.samples.length = 0;
    this.slotMs = FIRST_SLOT_MS;
  }

  /** Null until the samples cover enough time. */
  drift(): Drift | null {
    const third = Math.ceil(this.samples.length / 3);
    if (third === 0) return null;
    const early = this.samples.slice(0, third).reduce(moreAccurate);
    const late = this.samples.slice(-third).reduce(moreAccurate);
    const spanMs = late.at - early.at;
    if (spanMs < MIN_DRIFT_SPAN_MS) return null;
    return {
      ppm: (late.offset - early.offset) / spanMs / PARTS_PER_MILLION,
      errorPpm: (late.error + early.error) / spanMs / PARTS_PER_MILLION,
      spanMs,
    };
  }

  private put(sample: Sample): void {
    const last = this.samples.at(-1);
    if (last === undefined || this.slotOf(last) !== this.slotOf(sample)) this.samples.push(sample);
    else this.samples[this.samples.length - 1] = moreAccurate(last, sample);
  }

  private slotOf({ at }: Sample): number {
    return Math.floor(at / this.slotMs);
  }
}

function moreAccurate(a: Sample, b: Sample): Sample {
  return b.error < a.error ? b : a;
}

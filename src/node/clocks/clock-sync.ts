import type { Milliseconds } from '../vocabulary.ts';

/**
 * Estimates the offset and the drift of another node's clock from timestamped requests and replies, as NTP does. The
 * client sends the request, and the server replies. Any node can be either.
 */

/** The four timestamps of a request and its reply. */
export interface TimeExchange {
  /** T1: the client sends the request, by the client's clock. */
  readonly asked: Milliseconds;
  /** T2: the server receives the request, by the server's clock. */
  readonly received: Milliseconds;
  /** T3: the server sends the reply, by the server's clock. */
  readonly answered: Milliseconds;
  /** T4: the client receives the reply, by the client's clock. */
  readonly heard: Milliseconds;
}

export interface OffsetSample {
  /** When the reply arrived, by the client's clock. */
  readonly at: Milliseconds;
  /** How far the server's clock is ahead of the client's. */
  readonly offset: Milliseconds;
  /** The time that the request and the reply spent in the network, added up. */
  readonly delay: Milliseconds;
  /** The most by which `offset` can be wrong at `at`. */
  readonly error: Milliseconds;
}

/**
 * The measurement of Cristian's algorithm and NTP (RFC 5905, section 8).
 *
 *     server   ----- received ... answered -----
 *                   /                     \
 *     client   -- asked ---------------- heard --
 *
 * The request took some time, so the offset is at most `received - asked`. The reply took some too,
 * so it's at least `answered - heard`. The middle is the best guess, and the error is half the
 * delay: all of it may have been in one direction. Both clocks may also have drifted in that time.
 *
 * Null if no two clocks within `assumedDriftPpm` can have shown these times.
 */
export function measureOffset(exchange: TimeExchange, assumedDriftPpm: number): OffsetSample | null {
  const { asked, received, answered, heard } = exchange;
  const maxOffset = received - asked;
  const minOffset = answered - heard;
  const delay = maxOffset - minOffset;
  const error = delay / 2 + 2 * driftBound(heard - asked, assumedDriftPpm);
  if (heard < asked || answered < received || error < 0) return null;
  return { at: heard, offset: (maxOffset + minOffset) / 2, delay, error };
}

/** How many recent samples the filter keeps, as in NTP's clock filter (RFC 5905, section 10). */
export const WINDOW_SAMPLES = 8;

/** The best sample's offset and delay. `error` includes the drift that is possible since it was taken. */
export interface OffsetEstimate {
  readonly offset: Milliseconds;
  readonly error: Milliseconds;
  readonly delay: Milliseconds;
}

/**
 * NTP's clock filter picks the recent sample with the least delay. Queues mostly delay one direction only, which shifts
 * the offset by half the extra delay, so a mean would be biased. An older sample must be better by as much as the
 * clocks may have drifted since.
 */
export class ClockFilter {
  readonly #assumedDriftPpm: number;
  #samples: OffsetSample[] = [];

  constructor(assumedDriftPpm: number) {
    this.#assumedDriftPpm = assumedDriftPpm;
  }

  get size(): number {
    return this.#samples.length;
  }

  get newest(): OffsetSample | undefined {
    return this.#samples.at(-1);
  }

  add(sample: OffsetSample): void {
    if (this.#samples.length === WINDOW_SAMPLES) this.#samples.shift();
    this.#samples.push(sample);
  }

  clear(): void {
    this.#samples = [];
  }

  /** Null before the first sample. `now` is by the client's clock. */
  best(now: Milliseconds): OffsetEstimate | null {
    let best: OffsetEstimate | null = null;
    for (const { at, offset, delay, error } of this.#samples) {
      const errorNow = error + 2 * driftBound(now - at, this.#assumedDriftPpm);
      if (best === null || errorNow < best.error) best = { offset, error: errorNow, delay };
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

/**
 * The most samples that a `DriftMeter` keeps. Its first and last third then have about 10 samples each to choose
 * from, however long it has measured.
 */
export const MAX_DRIFT_SAMPLES = 64;

/**
 * A `DriftMeter` cuts time into slots, and keeps the best sample of each. Slots begin with this length, and double
 * whenever there are too many samples.
 */
const FIRST_SLOT_MS: Milliseconds = 1_000;

/** The shortest time over which drift is measured. Over this time, a millisecond of jitter looks like 100 ppm. */
export const MIN_DRIFT_SPAN_MS: Milliseconds = 10_000;

/** How many milliseconds a clock gains in a day for each ppm of drift. */
export const MS_A_DAY_PER_PPM = 86_400_000 * PARTS_PER_MILLION;

export interface Drift {
  /** How much faster the other clock runs. */
  readonly ppm: number;
  readonly errorPpm: number;
  /** The time between the two samples that were compared. */
  readonly spanMs: Milliseconds;
}

/**
 * Measures another clock's drift: the change of its offset between an early and a late sample, divided by the time
 * between them. After a minute the error is tens of ppm, and after an hour less than one.
 */
export class DriftMeter {
  readonly #samples: OffsetSample[] = [];
  #slotMs: Milliseconds = FIRST_SLOT_MS;

  get size(): number {
    return this.#samples.length;
  }

  add(sample: OffsetSample): void {
    this.#putInSlot(sample);
    while (this.#samples.length > MAX_DRIFT_SAMPLES) {
      this.#slotMs *= 2;
      for (const each of this.#samples.splice(0)) this.#putInSlot(each);
    }
  }

  clear(): void {
    this.#samples.length = 0;
    this.#slotMs = FIRST_SLOT_MS;
  }

  /** Null until the samples cover enough time. */
  drift(): Drift | null {
    const samplesPerThird = Math.ceil(this.#samples.length / 3);
    if (samplesPerThird === 0) return null;
    const early = this.#samples.slice(0, samplesPerThird).reduce(moreAccurate);
    const late = this.#samples.slice(-samplesPerThird).reduce(moreAccurate);
    const spanMs = late.at - early.at;
    if (spanMs < MIN_DRIFT_SPAN_MS) return null;
    return {
      ppm: (late.offset - early.offset) / spanMs / PARTS_PER_MILLION,
      errorPpm: (late.error + early.error) / spanMs / PARTS_PER_MILLION,
      spanMs,
    };
  }

  #putInSlot(sample: OffsetSample): void {
    const last = this.#samples.at(-1);
    if (last === undefined || this.#slotOf(last) !== this.#slotOf(sample)) this.#samples.push(sample);
    else this.#samples[this.#samples.length - 1] = moreAccurate(last, sample);
  }

  #slotOf({ at }: OffsetSample): number {
    return Math.floor(at / this.#slotMs);
  }
}

function moreAccurate(a: OffsetSample, b: OffsetSample): OffsetSample {
  return b.error < a.error ? b : a;
}

import { exponential, naturalLog } from '../../../node/network/distribution.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';

/**
 * Two failure detectors that adapt to the heartbeats they see: a timeout from a percentile of the gaps, and the phi
 * accrual detector of Hayashibara et al. (2004). Constants that end with `_BEATS` count heartbeat intervals.
 */

/** Twenty seconds of the lab's heartbeats: enough to learn what's normal, and few enough to adapt when that changes. */
const MAX_GAPS = 100;

/** Learns from the gaps between heartbeats how long a silence is normal. */
export abstract class LearningDetector {
  abstract readonly name: string;
  protected readonly intervalMs: Milliseconds;
  /** The latest gaps between heartbeats, oldest first. */
  protected readonly gapsMs: Milliseconds[] = [];
  #lastBeatAt: Milliseconds | null = null;

  /** @param intervalMs how much time the other node leaves between heartbeats */
  constructor(intervalMs: Milliseconds) {
    this.intervalMs = intervalMs;
  }

  /** Whether a silence is so long that the other node has probably crashed. */
  abstract isTooLong(silenceMs: Milliseconds): boolean;

  beat(now: Milliseconds): void {
    const gapMs = now - (this.#lastBeatAt ?? now);
    // Don't learn from an outage. If it counted as normal, the next one would go unnoticed.
    if (this.#lastBeatAt !== null && !this.isOutage(gapMs)) this.gapsMs.push(gapMs);
    if (this.gapsMs.length > MAX_GAPS) this.gapsMs.shift();
    this.#lastBeatAt = now;
  }

  suspects(now: Milliseconds): boolean {
    return this.#lastBeatAt !== null && this.isTooLong(now - this.#lastBeatAt);
  }

  protected isOutage(gapMs: Milliseconds): boolean {
    return this.isTooLong(gapMs);
  }
}

/** Up to the 99th percentile, a gap is normal. Twice that is too long. */
const NORMAL_PERCENTILE = 0.99;
const SAFETY_FACTOR = 2;

/**
 * On a calm link, one or two lost heartbeats would be enough for a false alarm, so there's a lower limit.
 * There's an upper one, too, so that a bad link can't hide a crash.
 */
const MIN_TIMEOUT_BEATS = 5;
const MAX_TIMEOUT_BEATS = 10;

/** The timeout is twice the 99th percentile of the gaps, but at least 5 and at most 10 heartbeats. */
export class AdaptiveDetector extends LearningDetector {
  readonly name = 'adaptive';

  get limitMs(): Milliseconds {
    const { gapsMs, intervalMs } = this;
    const normalGapMs =
      gapsMs.toSorted((a, b) => a - b)[Math.ceil(NORMAL_PERCENTILE * gapsMs.length) - 1] ?? intervalMs;
    const timeoutMs = Math.max(SAFETY_FACTOR * normalGapMs, MIN_TIMEOUT_BEATS * intervalMs);
    return Math.min(timeoutMs, MAX_TIMEOUT_BEATS * intervalMs);
  }

  isTooLong(silenceMs: Milliseconds): boolean {
    return silenceMs >= this.limitMs;
  }

  protected override isOutage(gapMs: Milliseconds): boolean {
    return gapMs >= MAX_TIMEOUT_BEATS * this.intervalMs;
  }
}

/** A phi of 8 means that, going by the gaps so far, only one gap in 10⁸ is this long. It's Akka's default, too. */
export const PHI_THRESHOLD = 8;

/** Three heartbeats in a row may get lost by bad luck, or be late because the other page is busy. */
const ACCEPTABLE_PAUSE_BEATS = 3;

/**
 * On a calm link, all gaps are alike. Without a lower limit on their standard deviation, even a tiny delay would seem
 * impossible.
 */
const MIN_DEVIATION_BEATS = 0.25;

/**
 * The phi accrual detector doesn't say yes or no, but how surprising a silence is. Phi is −log10 of the
 * probability that a gap lasts longer than the silence so far, if gaps are normally distributed.
 */
export class PhiDetector extends LearningDetector {
  readonly name = 'phi';

  phi(silenceMs: Milliseconds): number {
    const { gapsMs, intervalMs } = this;
    const mean = gapsMs.length === 0 ? intervalMs : meanOf(gapsMs);
    const deviation = Math.sqrt(gapsMs.length === 0 ? 0 : meanOf(gapsMs.map((gap) => (gap - mean) ** 2)));
    return phiOf(
      silenceMs,
      mean + ACCEPTABLE_PAUSE_BEATS * intervalMs,
      Math.max(deviation, MIN_DEVIATION_BEATS * intervalMs),
    );
  }

  isTooLong(silenceMs: Milliseconds): boolean {
    return this.phi(silenceMs) >= PHI_THRESHOLD;
  }
}

/** Beyond this, exp(-x) is so small that adding it to 1 changes nothing. */
const MAX_EXPONENT = 40;

/**
 * Approximates the normal distribution by a logistic one, like Akka: phi is `-log10(e / (1 + e))` with `e = exp(-x)`.
 * That's `log10(1 + exp(x))`, written so that it stays finite in long silences.
 */
export function phiOf(silenceMs: Milliseconds, meanMs: Milliseconds, deviationMs: Milliseconds): number {
  const y = (silenceMs - meanMs) / deviationMs;
  // `y` is the z-score. The coefficients are those of Akka's approximation.
  const x = y * (1.5976 + 0.070566 * y * y);
  const remainder = naturalLog(1 + exponential(-Math.min(Math.abs(x), MAX_EXPONENT)));
  return (Math.max(x, 0) + remainder) / Math.LN10;
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

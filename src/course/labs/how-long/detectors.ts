import { exponential, naturalLog } from '../../../node/network/distribution.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';

/** Twenty seconds of heartbeats: enough to learn what's normal, and few enough to adapt when that changes. */
const MAX_GAPS = 100;

/** Learns from the gaps between heartbeats how long a silence is normal. */
export abstract class LearningDetector {
  abstract readonly name: string;
  protected readonly beatMs: Milliseconds;
  /** The latest gaps between heartbeats, oldest first. */
  protected readonly gaps: Milliseconds[] = [];
  private beatAt: Milliseconds | null = null;

  /** @param beatMs how much time the other node leaves between heartbeats */
  constructor(beatMs: Milliseconds) {
    this.beatMs = beatMs;
  }

  /** Whether a silence is so long that the other node has probably crashed. */
  abstract isTooLong(silenceMs: Milliseconds): boolean;

  beat(now: Milliseconds): void {
    const gapMs = now - (this.beatAt ?? now);
    // Don't learn from an outage. If it counted as normal, the next one would go unnoticed.
    if (this.beatAt !== null && !this.isOutage(gapMs)) this.gaps.push(gapMs);
    if (this.gaps.length > MAX_GAPS) this.gaps.shift();
    this.beatAt = now;
  }

  suspects(now: Milliseconds): boolean {
    return this.beatAt !== null && this.isTooLong(now - this.beatAt);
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
    const { gaps, beatMs } = this;
    const usual = gaps.toSorted((a, b) => a - b)[Math.ceil(NORMAL_PERCENTILE * gaps.length) - 1] ?? beatMs;
    const atLeast = Math.max(SAFETY_FACTOR * usual, MIN_TIMEOUT_BEATS * beatMs);
    return Math.min(atLeast, MAX_TIMEOUT_BEATS * beatMs);
  }

  isTooLong(silenceMs: Milliseconds): boolean {
    return silenceMs >= this.limitMs;
  }

  protected override isOutage(gapMs: Milliseconds): boolean {
    return gapMs >= MAX_TIMEOUT_BEATS * this.beatMs;
  }
}

/** Going by what was learnt, a living node is only this silent once in 10⁸ gaps. Akka uses 8, too. */
export const PHI_THRESHOLD = 8;

/** Three heartbeats in a row may get lost by bad luck, or be late because the other page is busy. */
const ACCEPTABLE_PAUSE_BEATS = 3;

/** On a calm link, all gaps are alike. Without this, even a tiny delay would seem impossible. */
const MIN_DEVIATION_BEATS = 0.25;

/**
 * The phi accrual detector doesn't say yes or no, but how surprising a silence is. Phi is −log10 of the
 * probability that a gap lasts longer than the silence so far, if gaps are normally distributed.
 */
export class PhiDetector extends LearningDetector {
  readonly name = 'phi';

  phi(silenceMs: Milliseconds): number {
    const { gaps, beatMs } = this;
    const mean = gaps.length === 0 ? beatMs : meanOf(gaps);
    const deviation = Math.sqrt(gaps.length === 0 ? 0 : meanOf(gaps.map((gap) => (gap - mean) ** 2)));
    return phiOf(silenceMs, mean + ACCEPTABLE_PAUSE_BEATS * beatMs, Math.max(deviation, MIN_DEVIATION_BEATS * beatMs));
  }

  isTooLong(silenceMs: Milliseconds): boolean {
    return this.phi(silenceMs) >= PHI_THRESHOLD;
  }
}

/** Beyond this, exp(-x) is so small that adding it to 1 changes nothing. */
const MAX_EXPONENT = 40;

/**
 * Approximates the normal distribution by a logistic one, like Akka: `-log10(e / (1 + e))` with `e =
 * exp(-x)`. That's log10(1 + exp(x)), written so that it stays finite in long silences.
 */
export function phiOf(silenceMs: Milliseconds, meanMs: Milliseconds, deviationMs: Milliseconds): number {
  const y = (silenceMs - meanMs) / deviationMs;
  const x = y * (1.5976 + 0.070566 * y * y);
  const rest = naturalLog(1 + exponential(-Math.min(Math.abs(x), MAX_EXPONENT)));
  return (Math.max(x, 0) + rest) / Math.LN10;
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

import type { Milliseconds } from '../vocabulary.ts';
import type { LinkFaults } from './link-rule.ts';

/** The probability distributions of a link's latency, computed so that a seed gives the same draws in every browser. */

/**
 * Draws the latency of a frame. `latencyMs` is the mean of every shape, and `jitterMs` the spread:
 *
 * - `uniform`: equally likely anywhere from `latencyMs - jitterMs` to `latencyMs + jitterMs`.
 * - `normal`: a bell curve with this standard deviation. Negative draws become 0. That's one in 740
 *   at most, which raises the mean by less than 0.02%.
 * - `long-tailed`: lognormal with this standard deviation. Most frames are faster than the mean,
 *   and a few are very late. Unlike a Pareto tail, this one always has a mean.
 *
 * @param random uniform in [0, 1). Each shape always takes the same number of draws.
 */
export function drawLatency(
  { latencyMs = 0, jitterMs = 0, latencyShape = 'uniform' }: LinkFaults,
  random: () => number,
): Milliseconds {
  if (jitterMs === 0) return latencyMs;
  switch (latencyShape) {
    case 'uniform':
      return latencyMs + jitterMs * (2 * random() - 1);
    case 'normal':
      return Math.max(0, latencyMs + jitterMs * standardNormal(random));
    case 'long-tailed':
      return lognormal(latencyMs, jitterMs, random);
  }
}

/** The exponential of a normal draw, with its parameters chosen to give this mean and deviation. */
function lognormal(mean: number, deviation: number, random: () => number): number {
  const relativeDeviation = deviation / mean;
  const variance = naturalLog(1 + relativeDeviation * relativeDeviation);
  return mean * exponential(Math.sqrt(variance) * standardNormal(random) - variance / 2);
}

/** Box–Muller: two uniform draws give one with mean 0 and deviation 1. */
function standardNormal(random: () => number): number {
  const radius = Math.sqrt(-2 * naturalLog(1 - random()));
  return radius * cosineOfTurn(random());
}

/**
 * The functions below replace `Math.log`, `Math.exp` and `Math.cos`, whose results differ between engines: the
 * same seed would give another run in a browser than in a test. They only use basic arithmetic, which IEEE 754 defines
 * to the last bit, and are exact to 1e-14 within the ranges given.
 */

const LN2 = 0.6931471805599453;

/** The number of terms in each power series: enough for an error of 1e-17 at the end of its range. */
const LOG_TERMS = 12;
const EXP_TERMS = 16;
const COS_TERMS = 12;

/** ln x. `x` is from 2^-64 to 2^64, so that scaling it to about 1 doesn't take long. */
export function naturalLog(x: number): number {
  let mantissa = x;
  let exponent = 0;
  for (; mantissa > Math.SQRT2; exponent++) mantissa /= 2;
  for (; mantissa < Math.SQRT1_2; exponent--) mantissa *= 2;
  // ln m = 2 artanh s = 2 (s + s³/3 + s⁵/5 + …), with s below 0.172
  const s = (mantissa - 1) / (mantissa + 1);
  let sum = 0;
  for (let i = LOG_TERMS; i >= 0; i--) sum = sum * s * s + 1 / (2 * i + 1);
  return exponent * LN2 + 2 * s * sum;
}

/** e^x, by its Taylor series. `x` is from -40 to 40. */
export function exponential(x: number): number {
  const exponent = Math.round(x / LN2);
  const rest = x - exponent * LN2;
  let power = 1;
  for (let i = EXP_TERMS; i > 0; i--) power = 1 + (rest / i) * power;
  for (let i = 0; i < Math.abs(exponent); i++) power = exponent > 0 ? power * 2 : power / 2;
  return power;
}

/** cos(2π × `turns`), by its Taylor series. `turns` is from 0 to 1. */
export function cosineOfTurn(turns: number): number {
  const fromHalf = Math.abs(turns - 0.5);
  const isNegative = fromHalf < 0.25;
  const angle = 2 * Math.PI * (isNegative ? fromHalf : 0.5 - fromHalf);
  let sum = 1;
  for (let i = COS_TERMS; i > 0; i--) sum = 1 - ((angle * angle) / (2 * i * (2 * i - 1))) * sum;
  return isNegative ? -sum : sum;
}

import { describe, expect, test } from 'vitest';
import {
  AdaptiveDetector,
  PHI_THRESHOLD,
  PhiDetector,
  phiOf,
  type LearningDetector,
} from '#src/course/labs/how-long/detectors.ts';

const BEAT_MS = 200;

/** The detector gets heartbeats with these gaps. Returns how long a silence it then tolerates. */
function limitAfter(detector: LearningDetector, gaps: readonly number[]): number {
  let now = 1_000;
  for (const gap of [0, ...gaps]) detector.beat((now += gap));
  let silence = 0;
  while (!detector.suspects(now + silence)) silence += 10;
  return silence;
}

const times = (count: number, gap: number) => Array.from({ length: count }, () => gap);

test.each([
  // The 99th percentile of a hundred gaps is the second longest.
  ['twice the 99th percentile', [...times(98, 200), 700, 900], 1_400],
  ['not moved by one long gap in a hundred', [...times(99, 200), 1_900], 1_000],
  ['learnt of the last hundred gaps', [...times(100, 900), ...times(100, 200)], 1_000],
  ['a second at least', times(100, 190), 1_000],
  ['two seconds at most', times(100, 1_500), 2_000],
  ['not learnt of what is longer than that', [...times(50, 200), 2_000, 2_000], 1_000],
])('the adaptive limit is %s', (_rule, gaps, limit) => {
  expect(limitAfter(new AdaptiveDetector(BEAT_MS), gaps)).toBe(limit);
});

describe('phi', () => {
  /** Calculated in Python, with Akka's formula. */
  test.each([
    [700, 1_000, 100, 0.0005352745494572701],
    [1_000, 1_000, 100, 0.3010299956639812],
    [1_300, 1_000, 100, 2.9094753264849538],
    [1_700, 1_000, 100, 15.368525622645256],
    [1_100, 810, 52.5, 8.997882589508565],
  ])('after %d ms with mean %d and deviation %d', (silence, mean, deviation, phi) => {
    expect(phiOf(silence, mean, deviation)).toBeCloseTo(phi, 10);
  });

  test('waits longer on a link whose beats come unevenly, and learns nothing of an outage', () => {
    const limit = (gaps: readonly number[]) => limitAfter(new PhiDetector(BEAT_MS), gaps);
    const uneven = times(20, 100).flatMap((gap) => [gap, 5 * gap]);
    // Both have the same mean.
    const calm = limit(times(40, 300));
    expect(limit(uneven)).toBeGreaterThan(calm + 500);
    expect(limit([...times(40, 300), 10_000, 20_000])).toBe(calm);
    expect(phiOf(calm, 900, 50)).toBeGreaterThanOrEqual(PHI_THRESHOLD);
    expect(phiOf(calm - 10, 900, 50)).toBeLessThan(PHI_THRESHOLD);
  });
});

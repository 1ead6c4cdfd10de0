import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_RATE_PPM, MonotonicClock, WallClock } from '#src/node/clocks/machine-clocks.ts';
import { DAY, HOUR, TrueTime } from '../../../../support/simulated/true-time.ts';

const rates = fc.integer({ min: -MAX_RATE_PPM, max: MAX_RATE_PPM });
const spans = fc.double({ min: 0, max: HOUR, noNaN: true });

function monotonicAt(start = 0) {
  const time = new TrueTime(start);
  return { time, clock: new MonotonicClock(time.now) };
}

describe('a monotonic clock', () => {
  test('whatever its rates, it never goes back and never leaps', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(rates, spans), { maxLength: 20 }), (steps) => {
        const { time, clock } = monotonicAt(1e6);
        let expected = 0;
        let before = clock.now();
        for (const [ppm, span] of steps) {
          clock.setRatePpm(ppm);
          // A few short steps and a long one.
          for (const part of [0, 1e-9, 0.1, span]) {
            time.pass(part);
            expected += part * (1 + ppm / 1e6);
            const now = clock.now();
            expect(now).toBeGreaterThanOrEqual(before);
            expect(now).toBeCloseTo(expected, 3);
            before = now;
          }
        }
      }),
    );
  });

  test('it stands still while the machine’s own clock has gone back', () => {
    const { time, clock } = monotonicAt(1e6);
    const readings = [100, -50, 60].map((passed) => {
      time.pass(passed);
      return clock.now();
    });
    expect(readings).toEqual([100, 100, 110]);
  });

  test('who sleeps until the true time of a reading finds that it is time, and not much later', async () => {
    await fc.assert(
      fc.property(rates, spans, spans, (ppm, passed, ahead) => {
        const { time, clock } = monotonicAt(1.7e12);
        time.pass(passed);
        clock.setRatePpm(ppm);
        const reading = clock.now() + ahead;
        time.pass(clock.trueTimeOf(reading) - time.now());
        expect(clock.now()).toBeGreaterThanOrEqual(reading);
        expect(clock.now()).toBeLessThan(reading + 0.01);
      }),
    );
    for (const ppm of [-MAX_RATE_PPM - 1, MAX_RATE_PPM + 1, NaN])
      expect(() => monotonicAt().clock.setRatePpm(ppm)).toThrow(RangeError);
  });
});

test('offset, drift and jumps of a wall clock add up; a new offset or drift replaces its own alone', () => {
  const time = new TrueTime(1.7e12);
  const clock = new WallClock(time.now);
  const error = () => clock.now() - time.now();
  time.pass(DAY);
  expect(clock.now()).toBe(1.7e12 + DAY);
  clock.setOffset(500);
  clock.jump(70);
  clock.setDriftPpm(1_000);
  time.pass(HOUR);
  expect(error()).toBeCloseTo(500 + 70 + 3_600, 6);
  clock.setOffset(-200);
  clock.setDriftPpm(-500);
  clock.jump(-3_000);
  expect(error()).toBeCloseTo(-200 + 70 - 3_000 + 3_600, 6);
  time.pass(HOUR);
  expect(error()).toBeCloseTo(-200 + 70 - 3_000 + 3_600 - 1_800, 6);
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DriftMeter,
  MAX_DRIFT_SAMPLES,
  measureOffset,
  MIN_DRIFT_SPAN_MS,
  MS_A_DAY_PER_PPM,
  type OffsetSample,
  ClockFilter,
  WINDOW_SAMPLES,
} from '#src/node/clocks/clock-sync.ts';
import { MonotonicClock } from '#src/node/clocks/machine-clocks.ts';
import { Random } from '#src/node/runtime/random.ts';
import { DAY, HOUR, TrueTime } from '../../../../support/simulated/true-time.ts';

test('the offset is exact if both ways take equally long, else wrong by half of what they differ', () => {
  // 10 ms in each direction, 5 ms of work, and the other clock is 1,000 ms ahead.
  const equal = measureOffset({ asked: 0, received: 1_010, answered: 1_015, heard: 25 }, 0);
  expect(equal).toEqual({ at: 25, offset: 1_000, delay: 20, error: 10 });
  const there = measureOffset({ asked: 0, received: 1_020, answered: 1_020, heard: 20 }, 0);
  expect(there).toMatchObject({ offset: 1_010, error: 10 });
});

test('FOUR-2 the true offset is inside the error, whatever the delays, and drifts within what is assumed', async () => {
  const delay = fc.double({ min: 0, max: 2_000, noNaN: true });
  const ppm = fc.constantFrom(-100, 0, 100);
  let farOff = 0;
  await fc.assert(
    fc.property(delay, delay, delay, ppm, ppm, (there, work, back, askerPpm, answererPpm) => {
      const time = new TrueTime(1e6);
      const [asker, answerer] = [new MonotonicClock(time.now), new MonotonicClock(time.now)];
      time.pass(12_345);
      asker.setRatePpm(askerPpm);
      answerer.setRatePpm(answererPpm);
      const asked = asker.now();
      time.pass(there);
      const received = answerer.now();
      time.pass(work);
      const answered = answerer.now();
      time.pass(back);
      const { offset, error } = measureOffset({ asked, received, answered, heard: asker.now() }, 100)!;
      const wrong = Math.abs(offset - (answerer.now() - asker.now()));
      expect(wrong).toBeLessThanOrEqual(error + 1e-9);
      if (wrong > error / 2) farOff += 1;
    }),
  );
  // The bound isn't much larger than it needs to be.
  expect(farOff).toBeGreaterThan(5);
});

test.each([
  ['an answer that came before its question left', { asked: 10, received: 0, answered: 0, heard: 9 }],
  ['an answer that left before the question came', { asked: 0, received: 5, answered: 4, heard: 9 }],
  ['work that took longer than the whole exchange', { asked: 0, received: 5, answered: 99, heard: 9 }],
])('%s is refused', (_what, exchange) => {
  expect(measureOffset(exchange, 100)).toBeNull();
});

const sample = (at: number, delay: number, offset = 0): OffsetSample => ({
  at,
  offset,
  delay,
  error: delay / 2,
});

test('of the last samples the one of least delay is believed, and then forgotten', () => {
  const filter = new ClockFilter(100);
  expect(filter.best(0)).toBeNull();
  for (const each of [sample(0, 40, 3), sample(1, 10, 7), sample(2, 30, 5)]) filter.add(each);
  expect(filter.best(2)).toMatchObject({ offset: 7, delay: 10 });
  for (let i = 3; i <= WINDOW_SAMPLES; i++) filter.add(sample(i, 50));
  expect(filter.best(9)!.offset).toBe(7);
  filter.add(sample(9, 50));
  expect([filter.best(9)!.offset, filter.size]).toEqual([5, WINDOW_SAMPLES]);
});

test('its error grows with its age, until a worse but newer one is surer', () => {
  const filter = new ClockFilter(100);
  filter.add(sample(0, 10, 7));
  // 100 s at twice 100 ppm are 20 ms.
  expect(filter.best(100_000)!.error).toBeCloseTo(5 + 20, 2);
  filter.add(sample(100_000, 48, 3));
  expect(filter.best(100_000)).toMatchObject({ offset: 3, error: 24 });
});

/**
 * A peer whose clock drifts by `ppm`. There's a sample every two seconds, with a queue of up to 20 ms on the
 * way back.
 */
function metered(ppm: number, duration: number) {
  const random = new Random(`drift ${ppm} ${duration}`);
  const meter = new DriftMeter();
  let most = 0;
  for (let at = 0; at <= duration; at += 2_000) {
    const queue = random.next() * 20;
    const offset = 500 + (at * ppm) / 1e6 - queue / 2;
    meter.add({ at, offset, delay: 2 + queue, error: 1 + queue / 2 });
    most = Math.max(most, meter.size);
  }
  return { ...meter.drift()!, most };
}

test.each([-150, 0, 4_000])('a drift of %i ppm is inside its error after ten minutes', (ppm) => {
  const drift = metered(ppm, 600_000);
  expect(Math.abs(drift.ppm - ppm)).toBeLessThanOrEqual(drift.errorPpm);
  expect(drift.errorPpm).toBeLessThan(10);
  expect(MS_A_DAY_PER_PPM).toBeCloseTo(86.4, 9);
});

test('the error falls with the span, of which a day is kept in few samples', () => {
  const [minute, hour, day] = [60_000, HOUR, DAY].map((duration) => metered(20, duration));
  expect(hour!.errorPpm).toBeLessThan(minute!.errorPpm / 20);
  expect(day!.errorPpm).toBeLessThan(0.1);
  expect(day!.most).toBeLessThanOrEqual(MAX_DRIFT_SAMPLES);
  expect(day!.spanMs).toBeGreaterThan(DAY / 3);
  const meter = new DriftMeter();
  const driftAt = (at: number) => {
    meter.add(sample(at, 0));
    return meter.drift();
  };
  expect([driftAt(0), driftAt(MIN_DRIFT_SPAN_MS - 1)]).toEqual([null, null]);
  expect(driftAt(MIN_DRIFT_SPAN_MS)).toMatchObject({ ppm: 0, spanMs: MIN_DRIFT_SPAN_MS });
});

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { compareHybrid, HybridClock, MAX_AHEAD_MS, MAX_LOGICAL, type HybridTime } from '#src/node/clocks/hybrid.ts';
import { TrueTime } from '../../../../support/simulated/true-time.ts';
import { tries } from '../../../../support/tries.ts';

const at = (physical: number, logical = 0): HybridTime => ({ physical, logical });

describe('the rules of the paper', () => {
  test('a wall clock that moves on resets the counter; one that stands or went back raises it', () => {
    const time = new TrueTime(5_000.7);
    const clock = new HybridClock(time.now);
    expect([clock.tick(), clock.tick()]).toEqual([at(5_000), at(5_000, 1)]);
    time.pass(-4_000);
    expect(clock.tick()).toEqual(at(5_000, 2));
    time.pass(4_001);
    expect(clock.tick()).toEqual(at(5_001));
  });

  test.each([
    ['the message is ahead', 1_000, at(2_000, 7), at(2_000, 8)],
    ['the message is level and its counter higher', 1_000, at(1_500, 7), at(1_500, 8)],
    ['the message is level and its counter lower', 1_000, at(1_500, 1), at(1_500, 4)],
    ['the message is behind', 1_000, at(900, 99), at(1_500, 4)],
    ['the wall clock is ahead of both', 3_000, at(2_000, 7), at(3_000)],
  ])('a receipt when %s', (_which, wallClockMs, sentAt, time) => {
    let now = 1_000;
    const clock = new HybridClock(() => now);
    expect(clock.receive(at(1_500, 2))).toEqual(at(1_500, 3));
    now = wallClockMs;
    expect(clock.receive(sentAt)).toEqual(time);
  });

  test('a full counter carries into the physical part, and order holds', () => {
    const clock = new HybridClock(() => 1_000);
    clock.receive(at(1_000, MAX_LOGICAL - 2));
    expect([clock.tick(), clock.tick()]).toEqual([at(1_000, MAX_LOGICAL), at(1_001)]);
    expect(clock.receive(at(1_001, MAX_LOGICAL))).toEqual(at(1_002));
  });

  test('a sender one millisecond beyond the limit is not followed; one at the limit is', () => {
    const clock = new HybridClock(() => 1_000);
    expect(clock.receive(at(1_000 + MAX_AHEAD_MS + 1))).toEqual(at(1_000));
    expect(clock.receive(at(1_000 + MAX_AHEAD_MS, 4))).toEqual(at(1_000 + MAX_AHEAD_MS, 5));
  });
});

const NODES = 4;
/** The largest error of the wall clocks. */
const EPSILON = 250;

const steps = fc.array(
  fc.record({
    node: fc.nat(NODES - 1),
    do: fc.constantFrom('local', 'send', 'receive', 'set wall clock'),
    which: fc.nat(),
    passed: fc.oneof(fc.constant(0), fc.double({ min: 0, max: 40, noNaN: true })),
    error: fc.double({ min: -EPSILON, max: EPSILON, noNaN: true }),
  }),
  { maxLength: 80, size: 'max' },
);

test('HLC-3 whatever nodes do whose wall clocks jump, order respects happened-before, within epsilon', async () => {
  await fc.assert(
    fc.property(steps, (run) => {
      const time = new TrueTime(1_000_000);
      const errors = Array.from({ length: NODES }, () => 0);
      const wallClock = (node: number) => time.now() + errors[node]!;
      const clocks = errors.map((_, node) => new HybridClock(() => wallClock(node)));
      const latest = errors.map(() => at(0));
      const sent: HybridTime[] = [];
      for (const { node, do: what, which, passed, error } of run) {
        time.pass(passed);
        const clock = clocks[node]!;
        if (what === 'set wall clock') errors[node] = error;
        if (what === 'set wall clock' || (what === 'receive' && sent.length === 0)) continue;
        const causes = [latest[node]!];
        if (what === 'receive') causes.push(sent[which % sent.length]!);
        const now = what === 'receive' ? clock.receive(causes[1]!) : clock.tick();
        latest[node] = now;
        if (what === 'send') sent.push(now);
        for (const cause of causes) expect(compareHybrid(cause, now)).toBeLessThan(0);
        expect(now.physical).toBeGreaterThanOrEqual(Math.floor(wallClock(node)));
        expect(now.physical).toBeLessThanOrEqual(time.now() + EPSILON);
      }
    }),
    { numRuns: tries(100, 3_000) },
  );
});

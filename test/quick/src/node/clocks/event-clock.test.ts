import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { LamportClock, MAX_TRUSTED_TIME } from '#src/node/clocks/lamport-clock.ts';
import {
  baseTickOf,
  MAX_CLOCK_ENTRIES,
  MAX_INCARNATION,
  TICKS_PER_INCARNATION,
  type Vector,
  EventClock,
  type VectorEntries,
} from '#src/node/clocks/event-clock.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

test('CLOCK-1 every event has a higher Lamport number than all that happened before it', () => {
  const clock = new LamportClock();
  expect([clock.tick(), clock.tick(), clock.receive(40), clock.receive(7)]).toEqual([1, 2, 41, 42]);
});

test('CLOCK-1 nobody can drive the clock to where no number is left', () => {
  const clock = new LamportClock();
  expect(clock.receive(Number.MAX_SAFE_INTEGER)).toBe(1);
  expect(clock.receive(MAX_TRUSTED_TIME)).toBe(MAX_TRUSTED_TIME + 1);
  expect(clock.receive(clock.now + 5)).toBe(MAX_TRUSTED_TIME + 7);
  for (let times = 0; times < 10_000_000; times++) clock.receive(clock.now * 2);
  expect(clock.tick()).toBeLessThan(Number.MAX_SAFE_INTEGER);
});

test('CLOCK-3 an incarnation begins above every tick of the incarnations before it, and the last still counts exactly', () => {
  expect(baseTickOf(1)).toBe(0);
  expect(baseTickOf(2)).toBeGreaterThan(baseTickOf(1) + TICKS_PER_INCARNATION - 1);
  expect(Number.isSafeInteger(baseTickOf(MAX_INCARNATION) + TICKS_PER_INCARNATION - 1)).toBe(true);
});

/** Vectors as others may send them, with entries in any order. */
const entries = fc.uniqueArray(fc.tuple(fc.nat(5), fc.nat(3)), { selector: ([index]) => index }).map((pairs) => ({
  ids: pairs.map(([index]) => testNodeId(index)),
  ticks: pairs.map(([, tick]) => tick),
}));

/** A missing entry counts as 0, and the order of entries doesn't matter. */
const normal = (vector: Vector) => Object.fromEntries(new Map([...vector].filter(([, tick]) => tick > 0).sort()));

describe('the clock of a node', () => {
  const self = testNodeId(4);

  test('CLOCK-2 it knows what it has heard, in whatever order and however often', async () => {
    const clockThatHeard = (all: readonly VectorEntries[]) => {
      const clock = new EventClock(self, 1);
      for (const heard of all) clock.merge(heard);
      return clock.now;
    };
    await fc.assert(
      fc.property(fc.array(entries, { maxLength: 6 }), (all) => {
        const known = clockThatHeard(all);
        expect(normal(clockThatHeard([...all, ...all].reverse()))).toEqual(normal(known));
        for (const { ids, ticks } of all)
          ids.forEach((id, i) => {
            if (id !== self) expect(known.get(id) ?? 0).toBeGreaterThanOrEqual(ticks[i]!);
          });
        const ticks = all.flatMap(({ ids, ticks }) => ids.map((id, i) => `${id} ${ticks[i]!}`));
        for (const [id, tick] of known) if (id !== self) expect(ticks).toContain(`${id} ${tick}`);
      }),
    );
  });

  test('each event gets a copy of the clock as it was then, also while senders displace each other', () => {
    const clock = new EventClock(self, 1);
    const readings = Array.from({ length: 4 * MAX_CLOCK_ENTRIES }, (_, step) => {
      const from = testNodeId(5 + (step >> 1));
      clock.receive(from, { ids: [from], ticks: [step + 1] });
      clock.tick();
      return { copy: clock.toJson(), expected: Object.fromEntries(clock.now) };
    });
    for (const { copy, expected } of readings) expect(copy).toEqual(expected);
  });

  test('CLOCK-6 beyond the limit only senders are taken in, and nobody knows more of it than it does', () => {
    const clock = new EventClock(self, 1);
    clock.tick();
    clock.merge({ ids: [self], ticks: [Number.MAX_SAFE_INTEGER] });
    expect(clock.now.get(self)).toBe(1);
    const ids = Array.from({ length: MAX_CLOCK_ENTRIES + 50 }, (_, i) => testNodeId(i + 5));
    for (const tick of [1, 2]) clock.merge({ ids, ticks: ids.map(() => tick) });
    expect(clock.now.size).toBe(MAX_CLOCK_ENTRIES);
    expect([clock.now.get(ids[0]!), clock.now.has(ids.at(-1)!)]).toEqual([2, false]);
    for (const from of [ids[0]!, ids.at(-1)!]) clock.receive(from, { ids: [from], ticks: [3] });
    expect([self, ids[0]!, ids[1]!, ids.at(-1)!].map((id) => clock.now.get(id))).toEqual([1, 3, undefined, 3]);
  });
});

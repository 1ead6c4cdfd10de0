import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { cosineOfTurn, drawLatency, exponential, naturalLog } from '#src/node/network/distribution.ts';
import type { LinkFaults } from '#src/node/network/link-rule.ts';
import { type FrameFate, MAX_FLIPPED_BITS, Shaper } from '#src/node/network/shaper.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Lane } from '#src/node/wire/lane.ts';
import { tries } from '../../../../support/tries.ts';
import { errorOf, mean } from '../../../../support/relative-error.ts';

const FRAME = Uint8Array.from({ length: 100 }, (_, i) => i);

function shaper(faults: LinkFaults, seed: string | number = 'a seed'): Shaper {
  return new Shaper(faults, new Random(seed), 0);
}

/** The fates of frames of 100 bytes, one per millisecond. */
function fatesOf(target: Shaper, frames: number, lane: Lane = 'datagram') {
  return Array.from({ length: frames }, (_, now) => ({
    ...target.shape(now, FRAME, lane),
    queuedBytes: target.queuedBytes(now),
  }));
}

/** The delay of each frame's first copy. Leaves out lost frames. */
const delaysOf = (fates: readonly FrameFate[]) =>
  fates.flatMap(({ copies }, now) => (copies.length === 0 ? [] : [copies[0]!.at - now]));

const isLost = ({ dropped }: FrameFate) => dropped === 'lost';

/** Some of every kind of fault. */
const ALL: LinkFaults = {
  latencyMs: 30,
  jitterMs: 30,
  loss: 0.2,
  duplicate: 0.3,
  reorder: 0.2,
  corrupt: 0.3,
  bytesPerSecond: 50_000,
  queueBytes: 2_000,
};

describe('chance', () => {
  test('SHAPER-1 the same seed and the same offers have the same fate, another seed another', () => {
    const fates = (seed: string) => fatesOf(shaper(ALL, seed), 50);
    expect(fates('one')).toEqual(fates('one'));
    expect(fates('one')).not.toEqual(fates('two'));
  });

  test.each(['loss', 'duplicate', 'reorder', 'corrupt', 'bytesPerSecond'] as const)(
    'taking %s away leaves what the others decide',
    (gone) => {
      const { [gone]: _, ...others } = ALL;
      const less = fatesOf(shaper(others), 200);
      fatesOf(shaper(ALL), 200).forEach((fate, i) => {
        const other = less[i]!;
        if (fate.dropped === 'overflow' || other.dropped === 'overflow') return;
        if (gone !== 'loss') expect(other.dropped).toBe(fate.dropped);
        // The second copy has its own delay.
        const which = gone === 'duplicate' ? 0 : -1;
        const [copy, twin] = [fate.copies.at(which), other.copies.at(which)];
        if (copy === undefined || twin === undefined) return;
        if (gone !== 'duplicate') expect(other.copies.length).toBe(fate.copies.length);
        if (gone !== 'corrupt') expect(twin.bytes).toEqual(copy.bytes);
        // The line carries 50 bytes per millisecond.
        const sinceLeaving = fate.queuedBytes / 50 - other.queuedBytes / 50;
        if (gone !== 'reorder') expect(copy.at - twin.at).toBeCloseTo(sinceLeaving);
      });
    },
  );
});

describe('the way of a frame', () => {
  test('cut comes before blackhole, blackhole before the queue', () => {
    const dropped = (faults: LinkFaults) => shaper({ ...ALL, ...faults }).shape(0, FRAME, 'stream');
    expect(dropped({ cut: true, blackhole: true }).dropped).toBe('cut');
    expect(dropped({ blackhole: true }).dropped).toBe('blackhole');
  });

  test.each([
    ['a second of its rate', {}, 5_000],
    ['nothing', { queueBytes: 0 }, 100],
  ])('a line holds %s if its rule says %j', (_what, queue, most) => {
    const target = shaper({ bytesPerSecond: 5_000, ...queue });
    while (target.shape(0, FRAME, 'datagram').dropped === null);
    expect(target.queuedBytes(0)).toBe(most);
  });

  test('SHAPER-8 on the stream order is kept, and a copy follows at once', async () => {
    const offers = fc.array(fc.tuple(fc.nat(30), fc.constantFrom<Lane>('stream', 'datagram')));
    await fc.assert(
      fc.property(offers, fc.nat(), (sequence, seed) => {
        const target = shaper(ALL, seed);
        let now = 0;
        let newest = 0;
        for (const [gapMs, lane] of sequence) {
          now += gapMs;
          const times = target.shape(now, FRAME, lane).copies.map(({ at }) => at);
          for (const at of times) expect(at).toBeGreaterThanOrEqual(now);
          if (lane === 'datagram' || times.length === 0) continue;
          expect(times[0]).toBeGreaterThanOrEqual(newest);
          expect(new Set(times).size).toBe(1);
          newest = times[0]!;
        }
      }),
    );
  });
});

/** Each shape is measured with all of these. */
const SEEDS = Array.from({ length: tries(1, 10) }, (_, seed) => seed);
const FRAMES = 20_000;

describe.each(SEEDS)('%i as seed', (seed) => {
  test.each<[LinkFaults['latencyShape'], number, number]>([
    [undefined, 0, 0],
    ['uniform', 60, 60 / Math.sqrt(3)],
    ['normal', 30, 30],
    ['long-tailed', 50, 50],
  ])('%s latency has the mean and the spread that it says', (latencyShape, jitterMs, expected) => {
    const random = new Random(seed);
    const latency = { latencyMs: 100, jitterMs, latencyShape };
    const times = Array.from({ length: FRAMES }, () => drawLatency(latency, random.next));
    const deviation = Math.sqrt(mean(times.map((time) => (time - 100) ** 2)));
    expect(errorOf(mean(times), 100)).toBeLessThan(0.02);
    expect(Math.abs(deviation - expected)).toBeLessThanOrEqual(0.05 * expected);
  });

  test('loss has its share, and bursts their mean length', () => {
    const runs = (faults: LinkFaults) => {
      const lost = fatesOf(shaper(faults, seed), FRAMES).map(isLost);
      const all = lost.filter(Boolean).length;
      const begun = lost.filter((now, i) => now && !lost[i - 1]).length;
      return { share: all / FRAMES, length: all / begun };
    };
    const single = runs({ loss: 0.2 });
    expect(errorOf(single.share, 0.2)).toBeLessThan(0.07);
    // By chance alone, one in five is followed by another.
    expect(errorOf(single.length, 1.25)).toBeLessThan(0.05);
    const bursts = runs({ loss: 0.5, lossBurst: 5 });
    expect(errorOf(bursts.share, 0.5)).toBeLessThan(0.15);
    expect(errorOf(bursts.length, 5)).toBeLessThan(0.15);
  });
});

test('a normal draw that would be negative takes no time', () => {
  // The first draw gives the largest radius, and the second turns it below the mean.
  const worst = [1 - 2 ** -32, 0.5];
  const latency = { latencyMs: 30, jitterMs: 10, latencyShape: 'normal' } as const;
  expect(drawLatency(latency, () => worst.shift()!)).toBe(0);
});

/** A browser test checks that they're the same in every engine. */
test.each([
  ['logarithm', naturalLog, Math.log, [2 ** -53, 2 ** -32, 0.1, 0.7, 1, 1.5, 3, 1e6]],
  ['exponential', exponential, Math.exp, [-40, -3.3, -0.1, 0, 0.5, 7, 40]],
  ['cosine', cosineOfTurn, turnOf, [0, 0.1, 0.25, 0.3, 0.5, 0.6, 0.75, 0.9, 1]],
])('the %s is right by exact operations alone', (_name, ours, theirs, xs) => {
  for (const x of xs) expect(Math.abs(ours(x) - theirs(x))).toBeLessThan(2e-14 * Math.max(1, Math.abs(theirs(x))));
});

function turnOf(share: number): number {
  return Math.cos(2 * Math.PI * share);
}

describe('copies', () => {
  test('a damaged copy says so and differs in a few bits; an empty one has none to flip', () => {
    const target = shaper({ corrupt: 1 });
    const counts = new Set<number>();
    for (const { copies } of fatesOf(target, 500)) {
      expect(copies[0]!.damaged).toBe(true);
      counts.add(differingBits(copies[0]!.bytes));
    }
    expect([...counts].sort()).toEqual(Array.from({ length: MAX_FLIPPED_BITS }, (_, i) => i + 1));
    expect(target.shape(500, new Uint8Array(0), 'stream').copies[0]!.bytes).toHaveLength(0);
  });

  test('what is held back is overtaken by what follows within that time', () => {
    const held = { latencyMs: 5, reorder: 0.5, reorderMs: 10 };
    expect(new Set(delaysOf(fatesOf(shaper(held), 200)))).toEqual(new Set([5, 15]));
  });
});

function differingBits(bytes: Uint8Array): number {
  const flipped = Array.from(bytes, (byte, i) => (byte ^ FRAME[i]!).toString(2));
  return flipped.join('').replaceAll('0', '').length;
}

describe('other rules', () => {
  test('chance goes on where it was', () => {
    const steady = fatesOf(shaper({ loss: 0.5 }), 100).map(isLost);
    const changed = shaper({ loss: 0.5 });
    const fates = steady.map((_, i) => {
      changed.change({ loss: 0.5, duplicate: i % 2 }, i);
      return changed.shape(i, FRAME, 'datagram');
    });
    expect(fates.map(isLost)).toEqual(steady);
  });

  test('a throttled line takes the new rate', () => {
    const target = shaper({ bytesPerSecond: 1_000 });
    target.change({ bytesPerSecond: 5_000 }, 0);
    expect(delaysOf(fatesOf(target, 1))).toEqual([20]);
  });
});

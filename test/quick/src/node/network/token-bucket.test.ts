import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Bandwidth, BandwidthLimit } from '#src/node/network/shaper.ts';

/** 50 bytes per millisecond. */
const lineOf = (more: Partial<Bandwidth> = {}) => new BandwidthLimit({ ...LINE, ...more }, 0);
const LINE = { bytesPerSecond: 50_000, queueBytes: 64_000, burstBytes: 0 };

test('a frame takes its bytes over the rate on a free line, and waits for those before it', () => {
  const line = lineOf();
  expect(line.take(100, 1_000)).toBe(120);
  expect(line.take(100, 500)).toBe(130);
  expect([100, 110, 130].map((now) => line.queuedBytes(now))).toEqual([1_500, 1_000, 0]);
  expect(line.take(1_000, 1_000)).toBe(1_020);
});

test('a free line is known as free however its times were rounded', () => {
  const line = lineOf({ bytesPerSecond: 70_001, queueBytes: 10 });
  let now = 0.1;
  for (let i = 0; i < 1_000; i++) {
    const leavesAt = line.take(now, 1_001);
    expect(leavesAt).not.toBeNull();
    now = leavesAt!;
  }
});

test('what waits for a line still waits when it becomes another', () => {
  const line = lineOf();
  line.take(0, 3_000);
  line.change({ ...LINE, bytesPerSecond: 100_000, burstBytes: 1_000 }, 20);
  expect(line.queuedBytes(20)).toBe(2_000);
  expect(line.take(20, 500)).toBe(45);
});

test('in no window leaves more than rate × t and the burst, or the frame that was being sent', async () => {
  const frame = fc.record({ gapMs: fc.nat(40), bytes: fc.integer({ min: 1, max: 1_500 }) });
  await fc.assert(
    fc.property(fc.array(frame), fc.nat(5_000), fc.nat(6_000), (frames, burstBytes, queueBytes) => {
      const line = lineOf({ burstBytes, queueBytes });
      const left: { at: number; bytes: number }[] = [];
      let now = 0;
      for (const { gapMs, bytes } of frames) {
        now += gapMs;
        const at = line.take(now, bytes);
        if (at !== null) left.push({ at, bytes });
      }
      left.forEach((first, i) => {
        let sum = 0;
        for (const { at, bytes } of left.slice(i)) {
          sum += bytes;
          const most = (at - first.at) * 50 + Math.max(burstBytes, first.bytes);
          expect(sum).toBeLessThanOrEqual(most + 1e-6);
        }
      });
    }),
  );
});

import { expect, test } from 'vitest';
import { WaitingDatagrams } from '#client/platform/webrtc/data-channels.ts';
import { SLOW_CALL_MS, Pacer } from '#client/platform/webrtc/pacer.ts';

test('a few calls are made at a time, in their order; whoever has left the queue never begins', () => {
  const pacer = new Pacer(
    () => 2,
    () => 0,
  );
  const begun: string[] = [];
  const [leaveA, , leaveC] = [...'abcde'].map((name) => pacer.request(() => begun.push(name)));
  expect(begun).toEqual(['a', 'b']);
  leaveC!();
  leaveA!();
  leaveA!();
  expect(begun).toEqual(['a', 'b', 'd']);
});

test('slow calls let fewer in, down to two; brisk ones let more in again, up to the most', () => {
  let now = 0;
  const pacer = new Pacer(
    () => 4,
    () => now,
  );
  const inside: number[] = [];
  const leaves = Array.from({ length: 100 }, (_, call) => pacer.request(() => inside.push(call)));
  /** The oldest call ends after this long. @returns how many are inside then */
  const done = (tookMs: number): number => {
    now += tookMs;
    leaves[inside.shift()!]!();
    return inside.length;
  };
  expect(Array.from({ length: 5 }, () => done(SLOW_CALL_MS + 1))).toEqual([3, 2, 2, 2, 2]);
  const grown = Array.from({ length: 12 }, () => done(0));
  expect(grown).toEqual([...grown].sort());
  expect(grown.at(-1)).toBe(4);
});

test('how long the oldest datagram waits is known from how many bytes the browser still holds', () => {
  const waiting = new WaitingDatagrams();
  waiting.add(100, 1_000);
  waiting.add(50, 1_200);
  // With 51 bytes left, a part of the first still waits.
  expect([51, 50, 0].map((bytes) => waiting.oldestMs(bytes, 1_400))).toEqual([400, 200, 0]);
  waiting.add(10, 2_000);
  expect(waiting.oldestMs(10, 2_001)).toBe(1);
});

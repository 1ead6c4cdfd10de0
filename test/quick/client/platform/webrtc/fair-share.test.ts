import { expect, test } from 'vitest';
import { FairShare } from '#client/platform/webrtc/fair-share.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';

const MESSAGE_BYTES = 100;

/** A tab whose time passes while it handles a message. */
function tab(maxWaitingBytes = 1_000_000) {
  const time = new VirtualTime();
  let spentMs = 0;
  const timers = { now: () => time.now() + spentMs, after: time.after.bind(time) };
  const share = new FairShare(timers, maxWaitingBytes);
  const handled: number[] = [];
  const send = (number: number, takesMs: number) =>
    share.submit(MESSAGE_BYTES, () => {
      handled.push(number);
      spentMs += takesMs;
    });
  return { time, handled, send, spentMs: () => spentMs };
}

test('LINKS-16 what a neighbour usually sends is handled at once', () => {
  const { handled, send } = tab();
  for (let n = 0; n < 40; n++) send(n, 1);
  expect(handled).toHaveLength(40);
});

test('LINKS-16 one that keeps the tab busy has to wait, and everything is handled in its order', () => {
  const { time, handled, send, spentMs } = tab();
  for (let n = 0; n < 1_000; n++) send(n, 10);
  expect(spentMs()).toBeLessThanOrEqual(60);
  time.runFor(1_000);
  expect(spentMs()).toBeLessThanOrEqual(1_100);
  time.runFor(60_000);
  expect(handled).toEqual(Array.from({ length: 1_000 }, (_, n) => n));
});

test('LINKS-16 what can’t wait is refused', () => {
  const { handled, send } = tab(0);
  const taken = Array.from({ length: 10 }, (_, n) => send(n, 30));
  expect([taken.filter(Boolean).length, handled.length]).toEqual([2, 2]);
});

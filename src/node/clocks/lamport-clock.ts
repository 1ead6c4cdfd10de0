/** Any received time up to this one is believed. A class with a thousand events a second needs 35 years to reach it. */
export const MAX_TRUSTED_TIME = 2 ** 40;

/**
 * Above `MAX_TRUSTED_TIME`, a received time may move the clock by this much at most. So a hostile node needs days to
 * push the clock to 2^53, where it could no longer count.
 */
const MAX_JUMP = 10_000_000;

/**
 * A Lamport clock (1978): a counter that rises with every event, and catches up with the time in each received message.
 * If one event happened before another, its time is lower. The reverse isn't true.
 */
export class LamportClock {
  now = 0;

  tick(): number {
    return (this.now += 1);
  }

  /** A `sentAt` that is too high to be true is ignored. The receipt then isn't ordered after the send. */
  receive(sentAt: number): number {
    if (sentAt <= Math.max(MAX_TRUSTED_TIME, this.now + MAX_JUMP)) this.now = Math.max(this.now, sentAt);
    return this.tick();
  }
}

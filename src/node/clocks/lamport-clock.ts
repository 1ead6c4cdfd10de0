/**
 * The clock jumps to any received time up to this one. A class with a thousand events a second needs 35 years to reach
 * this value.
 */
export const MAX_LEAP = 2 ** 40;

/**
 * A received time above `MAX_LEAP` is ignored if it's more than this ahead of the clock. So a hostile node needs days
 * to use up all whole numbers.
 */
const MAX_STEP = 10_000_000;

/**
 * A number that rises with every event, and jumps ahead to that of any message from further ahead. If one event
 * happened before another, its number is lower. The reverse isn't true.
 */
export class Lamport {
  now = 0;

  tick(): number {
    return (this.now += 1);
  }

  /** A `sentAt` that is too high to be true is ignored. The receipt then isn't ordered after the send. */
  receive(sentAt: number): number {
    if (sentAt <= Math.max(MAX_LEAP, this.now + MAX_STEP)) this.now = Math.max(this.now, sentAt);
    return this.tick();
  }
}

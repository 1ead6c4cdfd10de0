/** A class that has a thousand events a second gets here after 35 years. */
export const MAX_LEAP = 2 ** 40;

/** Beyond that, how far ahead a message may be. So a hostile node needs days to use up all whole numbers. */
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

  /** If `sentAt` is a lie, only the order is lost. */
  receive(sentAt: number): number {
    if (sentAt <= Math.max(MAX_LEAP, this.now + MAX_STEP)) this.now = Math.max(this.now, sentAt);
    return this.tick();
  }
}

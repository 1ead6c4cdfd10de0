import type { Milliseconds } from '../vocabulary.ts';

/**
 * The clock offset is taken from the fastest batch of events in the last two windows of this length, because a delayed
 * batch says little about it. Clocks drift by 100 ppm at most, which is 3 ms in two windows.
 */
const WINDOW_MS: Milliseconds = 15_000;

/**
 * Converts a node's timestamps to the observer's clock, by adding the smallest recent difference between a batch's
 * arrival and its sending. So all events seem later than they were, by the shortest latency: on a LAN about a
 * millisecond.
 */
export class ObservedClock {
  #windowEnd: Milliseconds = -Infinity;
  /** The smallest `arrivedAt - sentAt` in the previous window, and in the current one. */
  #previousMinOffset: Milliseconds = Infinity;
  #currentMinOffset: Milliseconds = Infinity;
  #lastCorrected: Milliseconds = -Infinity;

  /** Call it for each batch of events. `sentAt` is by the node's clock, `arrivedAt` by the observer's. */
  arrived(sentAt: Milliseconds, arrivedAt: Milliseconds): void {
    if (arrivedAt >= this.#windowEnd) {
      const isAdjacent = arrivedAt < this.#windowEnd + WINDOW_MS;
      this.#previousMinOffset = isAdjacent ? this.#currentMinOffset : Infinity;
      this.#currentMinOffset = Infinity;
      this.#windowEnd = arrivedAt + WINDOW_MS;
    }
    this.#currentMinOffset = Math.min(this.#currentMinOffset, arrivedAt - sentAt);
  }

  /** Converts an event's time. Call it for a node's events in order: results never fall, even if the offset does. */
  correct(at: Milliseconds): Milliseconds {
    const corrected = at + Math.min(this.#previousMinOffset, this.#currentMinOffset);
    this.#lastCorrected = Math.max(this.#lastCorrected, corrected);
    return this.#lastCorrected;
  }
}

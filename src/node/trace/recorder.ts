import type { Milliseconds } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';

/**
 * The two ends of a node's stream of trace events: `Recorder` buffers them at the node, and `ObservedClock` corrects
 * their times at the observer, the page that collects them.
 */

/** About two minutes of one node's events in a class of twelve. With its clocks, an event takes about 1 kB. */
export const MAX_RECORDED_EVENTS = 10_000;

/** A ring buffer of the newest events. An event's position counts all events ever recorded, from 1, across restarts. */
export class Recorder {
  private readonly ring: TraceEvent[] = [];
  private readonly capacity: number;
  /** The position of the newest event: how many were ever recorded. */
  end = 0;
  /** Gets each event that has to make room for a newer one. */
  onDrop: (event: TraceEvent) => void = () => {};

  constructor(capacity = MAX_RECORDED_EVENTS) {
    this.capacity = capacity;
  }

  get dropped(): number {
    return Math.max(0, this.end - this.capacity);
  }

  readonly record = (event: TraceEvent): void => {
    const index = this.end % this.capacity;
    if (this.end >= this.capacity) this.onDrop(this.ring[index]!);
    this.ring[index] = event;
    this.end += 1;
  };

  /** Up to `limit` of the events after `position`, the oldest first. */
  since(position: number, limit: number) {
    const first = Math.max(position, this.dropped);
    const next = Math.max(position, Math.min(this.end, first + limit));
    const events: TraceEvent[] = [];
    for (let index = first; index < next; index++) events.push(this.ring[index % this.capacity]!);
    return {
      events,
      /** Pass this as `position` next time. */
      next,
      /** How many events after `position` have already been overwritten. */
      dropped: first - position,
    };
  }
}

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
  private windowEnd: Milliseconds = -Infinity;
  /** The smallest `arrivedAt - sentAt` in the previous window, and in the current one. */
  private previousMinOffset: Milliseconds = Infinity;
  private currentMinOffset: Milliseconds = Infinity;
  private lastCorrected: Milliseconds = -Infinity;

  /** Call it for each batch of events. `sentAt` is by the node's clock, `arrivedAt` by the observer's. */
  arrived(sentAt: Milliseconds, arrivedAt: Milliseconds): void {
    if (arrivedAt >= this.windowEnd) {
      const isAdjacent = arrivedAt < this.windowEnd + WINDOW_MS;
      this.previousMinOffset = isAdjacent ? this.currentMinOffset : Infinity;
      this.currentMinOffset = Infinity;
      this.windowEnd = arrivedAt + WINDOW_MS;
    }
    this.currentMinOffset = Math.min(this.currentMinOffset, arrivedAt - sentAt);
  }

  /** Converts an event's time. Call it for a node's events in order: results never fall, even if the offset does. */
  correct(at: Milliseconds): Milliseconds {
    const corrected = at + Math.min(this.previousMinOffset, this.currentMinOffset);
    this.lastCorrected = Math.max(this.lastCorrected, corrected);
    return this.lastCorrected;
  }
}

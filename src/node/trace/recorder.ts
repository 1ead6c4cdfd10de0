import type { Milliseconds } from '../vocabulary.ts';
import type { TraceEvent } from './event.ts';

/** About two minutes of a node in a class of twelve. With its clocks, an event takes about 1 kB. */
export const MAX_RECORDED_EVENTS = 10_000;

/** Keeps the newest events. Positions count all events ever recorded, from 1, over restarts. */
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

  /** How many events had to make room for newer ones. */
  get dropped(): number {
    return Math.max(0, this.end - this.capacity);
  }

  readonly record = (event: TraceEvent): void => {
    const at = this.end % this.capacity;
    if (this.end >= this.capacity) this.onDrop(this.ring[at]!);
    this.ring[at] = event;
    this.end += 1;
  };

  /** Up to `limit` of the events after position `since`, the oldest first. */
  since(since: number, limit: number) {
    const first = Math.max(since, this.dropped);
    const next = Math.max(since, Math.min(this.end, first + limit));
    const events: TraceEvent[] = [];
    for (let at = first; at < next; at++) events.push(this.ring[at % this.capacity]!);
    return {
      events,
      /** Pass this as `since` next time. */
      next,
      /** Events after `since` that are already gone. */
      dropped: first - since,
    };
  }
}

/**
 * The clock offset is taken from the fastest batch within this time, because a delayed batch says little about it.
 * Clocks drift by 100 ppm at most, which is 3 ms in two windows.
 */
const WINDOW_MS: Milliseconds = 15_000;

/**
 * Converts a node's timestamps to the observer's clock, by the difference seen for the fastest message. So all events
 * seem later than they were, by the shortest latency: on a LAN about a millisecond.
 */
export class ObservedClock {
  private windowEnd: Milliseconds = -Infinity;
  /**
   * The least difference between arrival and sending, in the previous window (`before`) and in this one (`current`).
   */
  private before: Milliseconds = Infinity;
  private current: Milliseconds = Infinity;
  private newest: Milliseconds = -Infinity;

  /** `sentAt` is by the node's clock, `arrivedAt` by the observer's. */
  arrived(sentAt: Milliseconds, arrivedAt: Milliseconds): void {
    if (arrivedAt >= this.windowEnd) {
      const isNext = arrivedAt < this.windowEnd + WINDOW_MS;
      this.before = isNext ? this.current : Infinity;
      this.current = Infinity;
      this.windowEnd = arrivedAt + WINDOW_MS;
    }
    this.current = Math.min(this.current, arrivedAt - sentAt);
  }

  /** Call it for a node's events in order. A better estimate never moves one before its predecessor. */
  correct(at: Milliseconds): Milliseconds {
    const corrected = at + Math.min(this.before, this.current);
    this.newest = Math.max(this.newest, corrected);
    return this.newest;
  }
}

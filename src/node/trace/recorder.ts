import type { TraceEvent } from './event.ts';

/** Buffers a node's trace events until an observer, the page that collects them, asks for them. */

/** About two minutes of one node's events in a class of twelve. With its clocks, an event takes about 1 kB. */
export const MAX_RECORDED_EVENTS = 10_000;

/** A ring buffer of the newest events. An event's position counts all events ever recorded, from 1, across restarts. */
export class Recorder {
  readonly #ring: TraceEvent[] = [];
  readonly #capacity: number;
  /** The position of the newest event: how many were ever recorded. */
  end = 0;
  /** Gets each event that has to make room for a newer one. */
  onDrop: (event: TraceEvent) => void = () => {};

  constructor(capacity = MAX_RECORDED_EVENTS) {
    this.#capacity = capacity;
  }

  get dropped(): number {
    return Math.max(0, this.end - this.#capacity);
  }

  readonly record = (event: TraceEvent): void => {
    const index = this.end % this.#capacity;
    if (this.end >= this.#capacity) this.onDrop(this.#ring[index]!);
    this.#ring[index] = event;
    this.end += 1;
  };

  /** Up to `limit` of the events after `position`, the oldest first. */
  since(position: number, limit: number) {
    const first = Math.max(position, this.dropped);
    const next = Math.max(position, Math.min(this.end, first + limit));
    const events: TraceEvent[] = [];
    for (let index = first; index < next; index++) events.push(this.#ring[index % this.#capacity]!);
    return {
      events,
      /** Pass this as `position` next time. */
      next,
      /** How many events after `position` have already been overwritten. */
      dropped: first - position,
    };
  }
}

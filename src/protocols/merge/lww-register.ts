/**
 * The last-write-wins register (Johnson and Thomas, 1975) holds one value. Each write has a timestamp, and every replica
 * keeps the write with the highest one. So replicas that have got the same writes agree, in whatever order those came.
 *
 * The price is that all other writes vanish without an error. In the live class, the whole list is one register:
 *
 *     10:00:01  Ada reads [], and writes [cake].
 *     10:00:02  Ben hasn't got that yet. He reads [], and writes [bike].
 *     Both replicas end with [bike], and the cake is lost.
 *
 * ‘Last’ only means the highest timestamp. If Ada's clock is five seconds fast, the bike is lost instead.
 */

export interface Timestamp {
  /** What the writer's own clock read when it wrote. That clock may be wrong. */
  readonly timeMs: number;
  /** It's 0 in the live class. Clocks that also count events (hybrid logical clocks) order equal times by it. */
  readonly logical: number;
  /** The writer's id. */
  readonly node: string;
  /** How often the writer has started. */
  readonly incarnation: number;
  /** Counts the writer's edits since that start. So no two writes have the same timestamp. */
  readonly number: number;
}

/** Positive if `a` is the higher one. Equal times are decided by the writer, so that all replicas decide alike. */
export function compareTimestamps(a: Timestamp, b: Timestamp): number {
  if (a.timeMs !== b.timeMs) return a.timeMs - b.timeMs;
  if (a.logical !== b.logical) return a.logical - b.logical;
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  if (a.incarnation !== b.incarnation) return a.incarnation - b.incarnation;
  return a.number - b.number;
}

export class LwwRegister<Value> {
  #latest: { readonly value: Value; readonly timestamp: Timestamp } | null = null;

  /** Null before the first write. */
  read(): Value | null {
    return this.#latest === null ? null : this.#latest.value;
  }

  /** Takes a write, whether this node has made it or another. Unless its timestamp is the highest so far, it's dropped. */
  write(value: Value, timestamp: Timestamp): void {
    if (this.#latest === null || compareTimestamps(timestamp, this.#latest.timestamp) > 0)
      this.#latest = { value, timestamp };
  }
}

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
  /** By the writer's own clock, which may be wrong. */
  readonly timeMs: number;
  /** With a hybrid logical clock, this orders writes within one millisecond. With a wall clock, it's 0. */
  readonly logical: number;
  /** The writer, how often it has started, and its count of writes since then. No two writes have all three in common. */
  readonly node: string;
  readonly incarnation: number;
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

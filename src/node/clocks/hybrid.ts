import type { Milliseconds } from '../vocabulary.ts';

/**
 * A timestamp of a hybrid logical clock (Kulkarni, Demirbas, Madappa, Avva and Leone, 2014), which is a Lamport clock
 * that stays close to the wall clock.
 */
export interface HybridTime {
  /** The highest wall clock reading that the node knew of, its own or another node's. */
  readonly physical: Milliseconds;
  /** Orders events with the same `physical` time. */
  readonly logical: number;
}

/** The logical part fits into two bytes. No node handles 65,536 messages within a millisecond. */
export const MAX_LOGICAL = 0xffff;

/** The physical part fits into six bytes, which last until the year 10889. */
export const MAX_PHYSICAL: Milliseconds = 2 ** 48 - 1;

/**
 * How far a message's time may be ahead of this node's wall clock. With NTP, a laptop is right to a second, otherwise
 * to a minute. Following a clock further ahead would affect everybody, because a hybrid clock never goes back.
 */
export const MAX_AHEAD_MS: Milliseconds = 60_000;

export class HybridClock {
  readonly #wallClock: () => Milliseconds;
  #time: HybridTime = { physical: 0, logical: 0 };

  constructor(wallClock: () => Milliseconds) {
    this.#wallClock = wallClock;
  }

  tick(): HybridTime {
    return this.#advance(this.#time, this.#physicalTime());
  }

  /** Ticks for the receipt of a message. A `sentAt` that is over `MAX_AHEAD_MS` ahead of the wall clock is ignored. */
  receive(sentAt: HybridTime): HybridTime {
    const wallClockMs = this.#physicalTime();
    const isPlausible = sentAt.physical - wallClockMs <= MAX_AHEAD_MS;
    const isLater = compareHybrid(sentAt, this.#time) > 0;
    return this.#advance(isPlausible && isLater ? sentAt : this.#time, wallClockMs);
  }

  /** The first time after `past` that isn't behind the wall clock. */
  #advance(past: HybridTime, wallClockMs: Milliseconds): HybridTime {
    if (wallClockMs > past.physical) this.#time = { physical: wallClockMs, logical: 0 };
    else if (past.logical < MAX_LOGICAL) this.#time = { ...past, logical: past.logical + 1 };
    // The logical part is full. Being a millisecond ahead is better than losing the order.
    else this.#time = { physical: past.physical + 1, logical: 0 };
    return this.#time;
  }

  #physicalTime(): Milliseconds {
    return hybridTimeOf(this.#wallClock()).physical;
  }
}

/** What a hybrid clock reads at this wall clock time, if it knows of no later time. */
export function hybridTimeOf(wallClockMs: Milliseconds): HybridTime {
  return { physical: Math.max(0, Math.min(Math.floor(wallClockMs), MAX_PHYSICAL)), logical: 0 };
}

/** Negative if `a` is earlier. Only different nodes can make equal times, so callers break ties by node id. */
export function compareHybrid(a: HybridTime, b: HybridTime): number {
  return a.physical - b.physical || a.logical - b.logical;
}

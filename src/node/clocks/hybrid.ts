import type { Milliseconds } from '../vocabulary.ts';

/**
 * A hybrid logical clock (Kulkarni, Demirbas, Madappa, Avva and Leone, 2014) is a Lamport clock that stays close to the
 * time of day. README.md has HLC-1 to HLC-6.
 */
export interface HybridTime {
  /** The latest millisecond of any wall clock known at this time. */
  readonly physical: Milliseconds;
  /** Orders events with the same `physical` time. */
  readonly logical: number;
}

/** Two bytes. No node handles 65,536 messages within a millisecond. */
export const MAX_LOGICAL = 0xffff;

/** Six bytes of milliseconds: the year 10889. */
export const MAX_PHYSICAL: Milliseconds = 2 ** 48 - 1;

/**
 * How far a message's time may be ahead of this node's wall clock. With NTP, a laptop is right to a second, otherwise
 * to a minute. Following a clock further ahead would affect everybody, because a hybrid clock never goes back.
 */
export const MAX_AHEAD_MS: Milliseconds = 60_000;

export class HybridClock {
  private readonly wallClock: () => Milliseconds;
  private time: HybridTime;

  /** @param from this node's last time, if it remembers one from an earlier incarnation */
  constructor(wallClock: () => Milliseconds, from: HybridTime = { physical: 0, logical: 0 }) {
    this.wallClock = wallClock;
    this.time = from;
  }

  get now(): HybridTime {
    return this.time;
  }

  tick(): HybridTime {
    return this.advance(this.time, this.wallTime());
  }

  /** For a message that was sent at `sentAt`. If that's too far ahead, the event counts as local. */
  receive(sentAt: HybridTime): HybridTime {
    const wall = this.wallTime();
    const isFollowed = sentAt.physical - wall <= MAX_AHEAD_MS;
    const isLater = compareHybrid(sentAt, this.time) > 0;
    return this.advance(isFollowed && isLater ? sentAt : this.time, wall);
  }

  /** The first time after `past` that isn't behind the wall clock. */
  private advance(past: HybridTime, wall: Milliseconds): HybridTime {
    if (wall > past.physical) this.time = { physical: wall, logical: 0 };
    else if (past.logical < MAX_LOGICAL) this.time = { ...past, logical: past.logical + 1 };
    // The counter is full. Being a millisecond ahead is better than losing the order.
    else this.time = { physical: past.physical + 1, logical: 0 };
    return this.time;
  }

  private wallTime(): Milliseconds {
    return hybridTimeOf(this.wallClock()).physical;
  }
}

/** What a hybrid clock reads at this time of day, if it knows of no later one. */
export function hybridTimeOf(wall: Milliseconds): HybridTime {
  return { physical: Math.max(0, Math.min(Math.floor(wall), MAX_PHYSICAL)), logical: 0 };
}

/** Negative if `a` is earlier. Equal times come from different nodes: compare their ids. */
export function compareHybrid(a: HybridTime, b: HybridTime): number {
  return a.physical - b.physical || a.logical - b.logical;
}

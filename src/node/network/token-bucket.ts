import type { Milliseconds } from '../vocabulary.ts';

export interface Rate {
  /** How many tokens a full bucket holds. */
  readonly burst: number;
  readonly perSecond: number;
}

/** A rate limit without timers, for a link's bytes, a node's events and the server's requests. It begins full. */
export class TokenBucket {
  /** If this is changed, the new rate applies to all the time since the last refill. */
  rate: Rate;
  #tokens: number;
  #refilledAt: Milliseconds;

  constructor(rate: Rate, now: Milliseconds) {
    this.rate = rate;
    this.#tokens = rate.burst;
    this.#refilledAt = now;
  }

  /** Adds the tokens earned since the last refill, and returns how many there are. A debt is negative. */
  refill(now: Milliseconds): number {
    const earned = (Math.max(0, now - this.#refilledAt) * this.rate.perSecond) / 1_000;
    this.#refilledAt = now;
    return (this.#tokens = Math.min(this.rate.burst, this.#tokens + earned));
  }

  /** Spends tokens even if that leaves a debt, and returns how many are left. */
  spend(cost: number): number {
    return (this.#tokens -= cost);
  }

  /** Spends tokens only if there are enough by now. */
  take(cost: number, now: Milliseconds): boolean {
    if (this.refill(now) < cost) return false;
    this.spend(cost);
    return true;
  }
}

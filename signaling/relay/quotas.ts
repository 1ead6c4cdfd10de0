import type { Milliseconds } from '#src/node/vocabulary.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import type { RelayLimit } from '../limits/limits.ts';
import { type Holder, SharedRate, Shares } from '../limits/shares.ts';

/** The narrowest first. */
export const SCOPES = ['tab', 'room', 'address', 'server'] as const;
export type Scope = (typeof SCOPES)[number];

/**
 * An unused quota is kept this long, until its bucket has refilled. So a tab gains nothing by giving back all its
 * allocations for a moment.
 */
const KEPT_UNUSED_MS: Milliseconds = 10_000;

/** What one tab, room, address or server has used of the relay. All but a tab's are shared fairly by those inside. */
class Quota<Allocation> {
  readonly scope: Scope;
  readonly rate: TokenBucket | SharedRate;
  readonly allocations = new Shares<Allocation>();
  usedAt: Milliseconds;
  readonly #limit: RelayLimit;

  constructor(scope: Scope, limit: RelayLimit, now: Milliseconds) {
    this.scope = scope;
    this.rate = scope === 'tab' ? new TokenBucket(limit.rate, now) : new SharedRate(limit.rate, now);
    this.usedAt = now;
    this.#limit = limit;
  }

  get isFull(): boolean {
    return this.allocations.total >= this.#limit.allocations;
  }

  take(holder: Holder, cost: number, now: Milliseconds): boolean {
    return this.rate instanceof SharedRate ? this.rate.take(holder, cost, now) : this.rate.take(cost, now);
  }
}

/** A tab's part in a quota. */
export interface QuotaShare<Allocation> {
  readonly quota: Quota<Allocation>;
  readonly holder: Holder;
}

export class Quotas<Allocation> {
  readonly #limits: Readonly<Record<Scope, RelayLimit>>;
  readonly #byName = new Map<string, Quota<Allocation>>();

  constructor(limits: Readonly<Record<Scope, RelayLimit>>) {
    this.#limits = limits;
  }

  /** The narrowest first. A tab that sends too much is stopped by its own quota, and costs the others nothing more. */
  of(names: Readonly<Record<Scope, string>>, now: Milliseconds): readonly QuotaShare<Allocation>[] {
    return SCOPES.map((scope, level) => {
      const name = `${scope} ${names[scope]}`;
      const quota = this.#byName.get(name) ?? new Quota<Allocation>(scope, this.#limits[scope], now);
      this.#byName.set(name, quota);
      quota.usedAt = now;
      const narrower = SCOPES.slice(0, level).reverse();
      return { quota, holder: narrower.map((inner) => names[inner]) };
    });
  }

  sweep(now: Milliseconds): void {
    for (const [name, quota] of this.#byName) {
      if (quota.allocations.total > 0) quota.usedAt = now;
      else if (now - quota.usedAt > KEPT_UNUSED_MS) this.#byName.delete(name);
    }
  }
}

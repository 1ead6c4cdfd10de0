import type { Milliseconds } from '#src/node/vocabulary.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import type { RelayLimit } from '../limits/limits.ts';
import { type HolderPath, SharedRate, FairShares } from '../limits/shares.ts';

/**
 * The quotas of the TURN relay. Each allocation, and each of its bytes, counts against four: those of its browser tab,
 * its room, its IP address, and the whole server.
 */

/** The narrowest scope is first. */
export const SCOPES = ['tab', 'room', 'address', 'server'] as const;
export type QuotaScope = (typeof SCOPES)[number];

/**
 * An unused quota is kept this long, until its bucket has refilled. So a tab gains nothing by giving back all its
 * allocations for a moment.
 */
const KEEP_UNUSED_MS: Milliseconds = 10_000;

/**
 * What one tab, room, address or server has used of the relay. A room's quota is shared fairly among its tabs, an
 * address's among its rooms, and the server's among addresses.
 */
class Quota<Allocation> {
  readonly scope: QuotaScope;
  readonly rate: TokenBucket | SharedRate;
  readonly allocations = new FairShares<Allocation>();
  lastUsedAt: Milliseconds;
  readonly #limit: RelayLimit;

  constructor(scope: QuotaScope, limit: RelayLimit, now: Milliseconds) {
    this.scope = scope;
    this.rate = scope === 'tab' ? new TokenBucket(limit.rate, now) : new SharedRate(limit.rate, now);
    this.lastUsedAt = now;
    this.#limit = limit;
  }

  get isFull(): boolean {
    return this.allocations.total >= this.#limit.allocations;
  }

  take(holder: HolderPath, cost: number, now: Milliseconds): boolean {
    return this.rate instanceof SharedRate ? this.rate.take(holder, cost, now) : this.rate.take(cost, now);
  }
}

/** One of a tab's four quotas, and whom the tab counts as in that quota. */
export interface QuotaShare<Allocation> {
  readonly quota: Quota<Allocation>;
  /** The names of the narrower scopes, the widest first: `[room, tab]` in an address's quota. */
  readonly holder: HolderPath;
}

export class Quotas<Allocation> {
  readonly #limits: Readonly<Record<QuotaScope, RelayLimit>>;
  readonly #byName = new Map<string, Quota<Allocation>>();

  constructor(limits: Readonly<Record<QuotaScope, RelayLimit>>) {
    this.#limits = limits;
  }

  /**
   * A tab's four quotas, the narrowest first. So a tab that sends too much is stopped by its own quota, and costs the
   * others nothing more.
   *
   * @param names what identifies the tab, its room, its address and the server
   */
  sharesFor(names: Readonly<Record<QuotaScope, string>>, now: Milliseconds): readonly QuotaShare<Allocation>[] {
    return SCOPES.map((scope, level) => {
      const name = `${scope} ${names[scope]}`;
      const quota = this.#byName.get(name) ?? new Quota<Allocation>(scope, this.#limits[scope], now);
      this.#byName.set(name, quota);
      quota.lastUsedAt = now;
      const narrowerScopes = SCOPES.slice(0, level).reverse();
      return { quota, holder: narrowerScopes.map((narrowerScope) => names[narrowerScope]) };
    });
  }

  sweep(now: Milliseconds): void {
    for (const [name, quota] of this.#byName) {
      if (quota.allocations.total > 0) quota.lastUsedAt = now;
      else if (now - quota.lastUsedAt > KEEP_UNUSED_MS) this.#byName.delete(name);
    }
  }
}

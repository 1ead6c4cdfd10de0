import type { Milliseconds } from '#src/vocabulary.ts';
import { type RelayLimit, TokenBucket } from '../limits.ts';

export const SCOPES = ['tab', 'room', 'address', 'server'] as const;
export type Scope = (typeof SCOPES)[number];

/** Any bucket is full again by then, so giving back all allocations for a moment earns nothing. */
const KEPT_UNUSED_MS: Milliseconds = 10_000;

/** What one tab, room, address or server has used of the relay. */
export class Quota {
  readonly scope: Scope;
  readonly bucket: TokenBucket;
  allocations = 0;
  usedAt: Milliseconds;
  readonly #limit: RelayLimit;

  constructor(scope: Scope, limit: RelayLimit, now: Milliseconds) {
    this.scope = scope;
    this.bucket = new TokenBucket(limit.rate, now);
    this.usedAt = now;
    this.#limit = limit;
  }

  get isFull(): boolean {
    return this.allocations >= this.#limit.allocations;
  }
}

export class Quotas {
  readonly #limits: Readonly<Record<Scope, RelayLimit>>;
  readonly #byName = new Map<string, Quota>();

  constructor(limits: Readonly<Record<Scope, RelayLimit>>) {
    this.#limits = limits;
  }

  /** The narrowest first. A tab that sends too much is stopped by its own quota, and costs the others nothing more. */
  of(names: Readonly<Record<Scope, string>>, now: Milliseconds): readonly Quota[] {
    return SCOPES.map((scope) => {
      const name = `${scope} ${names[scope]}`;
      const quota = this.#byName.get(name) ?? new Quota(scope, this.#limits[scope], now);
      this.#byName.set(name, quota);
      quota.usedAt = now;
      return quota;
    });
  }

  sweep(now: Milliseconds): void {
    for (const [name, quota] of this.#byName) {
      if (quota.allocations > 0) quota.usedAt = now;
      else if (now - quota.usedAt > KEPT_UNUSED_MS) this.#byName.delete(name);
    }
  }
}

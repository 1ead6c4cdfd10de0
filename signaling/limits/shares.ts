import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Rate } from '#src/node/network/token-bucket.ts';

/**
 * Fair shares of a limited resource, such as connections or memory. Anybody may use what is free. When nothing
 * is, the largest holder gives way (max-min fairness).
 */

/**
 * Names a holder from the outside in, such as a subscriber, one of its rooms, and a tab in that room. Shares are
 * compared level by level, so more rooms or tabs get a subscriber nothing. All holders of a pool have as many names.
 */
export type Holder = readonly string[];

/** What one holder has, together with all holders inside it. */
class Account<Item> {
  amount = 0;
  readonly inner = new Map<string, Account<Item>>();
  /** Only the innermost accounts have items. The oldest is first. */
  readonly items = new Set<Item>();
}

interface Holding<Item> {
  readonly holder: Holder;
  /** From the whole pool's to the innermost. */
  readonly accounts: readonly Account<Item>[];
  amount: number;
}

const NOTHING: ReadonlySet<never> = new Set();

/** Counts what is held until it's given back, such as sockets, or bytes in queues. */
export class Shares<Item> {
  readonly #pool = new Account<Item>();
  readonly #holdings = new Map<Item, Holding<Item>>();

  get total(): number {
    return this.#pool.amount;
  }

  /** With the same array as before, this only changes the amount, which is quick. */
  set(item: Item, holder: Holder, amount = 1): void {
    const known = this.#holdings.get(item);
    const holding = known?.holder === holder ? known : this.#open(item, holder);
    for (const account of holding.accounts) account.amount += amount - holding.amount;
    holding.amount = amount;
  }

  delete(item: Item): void {
    const holding = this.#holdings.get(item);
    if (!holding) return;
    this.#holdings.delete(item);
    const { holder, accounts, amount } = holding;
    for (const account of accounts) account.amount -= amount;
    accounts.at(-1)!.items.delete(item);
    for (let level = holder.length; level > 0; level--) {
      const { inner, items } = accounts[level]!;
      if (inner.size + items.size === 0) accounts[level - 1]!.inner.delete(holder[level - 1]!);
    }
  }

  /** The items of the largest holder, the oldest first. */
  largest(): ReadonlySet<Item> {
    return itemsOfLargest(this.#pool);
  }

  /**
   * The items of the holder that gives way if `newcomer` wants one more, the oldest first. There are none if the
   * newcomer would then have more than that holder, because the two would take turns forever.
   */
  givingWayTo(newcomer: Holder): ReadonlySet<Item> {
    let shared = this.#pool;
    for (const name of newcomer) {
      const own = shared.inner.get(name);
      const largest = largestIn(shared);
      if (largest && largest.amount > (own?.amount ?? 0) + 1) return itemsOfLargest(largest);
      if (!own) break;
      shared = own;
    }
    return NOTHING;
  }

  #open(item: Item, holder: Holder): Holding<Item> {
    this.delete(item);
    const accounts = [this.#pool];
    for (const name of holder) {
      const { inner } = accounts.at(-1)!;
      if (!inner.has(name)) inner.set(name, new Account());
      accounts.push(inner.get(name)!);
    }
    accounts.at(-1)!.items.add(item);
    const holding = { holder, accounts, amount: 0 };
    this.#holdings.set(item, holding);
    return holding;
  }
}

function largestIn<Item>({ inner }: Account<Item>): Account<Item> | undefined {
  let largest: Account<Item> | undefined;
  for (const account of inner.values()) if (!largest || account.amount > largest.amount) largest = account;
  return largest;
}

function itemsOfLargest<Item>(account: Account<Item>): ReadonlySet<Item> {
  const largest = largestIn(account);
  return largest ? itemsOfLargest(largest) : account.items;
}

/** A holder that has asked for nothing for this long no longer makes the others' shares smaller. */
const ACTIVE_FOR_MS: Milliseconds = 5_000;

class Spender {
  readonly inner = new Map<string, Spender>();
  /** The tokens it has used of its own share. This falls at the rate at which that share is refilled. */
  spent = 0;
  askedAt: Milliseconds;

  constructor(now: Milliseconds) {
    this.askedAt = now;
  }
}

/**
 * A token bucket for everybody, such as for the relay's bytes. A holder that stays within its share is never refused.
 * If it finds the bucket empty, the bucket goes into debt, which those who want more than their share have to wait out.
 */
export class SharedRate {
  readonly #rate: Rate;
  readonly #all: Spender;
  #forgottenAt: Milliseconds;

  constructor(rate: Rate, now: Milliseconds) {
    this.#rate = rate;
    this.#all = new Spender(now);
    this.#forgottenAt = now;
  }

  take(holder: Holder, cost: number, now: Milliseconds): boolean {
    if (now - this.#forgottenAt > ACTIVE_FOR_MS) {
      this.#forgottenAt = now;
      forgetIdle(this.#all, now);
    }
    const { burst } = this.#rate;
    const all = this.#all;
    let own = all;
    let share = 1;
    this.#refill(all, share, now);
    for (const name of holder) {
      const { inner } = own;
      if (!inner.has(name)) inner.set(name, new Spender(now));
      own = inner.get(name)!;
      share /= inner.size;
      this.#refill(own, share, now);
    }
    if (all.spent + cost > burst && own.spent + cost > burst * share) return false;
    all.spent = Math.min(2 * burst, all.spent + cost);
    own.spent = Math.min(burst * share, own.spent + cost);
    return true;
  }

  #refill(spender: Spender, share: number, now: Milliseconds): void {
    const earned = (Math.max(0, now - spender.askedAt) / 1_000) * this.#rate.perSecond * share;
    spender.spent = Math.max(0, spender.spent - earned);
    spender.askedAt = now;
  }
}

function forgetIdle({ inner }: Spender, now: Milliseconds): void {
  for (const [name, spender] of inner) {
    if (now - spender.askedAt > ACTIVE_FOR_MS) inner.delete(name);
    else forgetIdle(spender, now);
  }
}

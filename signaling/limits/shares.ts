import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Rate } from '#src/node/network/token-bucket.ts';

/**
 * Hierarchical fair sharing of a limited resource, such as connections or memory. Anybody may use what is free. When
 * nothing is, the holder that has the most must give some up (max-min fairness).
 */

/**
 * Names a user of the resource by a path, such as an IP prefix, one of its rooms, and a tab in that room. Shares are
 * compared level by level, so an IP prefix gains nothing by opening more rooms or tabs. All paths for one resource have
 * the same length.
 */
export type HolderPath = readonly string[];

/** A node in the tree of holders. Its amount includes those of its children. */
class Account<Item> {
  amount = 0;
  readonly children = new Map<string, Account<Item>>();
  /** Only the leaves have items. The oldest is first. */
  readonly items = new Set<Item>();
}

interface Holding<Item> {
  readonly holder: HolderPath;
  /** The accounts along the holder's path, from the root to the leaf. */
  readonly accounts: readonly Account<Item>[];
  amount: number;
}

const NO_ITEMS: ReadonlySet<never> = new Set();

/** Counts what is held until it's given back, such as sockets, or bytes in queues. */
export class FairShares<Item> {
  readonly #root = new Account<Item>();
  readonly #holdings = new Map<Item, Holding<Item>>();

  get total(): number {
    return this.#root.amount;
  }

  /** Adds or updates an item. That's quick if `holder` is the very same array as last time. */
  set(item: Item, holder: HolderPath, amount = 1): void {
    const existing = this.#holdings.get(item);
    const holding = existing?.holder === holder ? existing : this.#addHolding(item, holder);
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
      const { children, items } = accounts[level]!;
      if (children.size + items.size === 0) accounts[level - 1]!.children.delete(holder[level - 1]!);
    }
  }

  /** Follows the largest account at each level, and returns the items of that leaf, the oldest first. */
  itemsOfLargestHolder(): ReadonlySet<Item> {
    return itemsOfLargest(this.#root);
  }

  /**
   * The items of the holder that must give one up if `newcomer` wants one more, the oldest first. There are none if the
   * newcomer would then have more than that holder, because the two would evict each other forever.
   */
  evictableFor(newcomer: HolderPath): ReadonlySet<Item> {
    let parent = this.#root;
    for (const name of newcomer) {
      const newcomersAccount = parent.children.get(name);
      const largest = largestChildOf(parent);
      if (largest && largest.amount > (newcomersAccount?.amount ?? 0) + 1) return itemsOfLargest(largest);
      if (!newcomersAccount) break;
      parent = newcomersAccount;
    }
    return NO_ITEMS;
  }

  #addHolding(item: Item, holder: HolderPath): Holding<Item> {
    this.delete(item);
    const accounts = [this.#root];
    for (const name of holder) {
      const { children } = accounts.at(-1)!;
      if (!children.has(name)) children.set(name, new Account());
      accounts.push(children.get(name)!);
    }
    accounts.at(-1)!.items.add(item);
    const holding = { holder, accounts, amount: 0 };
    this.#holdings.set(item, holding);
    return holding;
  }
}

function largestChildOf<Item>({ children }: Account<Item>): Account<Item> | undefined {
  let largest: Account<Item> | undefined;
  for (const account of children.values()) if (!largest || account.amount > largest.amount) largest = account;
  return largest;
}

function itemsOfLargest<Item>(account: Account<Item>): ReadonlySet<Item> {
  const largest = largestChildOf(account);
  return largest ? itemsOfLargest(largest) : account.items;
}

/** A holder that has asked for nothing for this long no longer makes the others' shares smaller. */
const ACTIVE_FOR_MS: Milliseconds = 5_000;

/** A node in the tree of holders that share a rate. */
class Spender {
  readonly children = new Map<string, Spender>();
  /** The tokens that this holder has used of its share. The count falls as that share is refilled. */
  spentTokens = 0;
  lastRequestAt: Milliseconds;

  constructor(now: Milliseconds) {
    this.lastRequestAt = now;
  }
}

/**
 * A token bucket that many holders share, such as for the relay's bytes. A holder that stays within its share is never
 * refused. If it finds the bucket empty, the bucket goes into debt, and holders that want more than their share must
 * wait until that is paid off.
 */
export class SharedRate {
  readonly #rate: Rate;
  readonly #root: Spender;
  #lastCleanupAt: Milliseconds;

  constructor(rate: Rate, now: Milliseconds) {
    this.#rate = rate;
    this.#root = new Spender(now);
    this.#lastCleanupAt = now;
  }

  take(holder: HolderPath, cost: number, now: Milliseconds): boolean {
    if (now - this.#lastCleanupAt > ACTIVE_FOR_MS) {
      this.#lastCleanupAt = now;
      forgetIdle(this.#root, now);
    }
    const { burst } = this.#rate;
    const root = this.#root;
    let spender = root;
    let share = 1;
    this.#refill(root, share, now);
    for (const name of holder) {
      const { children } = spender;
      if (!children.has(name)) children.set(name, new Spender(now));
      spender = children.get(name)!;
      share /= children.size;
      this.#refill(spender, share, now);
    }
    if (root.spentTokens + cost > burst && spender.spentTokens + cost > burst * share) return false;
    // The debt is limited to one burst.
    root.spentTokens = Math.min(2 * burst, root.spentTokens + cost);
    spender.spentTokens = Math.min(burst * share, spender.spentTokens + cost);
    return true;
  }

  #refill(spender: Spender, share: number, now: Milliseconds): void {
    const earned = (Math.max(0, now - spender.lastRequestAt) / 1_000) * this.#rate.perSecond * share;
    spender.spentTokens = Math.max(0, spender.spentTokens - earned);
    spender.lastRequestAt = now;
  }
}

function forgetIdle({ children }: Spender, now: Milliseconds): void {
  for (const [name, spender] of children) {
    if (now - spender.lastRequestAt > ACTIVE_FOR_MS) children.delete(name);
    else forgetIdle(spender, now);
  }
}

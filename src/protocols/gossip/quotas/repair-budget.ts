import type { Host } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { MAX_MESSAGE_BYTES } from '../messages.ts';

/**
 * Flow control for repairs. A liar that claims to lack everything looks just like a node with amnesia behind a link
 * that loses everything, so neither is refused. But repairs only flow freely while they arrive, as in TCP: a neighbour
 * confirms an item by no longer asking for it, and so earns the credit for more. One that confirms nothing, or has no
 * credit left, only gets a probe from time to time: the first item that it lacks.
 */

/** The credit of a new link. */
export const INITIAL_CREDIT_BYTES = 512 * 1024;

/** A confirmed item earns this many times its size, so a link can lose almost half, and a good link speeds up. */
const CREDIT_PER_CONFIRMED_BYTE = 2;

/** A repair of several messages only uses this share of the credit, because it may be lost. */
const MAX_CREDIT_SHARE = 0.25;

/** Each repair is also charged about the size of a frame's header, with the vector clock of a whole class. */
export const HEADER_BYTES = 400;

/** After this many repairs in a row of which nothing was confirmed, a neighbour only gets probes. */
export const MAX_FUTILE_REPAIRS = 4;

/** The least time before a probe. It leaves a healed link time to catch up within five seconds. */
export const PROBE_AFTER_MS: Milliseconds = 2_000;

interface Account<Item extends object> {
  creditBytes: number;
  futileCount: number;
  lastRepair: readonly Item[];
  lastRepairAt: Milliseconds;
  /** An item only earns credit once, however often the neighbour claims to have lost it. */
  readonly confirmed: WeakSet<Item>;
}

export class RepairBudget<Item extends object> {
  readonly #host: Pick<Host<never>, 'monotonic'>;
  readonly #bytesOf: (item: Item) => number;
  readonly #accounts = new Map<NodeId, Account<Item>>();

  constructor(host: Pick<Host<never>, 'monotonic'>, bytesOf: (item: Item) => number) {
    this.#host = host;
    this.#bytesOf = bytesOf;
  }

  /**
   * The first of the items that a neighbour says it lacks: as many as it may have now. The caller sends them.
   *
   * @param limitBytes a further limit of the caller's. Like the credit, it doesn't stop probes
   */
  grant(neighbour: NodeId, lacking: readonly Item[], limitBytes = Infinity): Item[] {
    const account = this.#accountOf(neighbour);
    const now = this.#host.monotonic();
    this.#confirm(account, new Set(lacking));
    const isStalled = account.futileCount >= MAX_FUTILE_REPAIRS || account.creditBytes === 0 || limitBytes <= 0;
    if (lacking.length === 0 || (isStalled && now - account.lastRepairAt < PROBE_AFTER_MS)) return [];
    const repair = isStalled ? lacking.slice(0, 1) : this.#spend(account, lacking, limitBytes);
    account.futileCount += 1;
    account.lastRepair = repair;
    account.lastRepairAt = now;
    return repair;
  }

  hasConfirmed(neighbour: NodeId, item: Item): boolean {
    return this.#accountOf(neighbour).confirmed.has(item);
  }

  /** Call it when a link closes. The neighbour may come back with amnesia. */
  forget(neighbour: NodeId): void {
    this.#accounts.delete(neighbour);
  }

  #confirm(account: Account<Item>, lacking: ReadonlySet<Item>): void {
    for (const item of account.lastRepair) {
      if (lacking.has(item) || account.confirmed.has(item)) continue;
      account.confirmed.add(item);
      account.creditBytes += CREDIT_PER_CONFIRMED_BYTE * this.#bytesOf(item);
      account.futileCount = 0;
    }
  }

  /** The last item may exceed the credit, so that no item is too large to be repaired. */
  #spend(account: Account<Item>, lacking: readonly Item[], limitBytes: number): Item[] {
    const { creditBytes } = account;
    const maxBytes = Math.max(MAX_CREDIT_SHARE * creditBytes, Math.min(creditBytes, MAX_MESSAGE_BYTES));
    const repair: Item[] = [];
    let bytes = 0;
    for (const item of lacking) {
      if (bytes >= Math.min(maxBytes, limitBytes)) break;
      bytes += this.#bytesOf(item);
      repair.push(item);
    }
    account.creditBytes = Math.max(0, creditBytes - bytes - HEADER_BYTES);
    return repair;
  }

  #accountOf(neighbour: NodeId): Account<Item> {
    const account = this.#accounts.get(neighbour) ?? {
      creditBytes: INITIAL_CREDIT_BYTES,
      futileCount: 0,
      lastRepair: [],
      lastRepairAt: 0,
      confirmed: new WeakSet(),
    };
    this.#accounts.set(neighbour, account);
    return account;
  }
}

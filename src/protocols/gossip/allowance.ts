import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** How much a neighbour may use in one go, and how much of that comes back each second. */
interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

/**
 * For messages that a neighbour can prompt at will, such as digests. The burst covers the rounds after a heal. In the
 * long run, a neighbour gets half as many as a node sends of its own accord.
 */
export const PROMPTED_MESSAGES: Rate = { burst: 16, perSecond: 0.5 };

/**
 * A sync that a node begins of its own accord gives its partner this many messages back. A node with few neighbours
 * syncs with each of them often, and a lossy link would otherwise use up their allowances.
 */
export const PROMPTS_PER_SYNC = 2;

/** A token bucket for each neighbour, which limits what that neighbour can make this node do. */
export class Allowance {
  readonly #host: Pick<Host<never>, 'monotonic'>;
  readonly #rate: Rate;
  /** When each bucket will be full again. A neighbour without an entry has a full one. */
  readonly #fullAt = new Map<NodeId, Milliseconds>();

  constructor(host: Pick<Host<never>, 'monotonic'>, rate = PROMPTED_MESSAGES) {
    this.#host = host;
    this.#rate = rate;
  }

  hasTokens(neighbour: NodeId): boolean {
    return this.#usedBy(neighbour) < this.#rate.burst;
  }

  /** Takes tokens, even more than are left. Returns false, and takes nothing, if none are left. */
  take(neighbour: NodeId, tokens = 1): boolean {
    const hasTokens = this.hasTokens(neighbour);
    if (hasTokens) this.charge(neighbour, tokens);
    return hasTokens;
  }

  /** Takes tokens for what has been done already. A negative number gives some back. */
  charge(neighbour: NodeId, tokens: number): void {
    const refillMs = (1_000 * (this.#usedBy(neighbour) + tokens)) / this.#rate.perSecond;
    this.#fullAt.set(neighbour, this.#host.monotonic() + refillMs);
  }

  forget(neighbour: NodeId): void {
    this.#fullAt.delete(neighbour);
  }

  #usedBy(neighbour: NodeId): number {
    const refillMs = (this.#fullAt.get(neighbour) ?? -Infinity) - this.#host.monotonic();
    return (Math.max(0, refillMs) * this.#rate.perSecond) / 1_000;
  }
}

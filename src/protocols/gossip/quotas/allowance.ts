import { type Rate, TokenBucket } from '../../../node/network/token-bucket.ts';
import type { Host } from '../../../node/runtime/host.ts';
import type { NodeId } from '../../../node/vocabulary.ts';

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
  readonly #buckets = new Map<NodeId, TokenBucket>();

  constructor(host: Pick<Host<never>, 'monotonic'>, rate = PROMPTED_MESSAGES) {
    this.#host = host;
    this.#rate = rate;
  }

  hasTokens(neighbour: NodeId): boolean {
    return this.#bucketOf(neighbour).refill(this.#host.monotonic()) > 0;
  }

  /** Takes tokens, even more than are left. Returns false, and takes nothing, if none are left. */
  take(neighbour: NodeId, tokens = 1): boolean {
    const hasTokens = this.hasTokens(neighbour);
    if (hasTokens) this.charge(neighbour, tokens);
    return hasTokens;
  }

  /** Takes tokens for what has been done already. A negative number gives some back. */
  charge(neighbour: NodeId, tokens: number): void {
    const bucket = this.#bucketOf(neighbour);
    bucket.refill(this.#host.monotonic());
    bucket.spend(tokens);
  }

  forget(neighbour: NodeId): void {
    this.#buckets.delete(neighbour);
  }

  #bucketOf(neighbour: NodeId): TokenBucket {
    const bucket = this.#buckets.get(neighbour) ?? new TokenBucket(this.#rate, this.#host.monotonic());
    this.#buckets.set(neighbour, bucket);
    return bucket;
  }
}

import type { ReplicaKey } from '../../../node/replica.ts';
import type { Host } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { MAX_MESSAGE_ITEMS } from '../messages.ts';

/** How long a node waits for a batch that it has asked for: far longer than a round trip on a busy Wi-Fi. */
export const GRAFT_TIMEOUT_MS: Milliseconds = 400;

/** Offers beyond these are ignored, so a neighbour that invents some can't crowd out the others'. */
const MAX_OFFERS_PER_NEIGHBOUR = 2 * MAX_MESSAGE_ITEMS;

/** A neighbour has this author's edits up to the `last` one. */
export interface Offer {
  readonly author: ReplicaKey;
  readonly last: number;
}

interface OpenOffer extends Offer {
  readonly from: NodeId;
  /** Null until this node has taken it up. */
  askedAt: Milliseconds | null;
}

interface Asking {
  isLacking(offer: Offer): boolean;
  ask(neighbour: NodeId, authors: ReplicaKey[]): void;
}

/**
 * Takes up neighbours' offers of batches (`plumtree.ts`). For each author, one neighbour is asked at a time, in the order
 * of their offers. So a batch arrives once, and a neighbour that doesn't deliver only delays it.
 */
export class OpenOffers {
  readonly #host: Pick<Host<never>, 'monotonic' | 'after'>;
  readonly #asking: Asking;
  /** In order of arrival. */
  #offers: OpenOffer[] = [];
  #isReviewScheduled = false;

  constructor(host: Pick<Host<never>, 'monotonic' | 'after'>, asking: Asking) {
    this.#host = host;
    this.#asking = asking;
  }

  receive(from: NodeId, offers: readonly Offer[]): void {
    const authors = new Set(this.#offers.flatMap((open) => (open.from === from ? open.author : [])));
    for (const offer of offers) {
      if (authors.size === MAX_OFFERS_PER_NEIGHBOUR) break;
      if (authors.has(offer.author) || !this.#asking.isLacking(offer)) continue;
      authors.add(offer.author);
      this.#offers.push({ ...offer, from, askedAt: null });
    }
    this.#review();
  }

  /** Forgets the offers that have been met or broken, and takes up the next ones. */
  #review(): void {
    const now = this.#host.monotonic();
    const isBroken = ({ askedAt }: OpenOffer) => askedAt !== null && now - askedAt >= GRAFT_TIMEOUT_MS;
    this.#offers = this.#offers.filter((offer) => this.#asking.isLacking(offer) && !isBroken(offer));
    const askedFor = new Set<ReplicaKey>();
    const authorsByNeighbour = new Map<NodeId, ReplicaKey[]>();
    for (const offer of this.#offers) {
      if (askedFor.has(offer.author)) continue;
      askedFor.add(offer.author);
      if (offer.askedAt !== null) continue;
      offer.askedAt = now;
      authorsByNeighbour.set(offer.from, [...(authorsByNeighbour.get(offer.from) ?? []), offer.author]);
    }
    for (const [neighbour, authors] of authorsByNeighbour) this.#asking.ask(neighbour, authors);
    if (this.#offers.length === 0 || this.#isReviewScheduled) return;
    this.#isReviewScheduled = true;
    this.#host.after(GRAFT_TIMEOUT_MS / 2, () => {
      this.#isReviewScheduled = false;
      this.#review();
    });
  }
}

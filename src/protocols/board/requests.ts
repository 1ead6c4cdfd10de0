import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_BATCH_ITEMS } from '../gossip/messages.ts';
import { replicaKeyOf, type Replica, type ReplicaKey } from '../../node/replica.ts';
import type { BoardMessage, BoardMessageOf } from './messages.ts';

/** How long a node waits for an edit that it has asked for: far longer than a round trip on a busy Wi-Fi. */
export const WANT_TIMEOUT_MS: Milliseconds = 400;

/** Offers beyond these are ignored, so a neighbour that invents some can't crowd out the others'. */
const MAX_OFFERS_PER_NEIGHBOUR = 2 * MAX_BATCH_ITEMS;

type OfferedCount = BoardMessageOf<'offer'>['counts'][number];

interface Offer {
  readonly from: NodeId;
  readonly count: OfferedCount;
  /** Null until this node has taken it up. */
  wantedAt: Milliseconds | null;
}

/**
 * Takes up neighbours' offers of edits (`spreading.ts`). For each author, one neighbour is asked at a time, in the order
 * of their offers. So an edit arrives once, and a neighbour that doesn't deliver only delays it.
 */
export class Requests {
  readonly #host: Pick<Host<BoardMessage>, 'monotonic' | 'after' | 'send'>;
  readonly #editCountOf: (author: Replica) => number;
  readonly #offersByAuthor = new Map<ReplicaKey, Offer[]>();
  #cancelTimer: Cancel | null = null;

  /** @param editCountOf how many of an author's edits this node has, or has no use for */
  constructor(
    host: Pick<Host<BoardMessage>, 'monotonic' | 'after' | 'send'>,
    editCountOf: (author: Replica) => number,
  ) {
    this.#host = host;
    this.#editCountOf = editCountOf;
  }

  stop(): void {
    this.#cancelTimer?.();
  }

  receiveOffer(from: NodeId, counts: readonly OfferedCount[]): void {
    const openCount = [...this.#offersByAuthor.values()].flat().filter((offer) => offer.from === from).length;
    for (const count of counts.filter(this.#isLacking).slice(0, MAX_OFFERS_PER_NEIGHBOUR - openCount)) {
      const key = replicaKeyOf({ node: count[0], incarnation: count[1] });
      const offers = this.#offersByAuthor.get(key) ?? [];
      if (offers.every((offer) => offer.from !== from))
        this.#offersByAuthor.set(key, [...offers, { from, count, wantedAt: null }]);
    }
    this.#review();
  }

  readonly #isLacking = ([node, incarnation, count]: OfferedCount): boolean =>
    count > this.#editCountOf({ node, incarnation });

  /** Forgets the offers that have been met or broken, and takes up the next ones. */
  #review(): void {
    const now = this.#host.monotonic();
    const isOpen = ({ count, wantedAt }: Offer) => this.#isLacking(count) && now - (wantedAt ?? now) < WANT_TIMEOUT_MS;
    const wantedByNeighbour = new Map<NodeId, OfferedCount[]>();
    for (const [key, offers] of this.#offersByAuthor) {
      const open = offers.filter(isOpen);
      const [first] = open;
      if (first === undefined) this.#offersByAuthor.delete(key);
      else this.#offersByAuthor.set(key, open);
      if (first?.wantedAt !== null) continue;
      const wanted = wantedByNeighbour.get(first.from) ?? [];
      if (wanted.length === MAX_BATCH_ITEMS) continue;
      first.wantedAt = now;
      wantedByNeighbour.set(first.from, [...wanted, first.count]);
    }
    for (const [neighbour, counts] of wantedByNeighbour) this.#host.send(neighbour, { type: 'want', counts });
    if (this.#offersByAuthor.size === 0) return;
    this.#cancelTimer ??= this.#host.after(WANT_TIMEOUT_MS / 2, () => {
      this.#cancelTimer = null;
      this.#review();
    });
  }
}

import { hasSeenAll } from '../../node/clocks/vector-clock.ts';
import type { ReplicaKey, VersionVector } from '../../node/replica.ts';
import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * Gossip brings every edit to every node, although each node only talks to its neighbours, and messages get lost.
 *
 * 1. Push. A node that makes an edit, or is pushed a new one, passes it on to its neighbours. That's fast, but an edit
 *    can get stuck at a lossy link or a partition.
 * 2. Anti-entropy (Demers and others, 1987). Once a second, a node sends one neighbour a digest, which says what it has
 *    seen. The neighbour answers with a repair: the edits that are missing. That's slow, but it misses nothing.
 * 3. Causal delivery (Birman, Schiper and Stephenson, 1991). An answer can overtake its question on another path. So an
 *    edit is held back until its causes have been delivered: the edits that its author had seen. If they take too
 *    long, it's dropped, and a repair brings it again together with them.
 *
 * Invariant: `log` has each batch once, after all of its causes. So the vector clock `seen` says exactly what's in it.
 */

/** Edits travel in batches: one or more consecutive edits of one author, who numbers them from 1. */
export interface Batch {
  readonly author: ReplicaKey;
  readonly first: number;
  readonly last: number;
  /** The edits that its author had seen, as a vector clock. */
  readonly causes: VersionVector;
}

/** A `routine` digest is the one of each second. A node sends a `catch-up` when it has reason to think it's behind. */
export type DigestOccasion = 'routine' | 'catch-up' | 'reply';

export type GossipMessage<B extends Batch> =
  | { readonly type: 'push'; readonly batch: B }
  | { readonly type: 'digest'; readonly seen: VersionVector; readonly occasion: DigestOccasion }
  | { readonly type: 'repair'; readonly batches: readonly B[] };

/** A batch, and how it has come. */
export interface Arrival<B extends Batch> {
  readonly batch: B;
  readonly from: NodeId;
  readonly isRepair: boolean;
}

/**
 * All that gossip needs of the world. In a tab, `stack.ts` in this folder provides it. That checks signatures on the way
 * in. On the way out, it saves bytes: it leaves out a push if the neighbour has the batch, or will get it from another.
 */
export interface GossipHost<B extends Batch> {
  neighbours(): readonly NodeId[];
  randomNeighbour(): NodeId | undefined;
  send(to: NodeId, message: GossipMessage<B>): void;
  after(delay: Milliseconds, callback: () => void): Cancel;
  /** Hands another author's batch to the application, such as the board. Returns false if it doesn't fit there. */
  deliver(arrival: Arrival<B>): boolean;
}

/** The time between two routine digests. Lost edits are found within a few of these. */
export const SYNC_PERIOD_MS: Milliseconds = 1_000;

/** How long a batch is held back before it's dropped. Its causes are usually a few hops behind at most, unless they're lost. */
export const MAX_HOLD_MS: Milliseconds = 300;

/** Whether a node that has `seen` this much has the author's earlier edits, and all of the batch's causes. */
export function isDeliverable(batch: Batch, seen: VersionVector): boolean {
  return (seen.get(batch.author) ?? 0) >= batch.first - 1 && hasSeenAll(seen, batch.causes);
}

export function hasSeen(seen: VersionVector, batch: Pick<Batch, 'author' | 'last'>): boolean {
  return (seen.get(batch.author) ?? 0) >= batch.last;
}

export class Gossip<B extends Batch> {
  readonly log: B[] = [];
  /** For each author, how many of its edits are in the log. */
  readonly seen = new Map<ReplicaKey, number>();
  /** The batches that wait for a cause, each with the function that cancels its timeout. */
  readonly heldBack = new Map<Arrival<B>, Cancel>();
  readonly #host: GossipHost<B>;
  #releaseTimer: Cancel | null = null;

  constructor(host: GossipHost<B>) {
    this.#host = host;
  }

  /** Starts anti-entropy, which goes on for as long as the node runs. */
  syncEverySecond(): void {
    this.#host.after(SYNC_PERIOD_MS, () => {
      const neighbour = this.#host.randomNeighbour();
      if (neighbour !== undefined) this.#sendDigest(neighbour, 'routine');
      this.syncEverySecond();
    });
  }

  /** A new link may lead to the other side of a partition that has just healed. */
  neighbourUp(neighbour: NodeId): void {
    this.#sendDigest(neighbour, 'catch-up');
  }

  /** Spreads a batch that this node has made. */
  publish(batch: B): void {
    this.append(batch);
    this.#push(batch, null);
  }

  append(batch: B): void {
    this.log.push(batch);
    this.seen.set(batch.author, batch.last);
  }

  receive(from: NodeId, message: GossipMessage<B>): void {
    switch (message.type) {
      case 'push':
        this.#receiveBatch({ batch: message.batch, from, isRepair: false });
        return;
      case 'digest':
        this.#receiveDigest(from, message.seen, message.occasion);
        return;
      case 'repair':
        for (const batch of message.batches) this.#receiveBatch({ batch, from, isRepair: true });
    }
  }

  /** The batches that a node lacks if it has `seen` this much. They're in the order of the log, so causes come first. */
  missingFrom(seen: VersionVector): B[] {
    return hasSeenAll(seen, this.seen) ? [] : this.log.filter((batch) => !hasSeen(seen, batch));
  }

  #push(batch: B, from: NodeId | null): void {
    for (const neighbour of this.#host.neighbours()) {
      if (neighbour !== from) this.#host.send(neighbour, { type: 'push', batch });
    }
  }

  #receiveBatch(arrival: Arrival<B>): void {
    const { batch, from, isRepair } = arrival;
    // A second copy ends here. Otherwise a batch would go round in circles for ever.
    if (hasSeen(this.seen, batch)) return;
    if (!isDeliverable(batch, this.seen)) return this.#holdBack(arrival);
    if (!this.#host.deliver(arrival)) return;
    this.append(batch);
    // A repair may be old news to everybody else, so it isn't pushed on. Those who lack it will send digests.
    if (!isRepair) this.#push(batch, from);
    // Held batches may have waited for this one. They get a step of their own, so that this sender isn't charged for them.
    if (this.heldBack.size > 0) this.#releaseTimer ??= this.#host.after(0, () => this.#releaseHeldBack());
  }

  #sendDigest(to: NodeId, occasion: DigestOccasion): void {
    this.#host.send(to, { type: 'digest', seen: this.seen, occasion });
  }

  #receiveDigest(from: NodeId, theirs: VersionVector, occasion: DigestOccasion): void {
    const missing = this.missingFrom(theirs);
    if (missing.length > 0) this.#host.send(from, { type: 'repair', batches: missing });
    // If the neighbour has something that this node lacks, a digest in reply gets that repaired, too.
    if (occasion !== 'reply' && !hasSeenAll(this.seen, theirs)) this.#sendDigest(from, 'reply');
  }

  #holdBack(arrival: Arrival<B>): void {
    const cancelTimeout = this.#host.after(MAX_HOLD_MS, () => {
      // The batch is dropped. Its sender has delivered it, so it has the causes too, and can repair them all.
      this.heldBack.delete(arrival);
      this.#sendDigest(arrival.from, 'catch-up');
    });
    this.heldBack.set(arrival, cancelTimeout);
  }

  #releaseHeldBack(): void {
    this.#releaseTimer = null;
    for (const [arrival, cancelTimeout] of this.heldBack) {
      if (!isDeliverable(arrival.batch, this.seen)) continue;
      cancelTimeout();
      this.heldBack.delete(arrival);
      this.#receiveBatch(arrival);
    }
  }
}

import { MAX_REPLICAS, type ReplicaKey, replicaKeyOf, type VersionVector } from '../../../node/replica.ts';
import type { Host } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { bytesOf, splitIntoMessages, type WireBatch } from '../messages.ts';

/** How long edits are collected into one message. It's too short to notice, but a burst of edits fits into it. */
export const SEND_WINDOW_MS: Milliseconds = 20;

interface Sending {
  /** Called before each flush, to queue this node's own edits. They come last, because they may depend on the others. */
  beforeFlush(): void;
  push(to: NodeId, batches: WireBatch[]): void;
  offer(to: NodeId, batches: WireBatch[]): void;
}

/**
 * The queue of pushes and offers. After a pause, a batch leaves at once. Those that follow within `SEND_WINDOW_MS` leave together,
 * because a message and a signature cost more than most edits. A neighbour isn't sent what it's known to have by then.
 */
export class SendWindow {
  readonly #host: Pick<Host<never>, 'monotonic' | 'after'>;
  readonly #sending: Sending;
  readonly #queues = new Map<NodeId, { readonly push: WireBatch[]; readonly offer: WireBatch[] }>();
  /** What each neighbour has, known from the messages that it sends anyway. */
  readonly #seenByNeighbour = new Map<NodeId, Map<ReplicaKey, number>>();
  #endsAt: Milliseconds = -Infinity;
  #isFlushScheduled = false;

  constructor(host: Pick<Host<never>, 'monotonic' | 'after'>, sending: Sending) {
    this.#host = host;
    this.#sending = sending;
  }

  get isEmpty(): boolean {
    return this.#queues.size === 0;
  }

  queue(to: NodeId, how: 'push' | 'offer', batch: WireBatch): void {
    const queue = this.#queues.get(to) ?? { push: [], offer: [] };
    this.#queues.set(to, queue);
    queue[how].push(batch);
  }

  /** Makes the next flush wait for a whole window, even after a pause. */
  beginWindow(): void {
    this.#endsAt = this.#host.monotonic() + SEND_WINDOW_MS;
  }

  /** Flushes now, or when the window ends. */
  flushSoon(): void {
    if (this.#isFlushScheduled) return;
    const waitMs = this.#endsAt - this.#host.monotonic();
    if (waitMs <= 0) return this.#flushAndBeginWindow();
    this.#isFlushScheduled = true;
    this.#host.after(waitMs, () => {
      this.#isFlushScheduled = false;
      this.#flushAndBeginWindow();
    });
  }

  flush(): void {
    this.#sending.beforeFlush();
    for (const [to, { push, offer }] of this.#queues) {
      const seen = this.#seenByNeighbour.get(to);
      const mayLack = (batch: WireBatch) => batch.last > (seen?.get(replicaKeyOf(batch)) ?? 0);
      for (const part of splitIntoMessages(push.filter(mayLack), bytesOf)) this.#sending.push(to, part);
      for (const part of splitIntoMessages(offer.filter(mayLack), () => 0)) this.#sending.offer(to, part);
    }
    this.#queues.clear();
  }

  /** A digest lists everything that the neighbour has. */
  noteDigest(neighbour: NodeId, seen: VersionVector): void {
    this.#seenByNeighbour.set(neighbour, new Map(seen));
  }

  /** A neighbour that has sent or offered an edit has all of that author's earlier ones, too. */
  noteHas(neighbour: NodeId, author: ReplicaKey, number: number): void {
    const seen = this.#seenByNeighbour.get(neighbour) ?? new Map<ReplicaKey, number>();
    this.#seenByNeighbour.set(neighbour, seen);
    // Nothing has been verified yet, so the author may be invented.
    if (seen.size >= MAX_REPLICAS) seen.clear();
    seen.set(author, Math.max(number, seen.get(author) ?? 0));
  }

  forget(neighbour: NodeId): void {
    this.#seenByNeighbour.delete(neighbour);
    this.#queues.delete(neighbour);
  }

  #flushAndBeginWindow(): void {
    this.flush();
    this.beginWindow();
  }
}

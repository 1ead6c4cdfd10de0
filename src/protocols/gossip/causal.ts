import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { MAX_SOURCES, type GossipMessage, type Past } from './messages.ts';
import { type Broadcast, type BroadcastStore, idOf, missing, NO_NUMBERS, sourceKey } from './store.ts';

/**
 * Causal delivery holds a broadcast back until everything that its origin had delivered before it has been delivered
 * here. Each carries that whole past, one number for each source, so a node can check it whatever else got lost.
 * CAUSAL-3 to CAUSAL-8 are in README.md.
 */

/**
 * The longest that a broadcast is held back. That's enough to fetch its missing causes, or to find out that nobody has
 * them.
 */
export const MAX_HELD_MS: Milliseconds = 10_000;

/**
 * Room for a burst of a whole class that waits for one lost broadcast. When the queue is full, its oldest broadcast is
 * delivered.
 */
export const MAX_HELD = 1_024;
export const MAX_HELD_BYTES = 8 * 1024 * 1024;

export type ArrivalPath = 'origin' | 'eager' | 'graft' | 'repair';

export interface HoldBackResult {
  readonly heldMs: Milliseconds;
  /** The broadcast was delivered although some of its causal past is missing. */
  readonly outOfOrder: boolean;
}

interface Held {
  readonly broadcast: Broadcast;
  readonly by: ArrivalPath;
  readonly since: Milliseconds;
  /** The queue has given up waiting for this broadcast's causes. */
  isForced: boolean;
}

export class HoldBackQueue {
  private readonly host: Host<GossipMessage>;
  private readonly store: BroadcastStore;
  private readonly deliver: (broadcast: Broadcast, by: ArrivalPath, waited: HoldBackResult) => void;
  private readonly held = new Set<Held>();
  /** By source: the sequence number up to which this node has stopped waiting for missing broadcasts. */
  private readonly waived = new Map<string, number>();
  private isDelivering = false;
  private bytes = 0;
  private cancel: Cancel | null = null;

  constructor(host: Host<GossipMessage>, store: BroadcastStore, deliver: HoldBackQueue['deliver']) {
    this.host = host;
    this.store = store;
    this.deliver = deliver;
  }

  get size(): number {
    return this.held.size;
  }

  take(broadcast: Broadcast, by: ArrivalPath): void {
    const held = { broadcast, by, since: this.host.monotonic(), isForced: false };
    this.held.add(held);
    this.bytes += broadcast.bytes;
    const cause = this.blockerOf(held);
    if (cause === undefined) return this.deliverReady();
    this.host.record('held', { id: idOf(broadcast), from: broadcast.origin, for: cause });
    while (this.held.size > MAX_HELD || this.bytes > MAX_HELD_BYTES) this.forceOldest();
    this.armTimeout();
  }

  /** Delivers all held broadcasts that no longer wait for anything. Each delivery may unblock others. */
  deliverReady(): void {
    // A listener may broadcast, which must not deliver in the middle of another delivery.
    if (this.isDelivering) return;
    this.isDelivering = true;
    try {
      for (let next = this.firstReady(); next !== undefined; next = this.firstReady()) {
        const { broadcast, by, since } = next;
        this.held.delete(next);
        this.bytes -= broadcast.bytes;
        const outOfOrder = pastOf(broadcast).some((past) => this.isUnmet(past));
        this.deliver(broadcast, by, { heldMs: this.host.monotonic() - since, outOfOrder });
      }
    } finally {
      this.isDelivering = false;
    }
  }

  stop(): void {
    this.cancel?.();
    this.cancel = null;
    for (const held of this.held) held.isForced = true;
    this.deliverReady();
  }

  private firstReady(): Held | undefined {
    for (const held of this.held) if (this.blockerOf(held) === undefined) return held;
    return undefined;
  }

  /** The key of a source whose broadcasts this one is still waiting for. */
  private blockerOf({ broadcast, by, isForced }: Held): string | undefined {
    // This node's own broadcast never waits, because the node has delivered all of its causes.
    if (isForced || by === 'origin') return undefined;
    const cause = pastOf(broadcast).find((past) => {
      const delivered = this.store.source(past)?.delivered ?? NO_NUMBERS;
      const first = (this.waived.get(sourceKey(past)) ?? 0) + 1;
      return missing(delivered, { first, last: past.upTo }).length > 0;
    });
    return cause && sourceKey(cause);
  }

  private isUnmet(past: Past): boolean {
    return (this.store.source(past)?.delivered.upTo ?? 0) < past.upTo;
  }

  /**
   * Stops waiting for the causes of the oldest held broadcast. Other held broadcasts stop waiting for those causes,
   * too.
   */
  private forceOldest(): void {
    const oldest: Held = this.held.values().next().value!;
    oldest.isForced = true;
    for (const past of pastOf(oldest.broadcast).filter((each) => this.isUnmet(each))) {
      const key = sourceKey(past);
      const waived = Math.max(past.upTo, this.waived.get(key) ?? 0);
      this.waived.delete(key);
      if (this.waived.size === MAX_SOURCES) this.waived.delete(this.waived.keys().next().value!);
      this.waived.set(key, waived);
    }
    this.deliverReady();
  }

  private armTimeout(): void {
    const [oldest] = this.held;
    if (oldest === undefined || this.cancel !== null) return;
    this.cancel = this.host.after(Math.max(0, this.remainingMs(oldest)), () => {
      this.cancel = null;
      // A timer may be early by a rounding error.
      for (let [next] = this.held; next && this.remainingMs(next) < 1; [next] = this.held) this.forceOldest();
      this.armTimeout();
    });
  }

  private remainingMs({ since }: Held): Milliseconds {
    return since + MAX_HELD_MS - this.host.monotonic();
  }
}

/** The past of this node's next broadcast. */
export function deliveredPast(store: BroadcastStore): Past[] {
  return [...store.sources()].flatMap(({ origin, incarnation, delivered: { newest } }) =>
    store.isOwn({ origin, incarnation }) || newest === 0 ? [] : [{ origin, incarnation, upTo: newest }],
  );
}

/** A broadcast's causal past, beginning with its origin's own earlier broadcasts. */
function pastOf({ origin, incarnation, sequence, after }: Broadcast): readonly Past[] {
  return sequence === 1 ? after : [{ origin, incarnation, upTo: sequence - 1 }, ...after];
}

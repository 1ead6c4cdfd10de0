import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_SOURCES, type GossipMessage, type SourcePrefix } from './messages.ts';
import { type Broadcast, type BroadcastStore, broadcastIdOf, missingRanges, NO_NUMBERS, sourceKey } from './store.ts';

/**
 * Causal delivery holds a broadcast back until everything that its origin had delivered before it has been delivered
 * here. Each broadcast carries that causal past as a version vector: for each source (one incarnation of one node), a
 * prefix, which stands for that source's broadcasts from 1 `upTo` a sequence number.
 */

/** The longest that a broadcast is held back: enough to fetch its missing causes, or to find that nobody has them. */
export const MAX_HELD_MS: Milliseconds = 10_000;

/** Room for a whole class's burst that waits for one lost broadcast. A full queue delivers its oldest broadcast. */
export const MAX_HELD_BROADCASTS = 1_024;
export const MAX_HELD_BYTES = 8 * 1024 * 1024;

/** A broadcast is the node's own, or came by Plumtree's eager push, in reply to a graft, or by anti-entropy. */
export type ArrivalPath = 'origin' | 'eager' | 'graft' | 'repair';

export interface HoldBackResult {
  /** How long the broadcast has waited for its causes. */
  readonly heldMs: Milliseconds;
  /** The broadcast was delivered although some of its causal past is missing. */
  readonly outOfOrder: boolean;
}

interface HeldBroadcast {
  readonly broadcast: Broadcast;
  readonly arrival: ArrivalPath;
  readonly since: Milliseconds;
  /** The queue has given up waiting for this broadcast's causes. */
  isForced: boolean;
}

type Deliver = (broadcast: Broadcast, arrival: ArrivalPath, result: HoldBackResult) => void;

export class HoldBackQueue {
  readonly #host: Host<GossipMessage>;
  readonly #store: BroadcastStore;
  readonly #deliver: Deliver;
  readonly #held = new Set<HeldBroadcast>();
  /** By source: the sequence number up to which this node has stopped waiting for missing broadcasts. */
  readonly #waivedUpTo = new Map<string, number>();
  #isDelivering = false;
  #bytes = 0;
  #cancelTimeout: Cancel | null = null;

  constructor(host: Host<GossipMessage>, store: BroadcastStore, deliver: Deliver) {
    this.#host = host;
    this.#store = store;
    this.#deliver = deliver;
  }

  get size(): number {
    return this.#held.size;
  }

  add(broadcast: Broadcast, arrival: ArrivalPath): void {
    const held = { broadcast, arrival, since: this.#host.monotonic(), isForced: false };
    this.#held.add(held);
    this.#bytes += broadcast.bytes;
    const cause = this.#blockerOf(held);
    if (cause === undefined) return this.deliverReady();
    // The event reads: held, waiting `for` a broadcast of that source.
    this.#host.record('held', { id: broadcastIdOf(broadcast), from: broadcast.origin, for: cause });
    while (this.#held.size > MAX_HELD_BROADCASTS || this.#bytes > MAX_HELD_BYTES) this.#forceOldest();
    this.#armTimeout();
  }

  /** Delivers all held broadcasts that no longer wait for anything. Each delivery may unblock others. */
  deliverReady(): void {
    // A listener may broadcast, which must not deliver in the middle of another delivery.
    if (this.#isDelivering) return;
    this.#isDelivering = true;
    try {
      for (let next = this.#firstReady(); next !== undefined; next = this.#firstReady()) {
        const { broadcast, arrival, since } = next;
        this.#remove(next);
        const outOfOrder = causesOf(broadcast).some((prefix) => this.#isUndelivered(prefix));
        this.#deliver(broadcast, arrival, { heldMs: this.#host.monotonic() - since, outOfOrder });
      }
    } finally {
      this.#isDelivering = false;
    }
  }

  /** Drops the held broadcasts of an origin that the store has forgotten, and delivers those that waited for it. */
  forgetOrigin(origin: NodeId): void {
    for (const held of this.#held) if (held.broadcast.origin === origin) this.#remove(held);
    this.deliverReady();
  }

  stop(): void {
    this.#cancelTimeout?.();
    this.#cancelTimeout = null;
    for (const held of this.#held) held.isForced = true;
    this.deliverReady();
  }

  #remove(held: HeldBroadcast): void {
    this.#held.delete(held);
    this.#bytes -= held.broadcast.bytes;
  }

  #firstReady(): HeldBroadcast | undefined {
    for (const held of this.#held) if (this.#blockerOf(held) === undefined) return held;
    return undefined;
  }

  /** The key of a source whose broadcasts this one is still waiting for. Undefined if it's ready for delivery. */
  #blockerOf({ broadcast, arrival, isForced }: HeldBroadcast): string | undefined {
    // This node's own broadcast never waits, because the node has delivered all of its causes.
    if (isForced || arrival === 'origin') return undefined;
    const cause = causesOf(broadcast).find((prefix) => {
      const source = this.#store.source(prefix);
      // A forgotten source's broadcasts are refused, so they will never come.
      if (source === undefined && this.#store.isForgotten(prefix)) return false;
      const delivered = source?.delivered ?? NO_NUMBERS;
      const first = (this.#waivedUpTo.get(sourceKey(prefix)) ?? 0) + 1;
      return missingRanges(delivered, { first, last: prefix.upTo }).length > 0;
    });
    return cause && sourceKey(cause);
  }

  #isUndelivered(prefix: SourcePrefix): boolean {
    return (this.#store.source(prefix)?.delivered.upTo ?? 0) < prefix.upTo;
  }

  /** Makes the oldest held broadcast, and all others, stop waiting for the oldest one's causes. */
  #forceOldest(): void {
    const oldest: HeldBroadcast = this.#held.values().next().value!;
    oldest.isForced = true;
    for (const prefix of causesOf(oldest.broadcast).filter((each) => this.#isUndelivered(each))) {
      const key = sourceKey(prefix);
      const waived = Math.max(prefix.upTo, this.#waivedUpTo.get(key) ?? 0);
      this.#waivedUpTo.delete(key);
      if (this.#waivedUpTo.size === MAX_SOURCES) this.#waivedUpTo.delete(this.#waivedUpTo.keys().next().value!);
      this.#waivedUpTo.set(key, waived);
    }
    this.deliverReady();
  }

  #armTimeout(): void {
    const [oldest] = this.#held;
    if (oldest === undefined || this.#cancelTimeout !== null) return;
    this.#cancelTimeout = this.#host.after(Math.max(0, this.#remainingMs(oldest)), () => {
      this.#cancelTimeout = null;
      // A timer may be early by a rounding error.
      for (let [next] = this.#held; next && this.#remainingMs(next) < 1; [next] = this.#held) this.#forceOldest();
      this.#armTimeout();
    });
  }

  #remainingMs({ since }: HeldBroadcast): Milliseconds {
    return since + MAX_HELD_MS - this.#host.monotonic();
  }
}

/** The causal past of this node's next broadcast: the newest broadcast that it has delivered from each other source. */
export function deliveredPrefixes(store: BroadcastStore): SourcePrefix[] {
  return [...store.sources()].flatMap(({ origin, incarnation, delivered: { newest } }) =>
    store.isOwn({ origin, incarnation }) || newest === 0 ? [] : [{ origin, incarnation, upTo: newest }],
  );
}

/** A broadcast's causal past, beginning with its origin's own earlier broadcasts. */
function causesOf({ origin, incarnation, sequence, causes }: Broadcast): readonly SourcePrefix[] {
  return sequence === 1 ? causes : [{ origin, incarnation, upTo: sequence - 1 }, ...causes];
}

import { DEFAULT_CHOICES, type RoomChoices } from '../../room/choices.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { assertFit, copyJson } from '../../node/wire/schema.ts';
import { AntiEntropy } from './anti-entropy.ts';
import { deliveredPast, HoldBackQueue, type ArrivalPath, type HoldBackResult } from './causal.ts';
import {
  gossipSchema,
  MAX_HOPS,
  MAX_PAYLOAD_BYTES,
  inParts,
  MAX_BATCH_BYTES,
  type GossipMessage,
  type Kind,
  type SentBroadcast,
} from './messages.ts';
import { type Broadcast, BroadcastStore, idOf, signedTextOf, toWire } from './store.ts';
import { Plumtree } from './plumtree.ts';

/**
 * Reliable broadcast. Plumtree (`plumtree.ts`) pushes each broadcast along a spanning tree, anti-entropy repairs what the
 * tree missed, and a hold-back queue (`causal.ts`) can add causal order.
 *
 * Invariant: an incarnation delivers each broadcast at most once.
 */

export interface Delivery extends HoldBackResult {
  readonly id: string;
  /** The origin, however many others passed it on. */
  readonly from: NodeId;
  readonly payload: Json;
  readonly stamp: Json | undefined;
  /** How many links it came over; 0 at its origin. */
  readonly hops: number;
  /** Whether it was pushed, requested after a hint, or repaired by anti-entropy. */
  readonly by: ArrivalPath;
}

export type GossipChoices = Pick<RoomChoices, 'antiEntropy' | 'causal'>;

/** The least time between two pushes. A broadcast at a person's pace leaves at once, and a burst is batched. */
export const PUSH_GAP_MS: Milliseconds = 10;

export class Gossip implements Protocol<GossipMessage> {
  private readonly host: Host<GossipMessage>;
  private readonly store: BroadcastStore;
  private readonly tree: Plumtree;
  private readonly antiEntropy: AntiEntropy;
  /** Null while causal delivery is off. */
  private holdBack: HoldBackQueue | null = null;
  private choices: GossipChoices = DEFAULT_CHOICES;
  private readonly listeners = new Set<(delivery: Delivery) => void>();
  private queue: Queued[] = [];
  private lastPushAt: Milliseconds = -Infinity;
  private cancelPushTimer: Cancel | null = null;
  private isRunning = false;
  private broadcasts = 0;
  private delivered = 0;
  private duplicates = 0;
  private refused = 0;

  constructor(host: Host<GossipMessage>) {
    const store = new BroadcastStore(host.self, host.incarnation, () => host.neighbours());
    this.host = host;
    this.store = store;
    this.antiEntropy = new AntiEntropy(host, store, ({ origin, incarnation, count }) => {
      host.record('missed', { from: origin, incarnation, count });
      this.holdBack?.deliverReady();
    });
    this.tree = new Plumtree({
      host,
      store,
      isBackedUp: () => this.antiEntropy.isRunning,
      push: (broadcast, to, announcedRecipients) => this.push(broadcast, to, announcedRecipients),
    });
  }

  start(): void {
    this.isRunning = true;
    this.use(this.choices);
  }

  /** Applies the teacher's choices. Changing them at any time loses and duplicates nothing. */
  use(choices: GossipChoices): void {
    this.choices = choices;
    if (!this.isRunning) return;
    const { antiEntropy, causal } = choices;
    if (antiEntropy && !this.antiEntropy.isRunning) this.antiEntropy.start();
    if (!antiEntropy) this.antiEntropy.stop();
    if (causal) {
      this.holdBack ??= new HoldBackQueue(this.host, this.store, (...all) => this.deliver(...all));
      return;
    }
    this.holdBack?.stop();
    this.holdBack = null;
  }

  /** To everyone, this node included. Throws `UnfitPayload`. */
  broadcast(payload: Json, stamp?: Json): { readonly id: string } {
    assertFit(payload, MAX_PAYLOAD_BYTES, 'a broadcast');
    const { self: origin, incarnation } = this.host;
    const sequence = ++this.broadcasts;
    const after = this.holdBack === null ? [] : deliveredPast(this.store);
    const content = { origin, incarnation, sequence, payload: copyJson(payload), after, ...(stamp && { stamp }) };
    const own = { ...content, proof: this.host.sign(signedTextOf(content)), hops: 0 };
    const broadcast = this.store.add(own, null)!;
    this.tree.receiveNew(broadcast, 'origin', null, []);
    this.antiEntropy.noteActivity();
    this.deliverOrHold(broadcast, 'origin');
    return { id: idOf(broadcast) };
  }

  receive(from: NodeId, message: GossipMessage): void {
    switch (message.type) {
      case 'tell':
        this.acceptAll(from, message.how, message.broadcasts);
        return;
      case 'graft':
        for (const part of inParts(this.store.keptOf(message.runs), ({ bytes }) => bytes))
          this.sendBroadcasts(
            from,
            'graft',
            part.map((each) => toWire(each)),
          );
        return this.tree.receive(from, message);
      case 'have':
      case 'prune':
        return this.tree.receive(from, message);
      case 'summary':
      case 'digest':
        return this.antiEntropy.receiveComparison(from, message);
      case 'want':
        return this.antiEntropy.receiveWant(from, message.runs);
      case 'repair': {
        const news = this.acceptAll(from, 'repair', message.broadcasts);
        return this.antiEntropy.receiveRepair(from, message, news);
      }
    }
  }

  neighbourUp(id: NodeId): void {
    this.tree.links.neighbourUp();
    this.antiEntropy.neighbourUp(id);
  }

  neighbourDown(id: NodeId): void {
    this.tree.neighbourDown(id);
    this.antiEntropy.neighbourDown(id);
  }

  resumed(): void {
    this.antiEntropy.resumed();
  }

  onDeliver(listener: (delivery: Delivery) => void): Cancel {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** The neighbours that get an origin's broadcasts from this node. */
  eagerPeers(origin: NodeId): readonly NodeId[] {
    return this.tree.links.eagerPeers(origin);
  }

  inspect() {
    const { delivered, duplicates, refused, store, holdBack } = this;
    return { delivered, duplicates, refused, ...store.size, held: holdBack?.size ?? 0 };
  }

  /** @returns how many of them were new */
  private acceptAll(from: NodeId, how: Kind<'tell'>['how'] | 'repair', broadcasts: readonly SentBroadcast[]): number {
    const newCount = broadcasts.filter((sent) => this.accept(from, how, sent)).length;
    this.tree.flushPrunes();
    if (newCount > 0) this.antiEntropy.noteActivity();
    return newCount;
  }

  private accept(from: NodeId, how: ArrivalPath, sent: SentBroadcast): boolean {
    const { store } = this;
    if (store.hasHeard(sent)) {
      this.duplicates += 1;
      if (how === 'eager') this.tree.receiveDuplicate(store.get(sent), sent, from);
      return false;
    }
    const { told: _told, ...rest } = sent;
    const copy = { ...rest, hops: Math.min(sent.hops + 1, MAX_HOPS) };
    // The link proves who its origin is, and checking a signature takes milliseconds.
    const isDirect = from === sent.origin;
    const isAuthentic =
      !store.isOwn(sent) && (isDirect || this.host.hasSigned(sent.origin, signedTextOf(sent), sent.proof));
    const broadcast = isAuthentic ? store.add(copy, how === 'repair' ? null : from, !isDirect) : null;
    if (broadcast === null) {
      this.refused += 1;
      return false;
    }
    this.tree.receiveNew(broadcast, how, from, sent.told);
    this.deliverOrHold(broadcast, how);
    return true;
  }

  /** Pushes at once, or in the next batch if the last push has only just left. */
  private push(broadcast: Broadcast, to: readonly NodeId[], announcedRecipients: readonly NodeId[]): void {
    if (to.length === 0) return;
    const { bytes } = broadcast;
    if (this.queue.reduce((sum, queued) => sum + queued.bytes, bytes) > MAX_BATCH_BYTES) this.flushPushes();
    this.queue.push({ sent: toWire(broadcast, announcedRecipients), bytes, to });
    const wait = this.lastPushAt + PUSH_GAP_MS - this.host.monotonic();
    if (wait <= 0) this.flushPushes();
    else this.cancelPushTimer ??= this.host.after(wait, () => this.flushPushes());
  }

  private flushPushes(): void {
    const { queue } = this;
    this.queue = [];
    this.lastPushAt = this.host.monotonic();
    this.cancelPushTimer?.();
    this.cancelPushTimer = null;
    for (const id of new Set(queue.flatMap(({ to }) => to)))
      for (const part of inParts(
        queue.filter(({ to }) => to.includes(id)),
        ({ bytes }) => bytes,
      ))
        this.sendBroadcasts(
          id,
          'eager',
          part.map(({ sent }) => sent),
        );
  }

  private sendBroadcasts(to: NodeId, how: Kind<'tell'>['how'], broadcasts: SentBroadcast[]): void {
    this.host.send(to, { type: 'tell', how, broadcasts });
  }

  private deliverOrHold(broadcast: Broadcast, by: ArrivalPath): void {
    if (this.holdBack === null) this.deliver(broadcast, by, { heldMs: 0, outOfOrder: false });
    else this.holdBack.take(broadcast, by);
  }

  private deliver(broadcast: Broadcast, by: ArrivalPath, waited: HoldBackResult): void {
    const { origin: from, sequence, hops, payload, stamp } = broadcast;
    const id = idOf(broadcast);
    const { heldMs, outOfOrder } = waited;
    this.delivered += 1;
    this.store.source(broadcast)?.delivered.add(sequence);
    this.host.record('deliver', { id, from, hops, by, heldMs });
    if (outOfOrder) this.host.record('overdue', { id, from, heldMs });
    for (const listener of this.listeners) listener({ id, from, payload, stamp, hops, by, ...waited });
  }
}

interface Queued {
  readonly sent: SentBroadcast;
  readonly bytes: number;
  readonly to: readonly NodeId[];
}

export const gossip: ProtocolDefinition<GossipMessage, Gossip> = {
  name: 'gossip',
  version: 8,
  schema: gossipSchema,
  lane: 'stream',
  create: (host) => new Gossip(host),
};

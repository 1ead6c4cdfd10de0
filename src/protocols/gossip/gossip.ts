import { DEFAULT_OPTIONS, type ProtocolOptions } from '../../room/protocol-options.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { isJson } from '../../node/wire/schema.ts';
import { AntiEntropy } from './anti-entropy.ts';
import { deliveredPrefixes, HoldBackQueue, type ArrivalPath, type HoldBackResult } from './causal.ts';
import {
  gossipSchema,
  MAX_HOPS,
  MAX_PAYLOAD_BYTES,
  splitIntoMessages,
  MAX_BATCH_BYTES,
  type GossipMessage,
  type GossipMessageOf,
  type WireBroadcast,
} from './messages.ts';
import { type Broadcast, BroadcastStore, broadcastIdOf, signedTextOf, toWire } from './store.ts';
import { Plumtree } from './plumtree.ts';
import { RepairBudget } from './repair-budget.ts';
import { Signatures, stableCopyOf } from './signatures.ts';

/**
 * Reliable broadcast. Plumtree (`plumtree.ts`) pushes each broadcast along a spanning tree, anti-entropy repairs what
 * the tree missed, and a hold-back queue (`causal.ts`) can add causal order.
 *
 * Invariant: an incarnation delivers each broadcast at most once.
 */

export interface Delivery extends HoldBackResult {
  readonly id: string;
  /** The node that first broadcast it, however many others passed it on. */
  readonly from: NodeId;
  readonly payload: Json;
  /** Metadata that the origin has added to the payload, such as a vector clock. */
  readonly stamp: Json | undefined;
  /** How many links it came over; 0 at its origin. */
  readonly hops: number;
  /** Whether it's this node's own, or was pushed, requested by a graft, or repaired by anti-entropy. */
  readonly arrival: ArrivalPath;
}

export type GossipOptions = Pick<ProtocolOptions, 'antiEntropy' | 'causal'>;

/** The least time between two pushes. A single broadcast leaves at once, and a burst is batched. */
export const PUSH_GAP_MS: Milliseconds = 10;

export class Gossip implements Protocol<GossipMessage> {
  readonly host: Host<GossipMessage>;
  readonly store: BroadcastStore;
  readonly #tree: Plumtree;
  readonly #antiEntropy: AntiEntropy;
  readonly #signatures: Signatures;
  readonly #graftReplies: RepairBudget<Broadcast>;
  /** Null while causal delivery is off. */
  #holdBack: HoldBackQueue | null = null;
  #options: GossipOptions = DEFAULT_OPTIONS;
  readonly #listeners = new Set<(delivery: Delivery) => void>();
  /** The pushes that wait for `PUSH_GAP_MS` to pass. */
  #pushQueue: QueuedPush[] = [];
  #lastPushAt: Milliseconds = -Infinity;
  #cancelPushTimer: Cancel | null = null;
  #isRunning = false;
  #broadcastCount = 0;

  constructor(host: Host<GossipMessage>) {
    const store = new BroadcastStore(host.self, host.incarnation, () => host.neighbours());
    this.host = host;
    this.store = store;
    this.#signatures = new Signatures(host, store);
    this.#graftReplies = new RepairBudget(host, ({ bytes }) => bytes);
    this.#antiEntropy = new AntiEntropy(host, store, this.#signatures, ({ origin, incarnation, count }) => {
      host.record('missed', { from: origin, incarnation, count });
      this.#holdBack?.deliverReady();
    });
    this.#tree = new Plumtree({
      host,
      store,
      hasAntiEntropy: () => this.#antiEntropy.isRunning,
      push: (broadcast, to, announcedRecipients) => this.#push(broadcast, to, announcedRecipients),
    });
  }

  start(): void {
    this.#isRunning = true;
    this.setOptions(this.#options);
  }

  /** Applies the teacher's options. Changing them at any time loses and duplicates nothing. */
  setOptions(options: GossipOptions): void {
    this.#options = options;
    if (!this.#isRunning) return;
    const { antiEntropy, causal } = options;
    if (antiEntropy && !this.#antiEntropy.isRunning) this.#antiEntropy.start();
    if (!antiEntropy) this.#antiEntropy.stop();
    if (causal) {
      this.#holdBack ??= new HoldBackQueue(this.host, this.store, (...all) => this.#deliver(...all));
      return;
    }
    this.#holdBack?.stop();
    this.#holdBack = null;
  }

  /** Broadcasts to every node, this one included. Throws if the payload isn't JSON, or is too large. */
  broadcast(payload: Json, stamp?: Json): { readonly id: string } {
    assertPayloadFits(payload);
    const { self: origin, incarnation } = this.host;
    const sequence = ++this.#broadcastCount;
    const causes = this.#holdBack === null ? [] : deliveredPrefixes(this.store);
    const content = { origin, incarnation, sequence, payload: stableCopyOf(payload), causes, ...(stamp && { stamp }) };
    const signed = { ...content, proof: this.host.sign(signedTextOf(content)), hops: 0 };
    // The broadcast is this node's own, so it has no neighbour that pushed it (null), and no recipients yet ([]).
    const broadcast = this.store.add(signed, null)!;
    this.#tree.receiveNew(broadcast, 'origin', null, []);
    this.#antiEntropy.noteActivity();
    this.#deliverOrHold(broadcast, 'origin');
    return { id: broadcastIdOf(broadcast) };
  }

  receive(from: NodeId, message: GossipMessage): void {
    switch (message.type) {
      case 'tell': // Plumtree's GOSSIP: broadcasts, and `how` they were sent
        this.#acceptAll(from, message.how, message.broadcasts, message.isVouched);
        return;
      case 'doubt':
        this.#signatures.doubters.add(from);
        return;
      case 'graft': {
        const granted = this.#graftReplies.grant(from, this.store.keptIn(message.ranges));
        this.#sendBroadcasts(
          from,
          'graft',
          granted.map((broadcast) => ({ broadcast })),
        );
        return this.#tree.receive(from, message);
      }
      case 'have': // Plumtree's IHAVE
      case 'prune':
        return this.#tree.receive(from, message);
      case 'summary':
      case 'digest':
        return this.#antiEntropy.receiveComparison(from, message);
      case 'want':
        return this.#antiEntropy.receiveWant(from, message.ranges);
      case 'repair': {
        const newCount = this.#acceptAll(from, 'repair', message.broadcasts, /* isVouched */ true);
        return this.#antiEntropy.receiveRepair(from, message, newCount);
      }
    }
  }

  neighbourUp(id: NodeId): void {
    this.#tree.links.neighbourUp();
    this.#antiEntropy.neighbourUp(id);
  }

  neighbourDown(id: NodeId): void {
    this.#tree.neighbourDown(id);
    this.#antiEntropy.neighbourDown(id);
    this.#signatures.neighbourDown(id);
    this.#graftReplies.forget(id);
  }

  /** Frees what is kept of a node that the teacher has removed, and takes none of its broadcasts again. */
  forgetOrigin(origin: NodeId): void {
    this.store.forgetOrigin(origin);
    this.#tree.links.forget(origin);
    this.#holdBack?.forgetOrigin(origin);
  }

  resumed(): void {
    this.#antiEntropy.resumed();
  }

  onDeliver(listener: (delivery: Delivery) => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The neighbours that get an origin's broadcasts from this node. */
  eagerPeers(origin: NodeId): readonly NodeId[] {
    return this.#tree.links.eagerPeers(origin);
  }

  /** How much this node keeps, for the simulator's checks of its limits. */
  inspect() {
    return { ...this.store.size, held: this.#holdBack?.size ?? 0 };
  }

  /** @returns how many of the broadcasts were new */
  #acceptAll(
    from: NodeId,
    arrival: GossipMessageOf<'tell'>['how'] | 'repair',
    broadcasts: readonly WireBroadcast[],
    isVouched = false,
  ): number {
    let newCount = 0;
    for (const wire of broadcasts) {
      if (this.store.hasSeen(wire)) {
        if (arrival === 'eager') this.#tree.receiveDuplicate(this.store.get(wire), wire, from);
        continue;
      }
      const isAuthentic =
        !this.store.isOwn(wire) && (from === wire.origin || this.#signatures.checkRelayed(from, wire, isVouched));
      if (isAuthentic && this.#accept(from, arrival, wire)) newCount += 1;
      // A liar's other signatures would each take time to check.
      if (!isAuthentic && isVouched) break;
    }
    this.#tree.flushPrunes();
    if (newCount > 0) this.#antiEntropy.noteActivity();
    return newCount;
  }

  #accept(from: NodeId, arrival: ArrivalPath, wire: WireBroadcast): boolean {
    // `sentTo` names the other recipients of this push. Only the tree needs it, so it isn't stored.
    const { sentTo, ...content } = wire;
    const copy = { ...content, hops: Math.min(wire.hops + 1, MAX_HOPS) };
    const pushedBy = arrival === 'repair' ? null : from;
    const isSignatureChecked = from !== wire.origin;
    const broadcast = this.store.add(copy, pushedBy, isSignatureChecked);
    if (broadcast === null) return false;
    this.#tree.receiveNew(broadcast, arrival, from, sentTo);
    this.#deliverOrHold(broadcast, arrival);
    return true;
  }

  /** Pushes at once, or in the next batch if the last push has only just left. */
  #push(broadcast: Broadcast, to: readonly NodeId[], announcedRecipients: readonly NodeId[]): void {
    if (to.length === 0) return;
    const { bytes } = broadcast;
    if (this.#pushQueue.reduce((sum, queued) => sum + queued.broadcast.bytes, bytes) > MAX_BATCH_BYTES)
      this.#flushPushes();
    this.#pushQueue.push({ broadcast, announcedRecipients, to });
    const waitMs = this.#lastPushAt + PUSH_GAP_MS - this.host.monotonic();
    if (waitMs <= 0) this.#flushPushes();
    else this.#cancelPushTimer ??= this.host.after(waitMs, () => this.#flushPushes());
  }

  #flushPushes(): void {
    const pushQueue = this.#pushQueue;
    this.#pushQueue = [];
    this.#lastPushAt = this.host.monotonic();
    this.#cancelPushTimer?.();
    this.#cancelPushTimer = null;
    for (const id of new Set(pushQueue.flatMap(({ to }) => to)))
      this.#sendBroadcasts(
        id,
        'eager',
        pushQueue.filter(({ to }) => to.includes(id)),
      );
  }

  #sendBroadcasts(to: NodeId, how: GossipMessageOf<'tell'>['how'], pushes: readonly Push[]): void {
    const isVouched = this.#signatures.doubters.has(to);
    const sendable = pushes.filter(({ broadcast }) => !isVouched || this.#signatures.canVouchFor(broadcast));
    for (const part of splitIntoMessages(sendable, ({ broadcast }) => broadcast.bytes)) {
      const broadcasts = part.map(({ broadcast, announcedRecipients }) => toWire(broadcast, announcedRecipients));
      this.host.send(to, { type: 'tell', how, broadcasts, ...(isVouched && { isVouched }) });
    }
  }

  #deliverOrHold(broadcast: Broadcast, arrival: ArrivalPath): void {
    if (this.#holdBack === null) this.#deliver(broadcast, arrival, { heldMs: 0, outOfOrder: false });
    else this.#holdBack.add(broadcast, arrival);
  }

  #deliver(broadcast: Broadcast, arrival: ArrivalPath, holdBackResult: HoldBackResult): void {
    const { origin: from, sequence, hops, payload, stamp } = broadcast;
    const id = broadcastIdOf(broadcast);
    const { heldMs, outOfOrder } = holdBackResult;
    this.store.source(broadcast)?.delivered.add(sequence);
    this.host.record('deliver', { id, from, hops, by: arrival, heldMs });
    if (outOfOrder) this.host.record('overdue', { id, from, heldMs });
    for (const listener of this.#listeners) listener({ id, from, payload, stamp, hops, arrival, ...holdBackResult });
  }
}

/** Thrown for a payload that can't be sent. The message says why. */
export class UnfitPayload extends Error {
  override readonly name = 'UnfitPayload';
}

function assertPayloadFits(payload: unknown): void {
  if (!isJson(payload)) {
    throw new UnfitPayload(
      'Only plain JSON fits into a broadcast: null, true, false, finite numbers, text, and arrays and objects of these. No key may be ‘constructor’, ‘prototype’ or ‘__proto__’. Take out everything else.',
    );
  }
  const bytes = encodedBytes(payload);
  if (bytes > MAX_PAYLOAD_BYTES) {
    throw new UnfitPayload(
      `This payload takes ${bytes} bytes and a broadcast carries ${MAX_PAYLOAD_BYTES}. Send less, or in parts.`,
    );
  }
}

interface Push {
  readonly broadcast: Broadcast;
  readonly announcedRecipients?: readonly NodeId[];
}

interface QueuedPush extends Push {
  readonly to: readonly NodeId[];
}

export const gossip: ProtocolDefinition<GossipMessage, Gossip> = {
  name: 'gossip',
  version: 11,
  schema: gossipSchema,
  lane: 'stream',
  create: (host) => new Gossip(host),
};

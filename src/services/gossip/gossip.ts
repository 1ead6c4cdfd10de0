import { DEFAULT_CHOICES, type RoomChoices } from '../../room/choices.ts';
import type { Cancel, Host } from '../../runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../vocabulary.ts';
import { assertFit, copyJson } from '../../wire/schema.ts';
import { AntiEntropy } from './anti-entropy.ts';
import { deliveredPast, HoldBack, type Arrival, type Waited } from './causal.ts';
import {
  gossipSchema,
  MAX_HOPS,
  MAX_PAYLOAD_BYTES,
  inParts,
  MAX_TOGETHER_BYTES,
  type GossipMessage,
  type Kind,
  type SentBroadcast,
} from './messages.ts';
import { type Broadcast, BroadcastStore, idOf, textOf, toldOf } from './store.ts';
import { Plumtree } from './tree.ts';

export interface Delivery extends Waited {
  readonly id: string;
  /** The origin, however many others passed it on. */
  readonly from: NodeId;
  readonly payload: Json;
  readonly stamp: Json | undefined;
  /** How many links it came over; 0 at its origin. */
  readonly hops: number;
  /** Told at once, asked for after a hint, or found missing in a comparison. */
  readonly by: Arrival;
}

export type GossipChoices = Pick<RoomChoices, 'antiEntropy' | 'causal'>;

/** Between two messages. Broadcasts at the pace of people leave at once; in a burst dozens go together. */
export const GAP_MS: Milliseconds = 10;

export class Gossip implements Protocol<GossipMessage> {
  private readonly host: Host<GossipMessage>;
  private readonly store: BroadcastStore;
  private readonly tree: Plumtree;
  private readonly entropy: AntiEntropy;
  /** Null while causal delivery is off. */
  private holdBack: HoldBack | null = null;
  private choices: GossipChoices = DEFAULT_CHOICES;
  private readonly listeners = new Set<(delivery: Delivery) => void>();
  private queue: Queued[] = [];
  private toldAt: Milliseconds = -Infinity;
  private cancelTelling: Cancel | null = null;
  private isRunning = false;
  private broadcasts = 0;
  private delivered = 0;
  private duplicates = 0;
  private refused = 0;

  constructor(host: Host<GossipMessage>) {
    const store = new BroadcastStore(host.self, host.incarnation, () => host.neighbours());
    this.host = host;
    this.store = store;
    this.entropy = new AntiEntropy(host, store, ({ origin, life, count }) => {
      host.record('missed', { from: origin, life, count });
      this.holdBack?.deliverReady();
    });
    this.tree = new Plumtree({
      host,
      store,
      isBackedUp: () => this.entropy.isRunning,
      push: (broadcast, to, named) => this.push(broadcast, to, named),
    });
  }

  start(): void {
    this.isRunning = true;
    this.use(this.choices);
  }

  /** At any time: nothing is lost or doubled by it. */
  use(choices: GossipChoices): void {
    this.choices = choices;
    if (!this.isRunning) return;
    const { antiEntropy, causal } = choices;
    if (antiEntropy && !this.entropy.isRunning) this.entropy.start();
    if (!antiEntropy) this.entropy.stop();
    if (causal) {
      this.holdBack ??= new HoldBack(this.host, this.store, (...all) => this.deliver(...all));
      return;
    }
    this.holdBack?.stop();
    this.holdBack = null;
  }

  /** To everyone, this node included. Throws `UnfitPayload`. */
  broadcast(payload: Json, stamp?: Json): { readonly id: string } {
    assertFit(payload, MAX_PAYLOAD_BYTES, 'a broadcast');
    const { self: origin, incarnation: life } = this.host;
    const sequence = ++this.broadcasts;
    const after = this.holdBack === null ? [] : deliveredPast(this.store);
    const said = { origin, life, sequence, payload: copyJson(payload), after, ...(stamp && { stamp }) };
    const own = { ...said, proof: this.host.sign(textOf(said)), hops: 0 };
    const broadcast = this.store.take(own, null)!;
    this.tree.learnt(broadcast, 'origin', null, []);
    this.entropy.stir();
    this.arrived(broadcast, 'origin');
    return { id: idOf(broadcast) };
  }

  receive(from: NodeId, message: GossipMessage): void {
    switch (message.type) {
      case 'tell':
        this.takeAll(from, message.how, message.broadcasts);
        return;
      case 'graft':
        for (const part of inParts(this.store.keptOf(message.runs), ({ bytes }) => bytes))
          this.tell(
            from,
            'graft',
            part.map((each) => toldOf(each)),
          );
        return this.tree.receive(from, message);
      case 'have':
      case 'prune':
        return this.tree.receive(from, message);
      case 'summary':
      case 'digest':
        return this.entropy.compared(from, message);
      case 'want':
        return this.entropy.wanted(from, message.runs);
      case 'repair': {
        const news = this.takeAll(from, 'repair', message.broadcasts);
        return this.entropy.repaired(from, message, news);
      }
    }
  }

  neighbourUp(id: NodeId): void {
    this.tree.neighbourUp();
    this.entropy.neighbourUp(id);
  }

  neighbourDown(id: NodeId): void {
    this.tree.neighbourDown(id);
    this.entropy.neighbourDown(id);
  }

  resumed(): void {
    this.entropy.resumed();
  }

  onDeliver(listener: (delivery: Delivery) => void): Cancel {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** The neighbours that get an origin's broadcasts from this node. */
  passesOn(origin: NodeId): readonly NodeId[] {
    return this.tree.passesOn(origin);
  }

  inspect() {
    const { delivered, duplicates, refused, store, holdBack } = this;
    return { delivered, duplicates, refused, ...store.size, held: holdBack?.size ?? 0 };
  }

  /** @returns how many of them were new */
  private takeAll(from: NodeId, how: Kind<'tell'>['how'] | 'repair', all: readonly SentBroadcast[]): number {
    const news = all.filter((told) => this.take(from, how, told)).length;
    this.tree.settle();
    if (news > 0) this.entropy.stir();
    return news;
  }

  private take(from: NodeId, how: Arrival, told: SentBroadcast): boolean {
    const { store } = this;
    if (store.hasHeard(told)) {
      this.duplicates += 1;
      if (how === 'eager') this.tree.again(store.get(told), told, from);
      return false;
    }
    const { told: _told, ...rest } = told;
    const copy = { ...rest, hops: Math.min(told.hops + 1, MAX_HOPS) };
    // The link proves who its origin is, and checking a signature takes milliseconds.
    const isDirect = from === told.origin;
    const isTrue = !store.isOwn(told) && (isDirect || this.host.hasSigned(told.origin, textOf(told), told.proof));
    const broadcast = isTrue ? store.take(copy, how === 'repair' ? null : from, !isDirect) : null;
    if (broadcast === null) {
      this.refused += 1;
      return false;
    }
    this.tree.learnt(broadcast, how, from, told.told);
    this.arrived(broadcast, how);
    return true;
  }

  /** At once, or with others if the last message has only just left. */
  private push(broadcast: Broadcast, to: readonly NodeId[], named: readonly NodeId[]): void {
    if (to.length === 0) return;
    const { bytes } = broadcast;
    if (this.queue.reduce((sum, queued) => sum + queued.bytes, bytes) > MAX_TOGETHER_BYTES) this.tellQueued();
    this.queue.push({ told: toldOf(broadcast, named), bytes, to });
    const wait = this.toldAt + GAP_MS - this.host.monotonic();
    if (wait <= 0) this.tellQueued();
    else this.cancelTelling ??= this.host.after(wait, () => this.tellQueued());
  }

  private tellQueued(): void {
    const { queue } = this;
    this.queue = [];
    this.toldAt = this.host.monotonic();
    this.cancelTelling?.();
    this.cancelTelling = null;
    for (const id of new Set(queue.flatMap(({ to }) => to)))
      for (const part of inParts(
        queue.filter(({ to }) => to.includes(id)),
        ({ bytes }) => bytes,
      ))
        this.tell(
          id,
          'eager',
          part.map(({ told }) => told),
        );
  }

  private tell(to: NodeId, how: Kind<'tell'>['how'], broadcasts: SentBroadcast[]): void {
    this.host.send(to, { type: 'tell', how, broadcasts });
  }

  private arrived(broadcast: Broadcast, by: Arrival): void {
    if (this.holdBack === null) this.deliver(broadcast, by, { heldMs: 0, outOfOrder: false });
    else this.holdBack.take(broadcast, by);
  }

  private deliver(broadcast: Broadcast, by: Arrival, waited: Waited): void {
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
  readonly told: SentBroadcast;
  readonly bytes: number;
  readonly to: readonly NodeId[];
}

export const gossip: ProtocolDefinition<GossipMessage, Gossip> = {
  name: 'gossip',
  version: 7,
  schema: gossipSchema,
  lane: 'stream',
  create: (host) => new Gossip(host),
};

import * as v from 'valibot';
import { tick } from '../../node/clocks/vector-clock.ts';
import {
  MAX_REPLICAS,
  MAX_WRITING_INCARNATION,
  parseReplicaKey,
  type Replica,
  type ReplicaKey,
  replicaKeyOf,
  vectorByNode,
} from '../../node/replica.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import { decoderOf, encodeBody, encodedBytes } from '../../node/wire/frame.ts';
import { isJson, payloadSchema } from '../../node/wire/schema.ts';
import type { Fork } from './forks.ts';
import { causalEditSchema, gossipSchema, type WireMessage } from './messages.ts';
import { GossipStack } from './stack.ts';

/**
 * The console's `broadcast`: a second instance of the board's gossip, whose edits are JSON values. It has no disk, so a
 * node that restarts gets all broadcasts from its neighbours again. Like the board, it keeps them all, and so it can be
 * full.
 */

/** Enough for a long text or a small drawing. */
export const MAX_PAYLOAD_BYTES = 64 * 1024;

/**
 * What one incarnation of a node may broadcast, and the whole class. An author's quota follows from its own broadcasts
 * alone, so all nodes refuse the same ones.
 */
export const MAX_KEPT_BYTES = { byAuthor: 2 * 1024 ** 2, byClass: 32 * 1024 ** 2 };

/** A broadcast's share of those quotas, besides its content: its signature, and what a node keeps about it. */
const OVERHEAD_BYTES = 500;

export const broadcastSchema = v.object({ ...causalEditSchema.entries, payload: payloadSchema(MAX_PAYLOAD_BYTES) });
type Broadcast = v.InferOutput<typeof broadcastSchema>;
const decodeBroadcast = decoderOf(broadcastSchema);

export interface Delivery {
  /** `node.incarnation.number` */
  readonly id: string;
  readonly from: NodeId;
  readonly payload: Json;
  /** For each node, how many of its broadcasts the writer knew of, this one included. */
  readonly vector: { readonly [node: NodeId]: number };
}

export class Broadcasts implements Protocol<WireMessage> {
  /** Called once for each broadcast, this node's own included, in causal order. */
  onDeliver: (delivery: Delivery) => void = () => {};
  readonly #host: Host<WireMessage>;
  readonly #banned = new Set<NodeId>();
  readonly #seen = new Map<ReplicaKey, number>();
  readonly #bytesByAuthor = new Map<ReplicaKey, number>();
  #stack: GossipStack<Broadcast>;

  constructor(host: Host<WireMessage>) {
    this.#host = host;
    this.#stack = this.#newStack([]);
  }

  /** How much of the class's quota is used. */
  get keptBytes(): number {
    return [...this.#bytesByAuthor.values()].reduce((sum, bytes) => sum + bytes, 0);
  }

  start(): void {
    this.#stack.start();
  }

  /** Broadcasts to every node, and returns the id. If it throws, its error says why, and nothing has changed. */
  broadcast(payload: unknown): string {
    if (!isJson(payload))
      throw new TypeError(
        'Only plain JSON fits into a broadcast: null, true, false, finite numbers, text, and arrays and objects of these. No key may be ‘constructor’, ‘prototype’ or ‘__proto__’. Take out everything else.',
      );
    if (encodedBytes(payload) > MAX_PAYLOAD_BYTES)
      throw new RangeError(`A broadcast may have up to ${MAX_PAYLOAD_BYTES / 1024} kB. Send it in parts.`);
    const self = { node: this.#host.self, incarnation: this.#host.incarnation };
    if (self.incarnation > MAX_WRITING_INCARNATION)
      throw new Error(`This node has started more than ${MAX_WRITING_INCARNATION} times. Broadcast from a new tab.`);

    const others = [...this.#seen].filter(([author]) => author !== replicaKeyOf(self));
    const causes = others.map(([author, count]) => ({ ...parseReplicaKey(author), count }));
    const number = tick(new Map(this.#seen), replicaKeyOf(self));
    const bytes = encodeBody({ ...self, number, causes, payload });
    const problem = this.#whyNoRoomFor(self, [bytes]);
    if (problem !== null) throw new Error(problem);
    // It's delivered as others will read it, so the caller can't change it afterwards.
    const broadcast = decodeBroadcast(bytes)!;
    this.#keep([broadcast], [bytes]);
    this.#stack.publish(broadcast, bytes);
    this.onDeliver(deliveryOf(broadcast));
    return idOf(broadcast);
  }

  /** Frees the broadcasts of nodes that the teacher has removed, and takes no more of them. */
  ban(nodes: Iterable<NodeId>): void {
    const countBefore = this.#banned.size;
    for (const node of nodes) this.#banned.add(node);
    if (this.#banned.size > countBefore) this.#renewStack();
  }

  receive(from: NodeId, message: WireMessage): void {
    this.#stack.receive(from, message);
  }

  neighbourUp(id: NodeId): void {
    this.#stack.neighbourUp(id);
  }

  neighbourDown(id: NodeId): void {
    this.#stack.neighbourDown(id);
  }

  resumed(): void {
    this.#stack.catchUp();
  }

  #newStack(forks: readonly Fork[]): GossipStack<Broadcast> {
    return new GossipStack(
      this.#host,
      {
        decodeEdit: decodeBroadcast,
        mayWrite: () => true,
        isBanned: ({ node }) => this.#banned.has(node),
        hasRoomFor: ({ wire }) => this.#whyNoRoomFor(wire, wire.edits) === null,
        deliver: ({ batch: { edits, wire } }) => {
          this.#keep(edits, wire.edits);
          for (const broadcast of edits) this.onDeliver(deliveryOf(broadcast));
        },
        inTransaction: (receive) => receive(),
        onSigned: () => {},
        onForks: () => this.#renewStack(),
      },
      /* edition */ 0,
      forks,
    );
  }

  #renewStack(): void {
    const old = this.#stack;
    old.flush();
    old.stop();
    this.#seen.clear();
    this.#bytesByAuthor.clear();
    this.#stack = this.#newStack(old.forks.all);
    for (const { wire, edits } of old.log) if (this.#stack.restore(wire, edits)) this.#keep(edits, wire.edits);
    this.#stack.start();
  }

  /** @param broadcasts consecutive ones of one author */
  #keep(broadcasts: readonly Broadcast[], encodings: readonly Uint8Array[]): void {
    const last = broadcasts.at(-1)!;
    const author = replicaKeyOf(last);
    this.#seen.set(author, last.number);
    this.#bytesByAuthor.set(author, (this.#bytesByAuthor.get(author) ?? 0) + costOf(encodings));
  }

  #whyNoRoomFor(author: Replica, encodings: readonly Uint8Array[]): string | null {
    const usedBytes = this.#bytesByAuthor.get(replicaKeyOf(author));
    if ((usedBytes ?? 0) + costOf(encodings) > MAX_KEPT_BYTES.byAuthor)
      return `This node has broadcast ${MAX_KEPT_BYTES.byAuthor / 1024 ** 2} MB, which is its share. Restart it to get another.`;
    const isOneTooMany = usedBytes === undefined && this.#bytesByAuthor.size === MAX_REPLICAS;
    if (isOneTooMany || this.keptBytes + costOf(encodings) > MAX_KEPT_BYTES.byClass)
      return 'The class has broadcast as much as a tab can keep. Removing a student frees their share.';
    return null;
  }
}

function costOf(encodings: readonly Uint8Array[]): number {
  return encodings.reduce((sum, { length }) => sum + length + OVERHEAD_BYTES, 0);
}

function idOf({ node, incarnation, number }: Broadcast): string {
  return `${node}.${incarnation}.${number}`;
}

function deliveryOf(broadcast: Broadcast): Delivery {
  const { node, number, causes, payload } = broadcast;
  const seen = new Map(causes.map((cause) => [replicaKeyOf(cause), cause.count]));
  return { id: idOf(broadcast), from: node, payload, vector: vectorByNode(seen.set(replicaKeyOf(broadcast), number)) };
}

export const broadcasts: ProtocolDefinition<WireMessage, Broadcasts> = {
  name: 'broadcast',
  version: 1,
  schema: gossipSchema,
  lane: 'stream',
  create: (host) => new Broadcasts(host),
};

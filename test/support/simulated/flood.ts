import * as v from 'valibot';
import type { Host } from '#src/node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '#src/node/runtime/protocol.ts';
import type { Json, NodeId } from '#src/node/vocabulary.ts';
import { jsonSchema } from '#src/node/wire/schema.ts';

const schema = v.object({ id: v.string(), payload: jsonSchema });
type Message = v.InferOutput<typeof schema>;

/** The smallest gossip protocol: a node that receives something new sends it to all its other neighbours. */
export class Flood implements Protocol<Message> {
  readonly #host: Host<Message>;
  readonly #seen = new Set<string>();
  #broadcasts = 0;

  constructor(host: Host<Message>) {
    this.#host = host;
  }

  start(): void {}

  stop(): void {}

  broadcast(payload: Json): void {
    const { self, incarnation } = this.#host;
    this.#spread({ id: `${self}.${incarnation}.${++this.#broadcasts}`, payload });
  }

  receive(from: NodeId, message: Message): void {
    if (!this.#seen.has(message.id)) this.#spread(message, from);
  }

  #spread(message: Message, cameFrom?: NodeId): void {
    this.#seen.add(message.id);
    for (const id of this.#host.neighbours()) if (id !== cameFrom) this.#host.send(id, message);
    this.#host.record('deliver', { id: message.id });
  }
}

export const flood: ProtocolDefinition<Message, Flood> = {
  name: 'flood',
  version: 1,
  schema,
  lane: 'stream',
  create: (host) => new Flood(host),
};

import * as v from 'valibot';
import { editSchema, encodeEdit, type WireEdit } from '#src/protocols/board/messages.ts';
import { HashChains, signedTextOf } from '#src/protocols/gossip/signatures.ts';
import type { Host } from '#src/node/runtime/host.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { Protocol } from '#src/node/runtime/protocol.ts';
import { broadcastSchema } from '#src/protocols/gossip/broadcasts.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { extremesOf, Overheard, type Extreme } from './extremes.ts';

interface Definition {
  readonly name: string;
  readonly version: number;
  readonly schema: v.GenericSchema;
}

/** Long enough for a message and its reply, so that the next lie meets the effects of this one. */
export const LIE_EVERY_MS: Milliseconds = 30;

/** One protocol of a hostile node. It goes on running, so the node keeps its place in the class and knows what it does. */
export class Liar {
  readonly definition: Definition;
  /** How many of its lies have fitted the schema, and were sent. */
  sent = 0;
  /** Whether it keeps its real messages to itself. */
  isSilent = false;
  /** The latest real message of each type that it has sent or received. */
  readonly realMessages = new Map<unknown, unknown>();
  readonly #host: Host<unknown>;
  readonly #send: Host<unknown>['send'];
  /** By neighbour, because each expects other numbers. */
  readonly #overheard = new Map<NodeId, Overheard>();
  #current: { readonly extreme: Extreme; readonly victims: readonly NodeId[] } | null = null;

  constructor(definition: Definition, host: Host<unknown>, protocol: Protocol<unknown>) {
    this.definition = definition;
    this.#host = host;
    this.#send = host.send;
    const receive = protocol.receive.bind(protocol);
    protocol.receive = (from, message) => {
      this.#overhear(from, message);
      receive(from, message);
    };
    host.send = (to, message) => {
      this.#overhear(to, message);
      // That way, its lies also answer open questions.
      const { extreme, victims = [] } = this.#current ?? {};
      if (victims.includes(to) && extreme?.replaces(message)) this.#sendExtreme(to, extreme);
      else if (!this.isSilent) this.#send(to, message);
    };
  }

  /** Makes a liar of every protocol that's added to this node from now on. */
  static of(node: Node): Liar[] {
    const liars: Liar[] = [];
    const add = node.add.bind(node);
    node.add = (definition) =>
      add({
        ...definition,
        create(host) {
          const protocol = definition.create(host);
          liars.push(new Liar(definition, host as Host<unknown>, protocol as Protocol<unknown>));
          return protocol;
        },
      });
    return liars;
  }

  /** @param longLength for texts and arrays whose schema sets no limit */
  extremes(ids: readonly NodeId[], longLength?: number): Extreme[] {
    const extremes = extremesOf(this.definition.schema, ids, longLength);
    if (this.definition.name === 'board') extremes.push(...this.#extremeEdits(editSchema, encodeEdit, ids));
    if (this.definition.name === 'broadcast') extremes.push(...this.#extremeEdits(broadcastSchema, encodeBody, ids));
    return extremes;
  }

  /** Sends it now, and in place of every real message of its type until the next lie. */
  lie(extreme: Extreme, victims: readonly NodeId[]): void {
    this.#current = { extreme, victims };
    for (const to of victims) this.#sendExtreme(to, extreme);
  }

  /** Sends this very message, if it fits the schema. */
  send(to: NodeId, message: unknown): void {
    if (!v.is(this.definition.schema, message)) return;
    this.sent += 1;
    this.#send(to, message);
  }

  #sendExtreme(to: NodeId, extreme: Extreme): void {
    this.send(to, extreme.build(this.#heardOf(to)));
  }

  /** Edits travel as bytes, so they have a schema of their own. Each victim gets a chain of its own. */
  #extremeEdits(schema: v.GenericSchema, encode: (edit: WireEdit) => Uint8Array, ids: readonly NodeId[]): Extreme[] {
    const chains = new Map<Overheard, HashChains>();
    return extremesOf(schema, ids).map((extreme) => ({
      ...extreme,
      type: `edit ${extreme.type}`.trim(),
      replaces: () => false,
      build: (overheard) => {
        const log = chains.get(overheard) ?? new HashChains();
        chains.set(overheard, log);
        // Its running protocol has the first incarnation.
        const author = { node: this.#host.self, incarnation: 2 };
        const usual = {
          ...author,
          number: log.nextHead(author, []).first,
          causes: [],
          action: { key: 'notes', position: 0 },
        };
        const edit = extreme.build(new Overheard().add(usual)) as WireEdit;
        if (!extreme.field.startsWith('.causes')) edit.causes = [];
        const edits = [encode(edit)];
        const head = { ...log.nextHead(edit, edits), first: edit.number, last: edit.number };
        const batch = { ...head, proof: this.#host.sign(signedTextOf(head, 0)), edits };
        if (edit.causes.length === 0 && log.isNext(batch)) log.add(batch);
        return { type: 'push', batches: [batch] };
      },
    }));
  }

  #overhear(neighbour: NodeId, message: unknown): void {
    this.#heardOf(neighbour).add(message);
    this.realMessages.set((message as { type?: string }).type, message);
  }

  #heardOf(id: NodeId): Overheard {
    const overheard = this.#overheard.get(id) ?? new Overheard();
    this.#overheard.set(id, overheard);
    return overheard;
  }
}

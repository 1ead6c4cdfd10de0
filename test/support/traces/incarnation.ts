import type { EventBody, EventStamp } from '#src/node/trace/event.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** Builds the events of one incarnation of a node. The test says what it knows of other nodes. */
export class TracedIncarnation {
  readonly #node: NodeId;
  readonly #incarnation: number;
  #sequence = 0;

  constructor(node: NodeId, incarnation = 1) {
    this.#node = node;
    this.#incarnation = incarnation;
  }

  did<H extends EventBody>(
    at: Milliseconds,
    happening: H,
    knows: { readonly [id: string]: number } = {},
  ): EventStamp & H {
    this.#sequence += 1;
    const node = this.#node;
    const incarnation = this.#incarnation;
    const sequence = this.#sequence;
    const vector = { ...knows, [node]: tickOf({ incarnation, sequence }) };
    const stamp = { node, incarnation, sequence, lamport: sequence, vector };
    return { ...stamp, at, wallClockMs: at, monotonic: at, ...happening };
  }
}

export const sendTo = (to: NodeId, message = 1) =>
  ({ type: 'send', to, protocol: 'p', kind: 'k', message, bytes: 9 }) as const;
export const receiptFrom = (from: NodeId, message = 1) =>
  ({ type: 'receive', from, protocol: 'p', message, bytes: 9 }) as const;

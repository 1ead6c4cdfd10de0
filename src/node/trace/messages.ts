import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import type { TraceEvent } from './event.ts';
import { tickOf } from './node-history.ts';

/**
 * Finds messages in a trace: `MessageMatcher` pairs each `receive` event with its `send`, and `Flights` looks up the
 * messages that were in transit at a given time.
 */

export type SendEvent = Extract<TraceEvent, { type: 'send' }>;
export type ReceiveEvent = Extract<TraceEvent, { type: 'receive' }>;

/**
 * How many sends, and how many receipts, with the same message number are kept for one link: the newest. Honest nodes
 * repeat a number after a restart, or receive duplicates. Matching compares each receipt with each send, so thousands
 * from a hostile node would freeze the page.
 */
export const MAX_EVENTS_PER_MESSAGE = 32;

/**
 * Pairs `receive` events with their `send` events. A sender numbers its messages from 1 in each incarnation (after
 * each restart), and a `receive` event doesn't say which incarnation sent the message. But only a send that the
 * receiver's vector clock knows of can match.
 */
export class MessageMatcher {
  readonly #sends = new Map<string, SendEvent[]>();
  readonly #receipts = new Map<string, ReceiveEvent[]>();

  add(event: TraceEvent): void {
    if (event.type === 'send') addToList(this.#sends, keyOfSend(event), event);
    if (event.type === 'receive') addToList(this.#receipts, keyOfReceive(event), event);
  }

  remove(event: TraceEvent): void {
    if (event.type === 'send') removeFromList(this.#sends, keyOfSend(event), event);
    if (event.type === 'receive') removeFromList(this.#receipts, keyOfReceive(event), event);
  }

  /** Undefined if the send wasn't recorded. */
  sendOf(receive: ReceiveEvent): SendEvent | undefined {
    let newest: SendEvent | undefined;
    for (const send of this.#sends.get(keyOfReceive(receive)) ?? []) {
      if (!mayMatch(send, receive)) continue;
      if (newest === undefined || send.incarnation > newest.incarnation) newest = send;
    }
    return newest;
  }

  /** Empty if the message was lost or its arrival not recorded. */
  receiptsOf(send: SendEvent): readonly ReceiveEvent[] {
    const candidates = this.#receipts.get(keyOfSend(send)) ?? [];
    return candidates.filter((receive) => this.sendOf(receive) === send);
  }
}

function mayMatch(send: SendEvent, receive: ReceiveEvent): boolean {
  if (send.protocol !== receive.protocol || send.bytes !== receive.bytes) return false;
  const senderTick = receive.vector[send.node];
  // A tick is one entry of a vector clock, and `tickOf` gives a node's own. Vector clocks have a limited size, so the
  // receiver's may lack the sender. Then the Lamport times decide.
  return senderTick === undefined ? send.lamport < receive.lamport : tickOf(send) <= senderTick;
}

function keyOfSend({ node, to, message }: SendEvent): string {
  return `${node}>${to}#${message}`;
}

function keyOfReceive({ from, node, message }: ReceiveEvent): string {
  return `${from}>${node}#${message}`;
}

function addToList<T>(map: Map<string, T[]>, key: string, item: T): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [item]);
  else if (list.push(item) > MAX_EVENTS_PER_MESSAGE) list.shift();
}

function removeFromList<T>(map: Map<string, T[]>, key: string, item: T): void {
  const remaining = (map.get(key) ?? []).filter((other) => other !== item);
  if (remaining.length > 0) map.set(key, remaining);
  else map.delete(key);
}

/** A message's journey from its sender to its receiver. The times are real ones, not those of the nodes' clocks. */
export interface Flight {
  readonly send: SendEvent;
  /** There are several if the message was duplicated. */
  readonly receipts: readonly ReceiveEvent[];
  readonly from: NodeId;
  readonly to: NodeId;
  readonly protocol: string;
  /** The type of the message; empty if the protocol has only one. */
  readonly kind: string;
  /** The sender's sequence number for the message. */
  readonly message: number;
  readonly sentAt: Milliseconds;
  /** Null until its arrival is known. */
  readonly arrivesAt: Milliseconds | null;
  /** Without an arrival by this time, the message counts as lost. */
  readonly givenUpAt: Milliseconds;
}

/** The longest latency in the first bucket, that of a LAN. Each further bucket doubles it. */
const FIRST_BUCKET_MS: Milliseconds = 16;

/** The last bucket takes everything over a minute, such as a message that met a full queue and the largest latency. */
const BUCKET_COUNT = 14;

/**
 * Finds the messages that were in flight at a given time. Messages of similar latency are grouped, and sorted by when
 * they were sent, so a search looks at few messages besides the ones that it returns.
 */
export class Flights {
  readonly #buckets: readonly ByTime<Flight>[] = Array.from(
    { length: BUCKET_COUNT },
    () => new ByTime<Flight>(({ sentAt }) => sentAt),
  );

  add(flight: Flight): void {
    this.#buckets[bucketOf(flight)]!.add(flight);
  }

  remove(flight: Flight): void {
    this.#buckets[bucketOf(flight)]!.remove(flight);
  }

  /** The messages that were in flight at any time from `from` to `to`, both included. */
  during(from: Milliseconds, to: Milliseconds): Flight[] {
    return this.#buckets.flatMap((flights, index) =>
      flights.between(from - bucketLimitMs(index), to).filter((flight) => endTimeOf(flight) >= from),
    );
  }
}

function endTimeOf({ arrivesAt, givenUpAt }: Flight): Milliseconds {
  return arrivesAt ?? givenUpAt;
}

function bucketOf(flight: Flight): number {
  const durationMs = endTimeOf(flight) - flight.sentAt;
  let index = 0;
  while (index < BUCKET_COUNT - 1 && durationMs > bucketLimitMs(index)) index += 1;
  return index;
}

function bucketLimitMs(index: number): Milliseconds {
  return index === BUCKET_COUNT - 1 ? Infinity : FIRST_BUCKET_MS * 2 ** index;
}

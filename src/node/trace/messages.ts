import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ByTime } from './by-time.ts';
import type { TraceEvent } from './event.ts';
import { tickOf } from './timeline.ts';

export type SendEvent = Extract<TraceEvent, { type: 'send' }>;
export type ReceiveEvent = Extract<TraceEvent, { type: 'receive' }>;

/**
 * How many sends or receipts with one number are matched on one link: the newest. Honest ones come from restarts and
 * from duplicates. Each is compared with all others, so a liar's thousands would stop the page.
 */
export const MAX_ALIKE = 32;

/**
 * Pairs `receive` events with their `send` events. Each incarnation of a sender numbers its messages from 1, and a
 * `receive` event doesn't say which incarnation sent the message. But only a send that the receiver's vector clock
 * knows of can match.
 */
export class MessageMatcher {
  private readonly sends = new Map<string, SendEvent[]>();
  private readonly receipts = new Map<string, ReceiveEvent[]>();

  add(event: TraceEvent): void {
    if (event.type === 'send') put(this.sends, keyOfSend(event), event);
    if (event.type === 'receive') put(this.receipts, keyOfReceive(event), event);
  }

  remove(event: TraceEvent): void {
    if (event.type === 'send') take(this.sends, keyOfSend(event), event);
    if (event.type === 'receive') take(this.receipts, keyOfReceive(event), event);
  }

  /** Undefined if it wasn't recorded. */
  sendOf(receive: ReceiveEvent): SendEvent | undefined {
    let newest: SendEvent | undefined;
    for (const send of this.sends.get(keyOfReceive(receive)) ?? []) {
      if (!mayBe(send, receive)) continue;
      if (newest === undefined || send.incarnation > newest.incarnation) newest = send;
    }
    return newest;
  }

  /** Empty if the message was lost or its arrival not recorded. */
  receiptsOf(send: SendEvent): readonly ReceiveEvent[] {
    const all = this.receipts.get(keyOfSend(send)) ?? [];
    return all.filter((receive) => this.sendOf(receive) === send);
  }
}

function mayBe(send: SendEvent, receive: ReceiveEvent): boolean {
  if (send.protocol !== receive.protocol || send.bytes !== receive.bytes) return false;
  const known = receive.vector[send.node];
  // If the receiver's clock was full, it has no entry for the sender.
  return known === undefined ? send.lamport < receive.lamport : tickOf(send) <= known;
}

function keyOfSend({ node, to, message }: SendEvent): string {
  return `${node}>${to}#${message}`;
}

function keyOfReceive({ from, node, message }: ReceiveEvent): string {
  return `${from}>${node}#${message}`;
}

function put<T>(map: Map<string, T[]>, key: string, item: T): void {
  const there = map.get(key);
  if (there === undefined) map.set(key, [item]);
  else if (there.push(item) > MAX_ALIKE) there.shift();
}

function take<T>(map: Map<string, T[]>, key: string, item: T): void {
  const left = (map.get(key) ?? []).filter((other) => other !== item);
  if (left.length > 0) map.set(key, left);
  else map.delete(key);
}

/** A message on its way, with the true times at both ends. */
export interface Flight {
  readonly key: string;
  readonly send: SendEvent;
  /** Several if it was duplicated. */
  readonly receipts: readonly ReceiveEvent[];
  readonly from: NodeId;
  readonly to: NodeId;
  readonly protocol: string;
  /** The type of the message; empty if the protocol has only one. */
  readonly kind: string;
  readonly message: number;
  readonly bytes: number;
  readonly sentAt: Milliseconds;
  /** Null until its arrival is known. */
  readonly arrivesAt: Milliseconds | null;
  /** Without an arrival by this time, it counts as lost. */
  readonly givenUpAt: Milliseconds;
}

/** The longest latency in the first bucket, that of a LAN. Each further bucket doubles it. */
const SHORTEST_MS: Milliseconds = 16;

/** The last bucket is for everything over two minutes: a full queue and the largest latency. */
const BUCKETS = 14;

/**
 * Finds the messages that were in flight at a given time. Messages of similar latency are grouped, and sorted by when
 * they were sent, so a search looks at few messages besides the ones that it returns.
 */
export class Flights {
  private readonly buckets: readonly ByTime<Flight>[] = Array.from(
    { length: BUCKETS },
    () => new ByTime<Flight>(({ sentAt }) => sentAt),
  );

  add(flight: Flight): void {
    this.buckets[bucketOf(flight)]!.add(flight);
  }

  remove(flight: Flight): void {
    this.buckets[bucketOf(flight)]!.remove(flight);
  }

  /** The messages that were in flight at any time from `from` to `to`, both included. */
  during(from: Milliseconds, to: Milliseconds): Flight[] {
    return this.buckets.flatMap((flights, index) =>
      flights.between(from - longestOf(index), to).filter((flight) => endOf(flight) >= from),
    );
  }
}

function endOf({ arrivesAt, givenUpAt }: Flight): Milliseconds {
  return arrivesAt ?? givenUpAt;
}

function bucketOf(flight: Flight): number {
  const lasts = endOf(flight) - flight.sentAt;
  let index = 0;
  while (index < BUCKETS - 1 && lasts > longestOf(index)) index += 1;
  return index;
}

function longestOf(index: number): Milliseconds {
  return index === BUCKETS - 1 ? Infinity : SHORTEST_MS * 2 ** index;
}

import type { DropReason, TraceEvent } from './event.ts';
import { MAX_KNOWN_NODES } from '../room-size.ts';

/**
 * Counts messages and bytes for each protocol: at a node as it sends and receives, and from trace events at an
 * observer, which is a page that watches the nodes.
 */

export type ProtocolMetrics = ReturnType<TrafficCounters['snapshot']>;

/** Takes the place of the protocol's name if a message was dropped before its protocol was known. */
export const UNKNOWN_PROTOCOL = '?';

/** The traffic of one protocol. Sizes include the headers. */
export class TrafficCounters {
  #messagesSent = 0;
  #bytesSent = 0;
  #messagesReceived = 0;
  #bytesReceived = 0;
  readonly #dropped = new Map<DropReason, number>();

  /** @param bytes the size of all these messages together */
  sent(bytes: number, messages = 1): void {
    this.#messagesSent += messages;
    this.#bytesSent += bytes;
  }

  received(bytes: number, messages = 1): void {
    this.#messagesReceived += messages;
    this.#bytesReceived += bytes;
  }

  drop(reason: DropReason): void {
    this.#dropped.set(reason, (this.#dropped.get(reason) ?? 0) + 1);
  }

  snapshot() {
    const messagesSent = this.#messagesSent;
    const bytesSent = this.#bytesSent;
    const messagesReceived = this.#messagesReceived;
    const bytesReceived = this.#bytesReceived;
    const dropped = Object.fromEntries(this.#dropped);
    return { messagesSent, bytesSent, messagesReceived, bytesReceived, dropped };
  }
}

/** For how many nodes an observer keeps data. */
export const MAX_TRACKED_NODES = MAX_KNOWN_NODES;

/** A node runs about a dozen protocols. More are counted together, as `UNKNOWN_PROTOCOL`. */
export const MAX_COUNTED_PROTOCOLS = 64;

export type TrafficMetrics = { readonly [protocol: string]: ProtocolMetrics };

/** The messages of one protocol that a node has only counted, because it reports just a sample of its events. */
export interface LeftOutCounts {
  readonly sent: number;
  readonly sentBytes: number;
  readonly received: number;
  readonly receivedBytes: number;
}

/** Computes each protocol's `TrafficCounters` from trace events. The caller must filter out duplicate events. */
export class Traffic {
  readonly #counters = new Map<string, TrafficCounters>();

  add(event: TraceEvent): void {
    if (event.type === 'send') this.#countersOf(event.protocol).sent(event.bytes);
    if (event.type === 'receive') this.#countersOf(event.protocol).received(event.bytes);
    if (event.type === 'drop') this.#countersOf(event.protocol).drop(event.reason);
  }

  addLeftOut(protocol: string, { sent, sentBytes, received, receivedBytes }: LeftOutCounts): void {
    const counters = this.#countersOf(protocol);
    counters.sent(sentBytes, sent);
    counters.received(receivedBytes, received);
  }

  all(): TrafficMetrics {
    return Object.fromEntries([...this.#counters].map(([protocol, counters]) => [protocol, counters.snapshot()]));
  }

  #countersOf(protocol: string): TrafficCounters {
    const isNew = !this.#counters.has(protocol);
    const name = isNew && this.#counters.size >= MAX_COUNTED_PROTOCOLS ? UNKNOWN_PROTOCOL : protocol;
    let counters = this.#counters.get(name);
    if (counters === undefined) this.#counters.set(name, (counters = new TrafficCounters()));
    return counters;
  }
}

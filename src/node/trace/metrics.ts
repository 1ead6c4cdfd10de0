import type { DropReason, TraceEvent } from './event.ts';

export type ProtocolMetrics = ReturnType<Counters['snapshot']>;

/** Stands in for the protocol's name if a frame was dropped before its protocol was known. */
export const UNATTRIBUTED = '?';

/** Counts whole frames, including headers, of one protocol. */
export class Counters {
  private messagesSent = 0;
  private bytesSent = 0;
  private messagesReceived = 0;
  private bytesReceived = 0;
  private readonly dropped = new Map<DropReason, number>();

  /** @param bytes in total */
  sent(bytes: number, messages = 1): void {
    this.messagesSent += messages;
    this.bytesSent += bytes;
  }

  received(bytes: number, messages = 1): void {
    this.messagesReceived += messages;
    this.bytesReceived += bytes;
  }

  drop(reason: DropReason): void {
    this.dropped.set(reason, (this.dropped.get(reason) ?? 0) + 1);
  }

  snapshot() {
    const { messagesSent, bytesSent, messagesReceived, bytesReceived } = this;
    const dropped = Object.fromEntries(this.dropped);
    return { messagesSent, bytesSent, messagesReceived, bytesReceived, dropped };
  }
}

/**
 * For how many nodes an observer keeps data: as many as a vector clock has, which covers all tabs in a day's lessons.
 */
export const MAX_COUNTED_NODES = 256;

/** A node runs about a dozen protocols. More are counted together, as `?`. */
export const MAX_COUNTED_PROTOCOLS = 64;

export type TrafficMetrics = { readonly [protocol: string]: ProtocolMetrics };

/** Messages that were counted, but not reported one by one. */
export interface LeftOut {
  readonly sent: number;
  readonly sentBytes: number;
  readonly received: number;
  readonly receivedBytes: number;
}

/** Counts from events, like `node.metrics()`. A duplicate event counts twice. */
export class Traffic {
  private readonly counters = new Map<string, Counters>();

  add(event: TraceEvent): void {
    if (event.type === 'send') this.countersOf(event.protocol).sent(event.bytes);
    if (event.type === 'receive') this.countersOf(event.protocol).received(event.bytes);
    if (event.type === 'drop') this.countersOf(event.protocol).drop(event.reason);
  }

  addLeftOut(protocol: string, { sent, sentBytes, received, receivedBytes }: LeftOut): void {
    const counters = this.countersOf(protocol);
    counters.sent(sentBytes, sent);
    counters.received(receivedBytes, received);
  }

  all(): TrafficMetrics {
    return Object.fromEntries([...this.counters].map(([protocol, counters]) => [protocol, counters.snapshot()]));
  }

  private countersOf(protocol: string): Counters {
    const isNew = !this.counters.has(protocol);
    const name = isNew && this.counters.size >= MAX_COUNTED_PROTOCOLS ? UNATTRIBUTED : protocol;
    let counters = this.counters.get(name);
    if (counters === undefined) this.counters.set(name, (counters = new Counters()));
    return counters;
  }
}

import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { type ChannelsMessage, type Ack, type ChannelsMessageOf, PART_BYTES } from './messages.ts';

/** How long an acknowledgement waits, to travel with a part that goes the other way. */
const ACK_DELAY_MS: Milliseconds = 15;

/** Identifies a connection: its channel, the peer, and the number that each end has given it. */
export interface ConnectionEnds {
  readonly channel: string;
  readonly peer: NodeId;
  readonly ownNumber: number;
  readonly peerNumber: number;
}

/**
 * A reliable, ordered connection to one peer on one named channel: a small TCP, with a sliding window and cumulative
 * acks. Messages are cut into numbered parts, like TCP's segments.
 */
export class ChannelConnection {
  readonly ends: ConnectionEnds;
  private readonly host: Host<ChannelsMessage>;
  private readonly onMessage: (message: Uint8Array) => void;
  private readonly outgoing = new SendBuffer();
  private readonly incoming = new ReceiveBuffer();
  private ackAt: Milliseconds = Infinity;
  private wakeAt: Milliseconds = Infinity;
  private cancelWake: Cancel | null = null;
  private isClosed = false;

  constructor(host: Host<ChannelsMessage>, ends: ConnectionEnds, onMessage: (message: Uint8Array) => void) {
    this.host = host;
    this.ends = ends;
    this.onMessage = onMessage;
  }

  get waitingBytes(): number {
    return this.outgoing.bytes;
  }

  get oversizeCount(): number {
    return this.incoming.oversizeCount;
  }

  send(message: Uint8Array): void {
    this.outgoing.add(message);
    this.pump();
  }

  receive(message: ChannelsMessageOf<'part'> | ChannelsMessageOf<'ack'>): void {
    const now = this.host.monotonic();
    this.outgoing.receiveAck(message, now);
    const completed = message.type === 'part' ? this.incoming.receivePart(message) : [];
    if (message.type === 'part') {
      // Out of order or a duplicate: acknowledge at once.
      const isUnexpected = this.incoming.ack.buffered > 0 || message.number !== this.incoming.ack.upTo;
      this.ackAt = isUnexpected ? now : Math.min(this.ackAt, now + ACK_DELAY_MS);
    }
    for (const each of completed) if (!this.isClosed) this.onMessage(each);
    this.pump();
  }

  end(): void {
    this.isClosed = true;
    this.cancelWake?.();
  }

  /** Sends the parts and the acknowledgement that are due, and sets the timer for the next ones. */
  private pump(): void {
    if (this.isClosed) return;
    const { peer, channel, ownNumber: from, peerNumber: to } = this.ends;
    const now = this.host.monotonic();
    for (const due of this.outgoing.takeDue(now)) {
      const part = { channel, from, to, ...this.incoming.ack, ...due };
      this.host.send(peer, { type: 'part', ...part });
      this.ackAt = Infinity;
    }
    if (this.ackAt <= now) {
      this.host.send(peer, { type: 'ack', channel, from, to, ...this.incoming.ack });
      this.ackAt = Infinity;
    }
    this.rearm(now);
  }

  private rearm(now: Milliseconds): void {
    const next = Math.min(this.ackAt, this.outgoing.resendAt);
    if (next === this.wakeAt) return;
    this.cancelWake?.();
    this.wakeAt = next;
    this.cancelWake = next === Infinity ? null : this.host.after(Math.max(0, next - now), () => this.onTimer());
  }

  private onTimer(): void {
    this.cancelWake = null;
    this.wakeAt = Infinity;
    this.pump();
  }
}

/**
 * The largest message: enough for a document with years of history. Both ends may buffer this much for each neighbour
 * and channel.
 */
export const MAX_MESSAGE_BYTES = 8 * 1024 * 1024;

/** The receiving half of a connection. It puts parts in order, and joins them into messages. */
export class ReceiveBuffer {
  /** How many messages were dropped for being too long. */
  oversizeCount = 0;
  /** All parts up to this number have arrived. */
  private upTo = 0;
  private lastTransmission = 0;
  /** The parts that have arrived after a gap, by number. */
  private readonly outOfOrder = new Map<number, MessagePart>();
  private pieces: Uint8Array[] = [];
  private bytes = 0;

  /** `buffered` counts the parts after a gap, and `echo` tells the sender which transmission to time. */
  get ack(): Ack {
    return { upTo: this.upTo, buffered: this.outOfOrder.size, echo: this.lastTransmission };
  }

  /** Returns the messages that this part completes. They share no memory with it. */
  receivePart(part: Transmission): Uint8Array[] {
    this.lastTransmission = part.transmission;
    if (part.number <= this.upTo || part.number > this.upTo + WINDOW_PARTS) return [];
    this.outOfOrder.set(part.number, part);
    const messages: Uint8Array[] = [];
    for (;;) {
      const next = this.outOfOrder.get(this.upTo + 1);
      if (next === undefined) return messages;
      this.outOfOrder.delete(next.number);
      this.upTo = next.number;
      const message = this.append(next);
      if (message !== null) messages.push(message);
    }
  }

  private append({ bytes, last }: MessagePart): Uint8Array | null {
    this.bytes += bytes.length;
    const isTooLong = this.bytes > MAX_MESSAGE_BYTES;
    if (isTooLong) this.pieces = [];
    else this.pieces.push(bytes);
    if (!last) return null;
    const message = isTooLong ? null : concatenate(this.pieces, this.bytes);
    if (isTooLong) this.oversizeCount += 1;
    this.pieces = [];
    this.bytes = 0;
    return message;
  }
}

function concatenate(pieces: readonly Uint8Array[], length: number): Uint8Array {
  const whole = new Uint8Array(length);
  let offset = 0;
  for (const piece of pieces) {
    whole.set(piece, offset);
    offset += piece.length;
  }
  return whole;
}

/** The most parts in flight. Their 480 KiB keep a link of 100 Mbit/s with a round trip of 40 ms busy. */
export const WINDOW_PARTS = 32;

/** The shortest retransmission timeout leaves room for delayed acks. It also applies until a round trip is timed. */
const MIN_TIMEOUT_MS: Milliseconds = 250;

/** The longest round trip that the teacher's simulated latency can cause: two minutes. */
const MAX_TIMEOUT_MS: Milliseconds = 120_000;

/** The backoff is capped, so that a healed link is soon used again. */
const MAX_BACKOFF_MS: Milliseconds = 4_000;

/** With more doublings, the timeout would exceed `MAX_BACKOFF_MS` on any link. */
const MAX_DOUBLINGS = 5;

/** For how many recent transmissions the time of sending is kept, to measure their round trip. */
const MAX_TIMED_TRANSMISSIONS = 4 * WINDOW_PARTS;

/** The weight of a new measurement, as in TCP (RFC 6298). */
const RTT_GAIN = 1 / 8;

export interface MessagePart {
  readonly number: number;
  /** The last part of its message. */
  readonly last: boolean;
  readonly bytes: Uint8Array;
}

/** Each transmission of a part has its own number, so an ack shows which one it answers. */
export interface Transmission extends MessagePart {
  readonly transmission: number;
}

interface UnackedPart extends MessagePart {
  sentAt: Milliseconds;
}

/**
 * The sending half of a connection: a window of parts, repeated until the peer has them. After a timeout it goes back
 * to the oldest with a window of one, as TCP does, because it doesn't know which of the rest have arrived.
 */
export class SendBuffer {
  /** The total size of all unacknowledged parts, sent or not. */
  bytes = 0;
  resendAt: Milliseconds = Infinity;
  private readonly unacked: UnackedPart[] = [];
  /** How many of the `unacked` parts were sent since the last timeout. */
  private sentSinceTimeout = 0;
  private window = WINDOW_PARTS;
  private partCount = 0;
  private highestSent = 0;
  private isOldestLost = false;
  private roundTripMs: Milliseconds | null = null;
  private timeoutsInARow = 0;
  private transmissionCount = 0;
  /** When each transmission left, by its number. An ack's `echo` removes the entry. */
  private readonly sentAt = new Map<number, Milliseconds>();

  add(message: Uint8Array): void {
    const copy = message.slice();
    for (let offset = 0; offset === 0 || offset < copy.length; offset += PART_BYTES) {
      const bytes = copy.subarray(offset, offset + PART_BYTES);
      const last = offset + PART_BYTES >= copy.length;
      this.partCount += 1;
      this.unacked.push({ number: this.partCount, last, bytes, sentAt: -Infinity });
    }
    this.bytes += copy.length;
  }

  /** The parts to send now, for the first time or again. They count as sent from here on. */
  takeDue(now: Milliseconds): Transmission[] {
    if (this.resendAt <= now) this.goBack();
    const parts = this.isOldestLost ? this.unacked.slice(0, 1) : [];
    this.isOldestLost = false;
    const end = Math.min(this.unacked.length, this.window);
    parts.push(...this.unacked.slice(this.sentSinceTimeout, end));
    this.sentSinceTimeout = Math.max(this.sentSinceTimeout, end);
    if (parts.length > 0 && this.resendAt === Infinity) this.resendAt = now + this.timeoutMs;
    return parts.map((part) => this.transmit(part, now));
  }

  receiveAck({ upTo, buffered, echo }: Ack, now: Milliseconds): void {
    this.measureRoundTrip(echo, now);
    const ackedCount = Math.min(upTo, this.highestSent) - (this.partCount - this.unacked.length);
    if (ackedCount > 0) this.acknowledge(this.unacked.splice(0, ackedCount), now);
    const oldest = this.unacked[0];
    if (buffered === 0 || oldest === undefined) return;
    // The oldest part counts as lost if later parts have arrived, and a round trip has passed since it was sent.
    const isOverdue = now - oldest.sentAt >= (this.roundTripMs ?? MIN_TIMEOUT_MS);
    this.isOldestLost = this.sentSinceTimeout > 0 && isOverdue;
  }

  private transmit(part: UnackedPart, now: Milliseconds): Transmission {
    const { number, last, bytes } = part;
    part.sentAt = now;
    this.highestSent = Math.max(this.highestSent, number);
    this.transmissionCount += 1;
    this.sentAt.set(this.transmissionCount, now);
    if (this.sentAt.size > MAX_TIMED_TRANSMISSIONS) this.sentAt.delete(this.sentAt.keys().next().value!);
    return { number, last, bytes, transmission: this.transmissionCount };
  }

  private goBack(): void {
    this.timeoutsInARow += 1;
    this.resendAt = Infinity;
    this.sentSinceTimeout = 0;
    this.window = 1;
  }

  private acknowledge(parts: readonly UnackedPart[], now: Milliseconds): void {
    this.sentSinceTimeout = Math.max(0, this.sentSinceTimeout - parts.length);
    this.window = Math.min(WINDOW_PARTS, 2 * this.window);
    for (const { bytes } of parts) this.bytes -= bytes.length;
    this.timeoutsInARow = 0;
    const isSomethingSent = this.partCount - this.unacked.length < this.highestSent;
    this.resendAt = isSomethingSent ? now + this.timeoutMs : Infinity;
  }

  private measureRoundTrip(echo: number, now: Milliseconds): void {
    const sentAt = this.sentAt.get(echo);
    if (sentAt === undefined) return;
    this.sentAt.delete(echo);
    const previousMs = this.roundTripMs ?? now - sentAt;
    this.roundTripMs = previousMs + RTT_GAIN * (now - sentAt - previousMs);
  }

  /** Two round trips, doubled after each timeout so that a slow link isn't flooded. */
  private get timeoutMs(): Milliseconds {
    const baseMs = Math.max(MIN_TIMEOUT_MS, 2 * (this.roundTripMs ?? 0));
    const capMs = Math.max(MAX_BACKOFF_MS, Math.min(baseMs, MAX_TIMEOUT_MS));
    return Math.min(capMs, baseMs * 2 ** Math.min(this.timeoutsInARow, MAX_DOUBLINGS));
  }
}

import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { chunksOf, type Lane, MAX_CARRIED_BYTES, Reassembler, type SendOutcome } from '#src/node/wire/lane.ts';
import {
  decodeLinkMessage,
  encodeLinkMessage,
  LINK_VERSION,
  type LinkMessage,
  type Path,
  type ConnectionStage,
} from '#src/node/wire/link-messages.ts';
import type { Member } from '#src/node/wire/signaling-messages.ts';
import type { AttemptSignal, CloseReason, ConnectionLane } from './connection.ts';
import { FairShare } from './fair-share.ts';
import { PathRace, type PathRaceOptions } from './path-race.ts';
import type { Timers } from '../time/timers.ts';

/** How much can arrive before the other side's hello, because lanes can overtake each other. */
const MAX_EARLY_BYTES = 256 * 1024;

/** A neighbour that sends more is disconnected. The busiest lab sends a tenth of this over a link. */
const MAX_MESSAGES_PER_SECOND = 3_000;

/** One unreadable message may be our own bug. This many are the other side's fault. */
const MAX_UNREADABLE_MESSAGES = 8;

export type ManagementMessage = Exclude<LinkMessage, { type: 'hello' }>;

export interface ConversationListener {
  signal(signal: AttemptSignal): void;
  reachedStage(connectionStage: ConnectionStage): void;
  /** Both have said hello. */
  joined(hello: Member): void;
  frame(bytes: Uint8Array, lane: Lane): void;
  management(message: ManagementMessage): void;
  /** Called once, as the last event. */
  ended(reason: CloseReason | 'garbage'): void;
}

export interface ConversationOptions extends PathRaceOptions {
  readonly peerId: NodeId;
  readonly room: RoomCode;
  /**
   * This tab's own description. It's a function, because the student may rename the node while the two tabs connect.
   */
  readonly self: () => Member;
  readonly shares: TimeShares;
}

/** How much of this tab's time one neighbour may take. Beyond that, its datagrams are dropped and other messages wait. */
export interface TimeShares {
  readonly datagram: FairShare;
  readonly reliable: FairShare;
}

/** A backlog of this size would take minutes to handle. No honest neighbour sends so much. */
const MAX_WAITING_BYTES = 16 * 1024 * 1024;

export const sharesOf = (timers: Timers): TimeShares => ({
  datagram: new FairShare(timers, 0),
  reliable: new FairShare(timers, MAX_WAITING_BYTES),
});

/**
 * The protocol between two tabs on one connection: a hello in each direction, then frames and management messages. Too
 * many unreadable ones close it.
 */
export class Conversation {
  #options: ConversationOptions;
  #listener: ConversationListener | null;
  #race: PathRace;
  #reassembler = new Reassembler();
  #lanesOpen = false;
  #hello: Member | null = null;
  /** This tab's description, as last sent to the other side. */
  #sentMember: Member | null = null;
  #joined = false;
  /** Data that has arrived before both sides have said hello. */
  #early: { lane: Lane; bytes: Uint8Array }[] = [];
  #earlyBytes = 0;
  #unreadableCount = 0;
  #messagesThisSecond = 0;
  #secondStartedAt = 0;

  /** @throws while the browser allows no more connections */
  constructor(options: ConversationOptions, listener: ConversationListener) {
    this.#options = options;
    this.#listener = listener;
    this.#race = new PathRace(options, {
      signal: (signal) => {
        if (signal.type === 'answer') this.#listener?.reachedStage('offered');
        this.#listener?.signal(signal);
      },
      trying: () => this.#listener?.reachedStage('candidates'),
      open: () => this.#sayHello(),
      message: (lane, bytes) => {
        if (this.#isFlooded()) return this.#closeForMisbehaviour();
        const isDatagram = lane === 'datagram';
        const share = isDatagram ? options.shares.datagram : options.shares.reliable;
        if (!share.submit(bytes.length, () => this.#onMessage(lane, bytes)) && !isDatagram)
          this.#closeForMisbehaviour();
      },
      close: (reason) => this.#end(reason),
    });
  }

  signal(signal: AttemptSignal): void {
    if (signal.type === 'answer') this.#listener?.reachedStage('offered');
    this.#race.signal(signal);
  }

  send(frame: Uint8Array, lane: Lane): SendOutcome {
    if (frame.length > MAX_CARRIED_BYTES[lane]) return 'too-large';
    const connection = this.#race.winner;
    if (connection === null) return 'no-link';
    return lane === 'datagram' ? connection.sendDatagram(frame) : connection.sendStream(chunksOf(frame));
  }

  sendManagement(message: LinkMessage): void {
    this.#race.winner?.sendManagement(encodeLinkMessage(message));
  }

  get managementBacklogBytes(): number {
    return this.#race.winner?.managementBacklogBytes ?? 0;
  }

  async path(): Promise<Path | null> {
    return this.#race.winner?.path() ?? null;
  }

  /** The listener hears nothing more, but the connection stays open until `close`. */
  ignore(): void {
    this.#listener = null;
    this.#early = [];
  }

  close(): void {
    this.ignore();
    this.#race.close();
  }

  #sayHello(): void {
    this.#lanesOpen = true;
    this.#listener?.reachedStage('channel');
    const { room, self } = this.#options;
    this.#sentMember = self();
    this.sendManagement({ type: 'hello', version: LINK_VERSION, room, member: this.#sentMember });
    this.#joinIfReady();
  }

  /** Counts every message, because even one that's then dropped has cost the browser some time. */
  #isFlooded(): boolean {
    const now = performance.now();
    if (now - this.#secondStartedAt >= 1_000) {
      this.#secondStartedAt = now;
      this.#messagesThisSecond = 0;
    }
    return ++this.#messagesThisSecond > MAX_MESSAGES_PER_SECOND;
  }

  #onMessage(lane: ConnectionLane, bytes: Uint8Array): void {
    if (!this.#listener) return;
    if (lane === 'management') return this.#onManagement(bytes);
    if (this.#joined) return this.#onData(lane, bytes);
    this.#earlyBytes += bytes.length;
    if (this.#earlyBytes > MAX_EARLY_BYTES) return this.#closeForMisbehaviour();
    this.#early.push({ lane, bytes });
  }

  #onManagement(bytes: Uint8Array): void {
    const message = decodeLinkMessage(bytes);
    if (!message) return this.#onUnreadable();
    if (message.type === 'hello') return this.#onHello(message);
    if (this.#joined) this.#listener?.management(message);
  }

  #onHello({ room, member }: { room: RoomCode; member: Member }): void {
    if (this.#joined) return;
    if (room !== this.#options.room || member.id !== this.#options.peerId) return this.#closeForMisbehaviour();
    this.#hello = member;
    this.#joinIfReady();
  }

  #onData(lane: Lane, bytes: Uint8Array): void {
    if (lane === 'datagram') return this.#listener?.frame(bytes, lane);
    const frame = this.#reassembler.accept(bytes);
    if (frame === 'garbage') this.#onUnreadable();
    else if (frame !== 'incomplete') this.#listener?.frame(frame, lane);
  }

  #onUnreadable(): void {
    if (++this.#unreadableCount > MAX_UNREADABLE_MESSAGES) this.#closeForMisbehaviour();
  }

  #joinIfReady(): void {
    if (!this.#hello || !this.#lanesOpen || this.#joined) return;
    this.#joined = true;
    const early = this.#early;
    this.#early = [];
    const self = this.#options.self();
    if (self !== this.#sentMember) this.sendManagement({ type: 'roster', members: [self] });
    this.#listener?.joined(this.#hello);
    for (const { lane, bytes } of early) this.#onData(lane, bytes);
  }

  #closeForMisbehaviour(): void {
    this.#end('garbage');
    this.#race.close();
  }

  #end(reason: CloseReason | 'garbage'): void {
    const listener = this.#listener;
    this.ignore();
    listener?.ended(reason);
  }
}

import type { NodeId, RoomCode } from '#src/vocabulary.ts';
import { chunksOf, type Lane, MAX_CARRIED_BYTES, Reassembler, type SendOutcome } from '#src/wire/lane.ts';
import {
  decodeLinkMessage,
  encodeLinkMessage,
  LINK_VERSION,
  type LinkMessage,
  type Path,
  type Rung,
} from '#src/wire/link-messages.ts';
import type { Member } from '#src/wire/signaling-messages.ts';
import type { AttemptSignal, CloseReason, ConnectionLane } from './connection.ts';
import { FairShare } from './fair-share.ts';
import { PathRace, type PathRaceOptions } from './path-race.ts';
import type { Timers } from './timers.ts';

/** How much can arrive before the other side's hello, because lanes can overtake each other. */
const MAX_EARLY_BYTES = 256 * 1024;

/** The busiest lab sends a tenth of this over a link. */
const MAX_MESSAGES_A_SECOND = 3_000;

/** One unreadable message may be our own bug. This many are the other side's fault. */
const MAX_GARBAGE = 8;

export type ManagementMessage = Exclude<LinkMessage, { type: 'hello' }>;

export interface ConversationListener {
  signal(signal: AttemptSignal): void;
  climbed(rung: Rung): void;
  /** Both have said hello. */
  joined(hello: Member): void;
  frame(bytes: Uint8Array, lane: Lane): void;
  management(message: ManagementMessage): void;
  /** Called once, as the last event. */
  ended(reason: CloseReason | 'garbage'): void;
}

export interface ConversationOptions extends PathRaceOptions {
  readonly with: NodeId;
  readonly room: RoomCode;
  /** A function, because the student may rename the node while the two tabs connect. */
  readonly self: () => Member;
  readonly shares: Shares;
}

/** How much of this tab's time one neighbour may take. Beyond that, its datagrams are dropped and other messages wait. */
export interface Shares {
  readonly datagram: FairShare;
  readonly reliable: FairShare;
}

/** A backlog of this size would take minutes to handle. No honest neighbour sends so much. */
const MAX_WAITING_BYTES = 16 * 1024 * 1024;

export const sharesOf = (timers: Timers): Shares => ({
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
  /** As last sent to the other side. */
  #sentMember: Member | null = null;
  #joined = false;
  #early: { lane: Lane; bytes: Uint8Array }[] = [];
  #earlyBytes = 0;
  #garbage = 0;
  #counted = 0;
  #countedSince = 0;

  /** @throws while the browser allows no more connections */
  constructor(options: ConversationOptions, listener: ConversationListener) {
    this.#options = options;
    this.#listener = listener;
    this.#race = new PathRace(options, {
      signal: (signal) => {
        if (signal.type === 'answer') this.#listener?.climbed('offered');
        this.#listener?.signal(signal);
      },
      trying: () => this.#listener?.climbed('candidates'),
      open: () => this.#sayHello(),
      message: (lane, bytes) => {
        if (this.#isFlooded()) return this.#giveUp();
        const isDatagram = lane === 'datagram';
        const share = isDatagram ? options.shares.datagram : options.shares.reliable;
        if (!share.take(bytes.length, () => this.#heard(lane, bytes)) && !isDatagram) this.#giveUp();
      },
      close: (reason) => this.#end(reason),
    });
  }

  signal(signal: AttemptSignal): void {
    if (signal.type === 'answer') this.#listener?.climbed('offered');
    this.#race.signal(signal);
  }

  send(frame: Uint8Array, lane: Lane): SendOutcome {
    if (frame.length > MAX_CARRIED_BYTES[lane]) return 'too-large';
    const connection = this.#race.winner;
    if (connection === null) return 'no-link';
    return lane === 'datagram' ? connection.sendDatagram(frame) : connection.sendStream(chunksOf(frame));
  }

  manage(message: LinkMessage): void {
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
    this.#listener?.climbed('channel');
    const { room, self } = this.#options;
    this.#sentMember = self();
    this.manage({ type: 'hello', version: LINK_VERSION, room, member: this.#sentMember });
    this.#joinIfReady();
  }

  /** Counts every message, because even one that's then dropped has cost the browser some time. */
  #isFlooded(): boolean {
    const now = performance.now();
    if (now - this.#countedSince >= 1_000) {
      this.#countedSince = now;
      this.#counted = 0;
    }
    return ++this.#counted > MAX_MESSAGES_A_SECOND;
  }

  #heard(lane: ConnectionLane, bytes: Uint8Array): void {
    if (!this.#listener) return;
    if (lane === 'management') return this.#heardManagement(bytes);
    if (this.#joined) return this.#heardData(lane, bytes);
    this.#earlyBytes += bytes.length;
    if (this.#earlyBytes > MAX_EARLY_BYTES) return this.#giveUp();
    this.#early.push({ lane, bytes });
  }

  #heardManagement(bytes: Uint8Array): void {
    const message = decodeLinkMessage(bytes);
    if (!message) return this.#heardGarbage();
    if (message.type === 'hello') return this.#heardHello(message);
    if (this.#joined) this.#listener?.management(message);
  }

  #heardHello({ room, member }: { room: RoomCode; member: Member }): void {
    if (this.#joined) return;
    if (room !== this.#options.room || member.id !== this.#options.with) return this.#giveUp();
    this.#hello = member;
    this.#joinIfReady();
  }

  #heardData(lane: Lane, bytes: Uint8Array): void {
    if (lane === 'datagram') return this.#listener?.frame(bytes, lane);
    const frame = this.#reassembler.accept(bytes);
    if (frame === 'garbage') this.#heardGarbage();
    else if (frame !== 'incomplete') this.#listener?.frame(frame, lane);
  }

  #heardGarbage(): void {
    if (++this.#garbage > MAX_GARBAGE) this.#giveUp();
  }

  #joinIfReady(): void {
    if (!this.#hello || !this.#lanesOpen || this.#joined) return;
    this.#joined = true;
    const early = this.#early;
    this.#early = [];
    const self = this.#options.self();
    if (self !== this.#sentMember) this.manage({ type: 'roster', members: [self] });
    this.#listener?.joined(this.#hello);
    for (const { lane, bytes } of early) this.#heardData(lane, bytes);
  }

  #giveUp(): void {
    this.#end('garbage');
    this.#race.close();
  }

  #end(reason: CloseReason | 'garbage'): void {
    const listener = this.#listener;
    this.ignore();
    listener?.ended(reason);
  }
}

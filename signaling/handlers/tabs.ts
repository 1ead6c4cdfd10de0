import type { ServerToTab } from '#src/room/control-plane.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { type Rate, TokenBucket } from '#src/node/network/token-bucket.ts';
import type { Replica } from '../rooms/rooms.ts';
import type { Holder } from '../limits/shares.ts';
import type { Post } from '../rooms/stored-room.ts';

/** Messages are carried by socket.io (`socket-io.ts`), or by the browser itself in a page (`in-page/`). */
export interface Tabs {
  /** Only finds tabs connected to this server. */
  find(id: string): TabSocket | undefined;
  /** Sends a message to a room's tabs on this server. */
  tell<Event extends keyof ServerToTab>(room: RoomCode, message: Message<Event>, except?: readonly string[]): void;
  /** Sends a message to these tabs of this server, and encodes it only once. */
  tellEach<Event extends keyof ServerToTab>(sockets: readonly TabSocket[], message: Message<Event>): void;
  /** Sends a message to a tab on another server. */
  sendToOtherServer<Event extends keyof ServerToTab>(id: string, message: Message<Event>): void;
  /**
   * Asks a tab on any server. Returns its reply as the only item, or nothing if it didn't reply in time, or has gone.
   */
  ask(id: string, question: Question, withinMs: Milliseconds): Promise<readonly unknown[]>;
  /** Closes a tab's connection at once, without sending what is still queued for it. */
  cut(socket: TabSocket): void;
  /** The tab has taken or left a seat, which changes the limits of its connection. */
  moved(socket: TabSocket): void;
  originOf(socket: TabSocket): string | undefined;
}

export type Message<Event extends keyof ServerToTab> = readonly [Event, ...Parameters<ServerToTab[Event]>];
/** What the server asks a tab: whether it is still open, or to carry out a teacher’s order. */
export type Question = readonly ['there'] | readonly ['act', NodeOrder];

export interface TabSocket {
  readonly id: string;
  readonly connected: boolean;
  data: Visitor;
  emit<Event extends keyof ServerToTab>(...message: Message<Event>): unknown;
  join(room: RoomCode): unknown;
  leave(room: RoomCode): unknown;
  /** Sends what still waits first. */
  disconnect(close: true): unknown;
}

/** The seat that a connection has in a room. */
export interface Place {
  readonly replica: Replica;
  readonly id: NodeId;
  readonly post: Post;
  readonly teacher: boolean;
  readonly holder: Holder;
}

/** What the server knows about one connection. It's kept small, because there are thousands. */
export class Visitor {
  /** Its IPv4 address or IPv6 network: see `subscriberOf`. */
  readonly subscriber: string;
  readonly tokens: TokenBucket;
  /** Only `setPlace` changes it. */
  place: Place | undefined;

  constructor(subscriber: string, rate: Rate, now: Milliseconds) {
    this.subscriber = subscriber;
    this.tokens = new TokenBucket(rate, now);
  }
}

import type { LeadQuestion, ServerToTab } from '#src/room/control-plane.ts';
import type { StudentRoomState } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { type Rate, TokenBucket } from '#src/node/network/token-bucket.ts';
import type { RoomReplica } from '../rooms/rooms.ts';
import type { LinkBacklog } from '../limits/link-backlog.ts';
import type { HolderPath } from '../limits/shares.ts';
import type { SeatKind } from '../rooms/stored-room.ts';

/**
 * How the server's handlers reach browser tabs, whatever carries the messages: socket.io (`transport/socket-io.ts`), or
 * function calls if the server runs inside a page (`in-page/tabs.ts`).
 */
export interface Tabs {
  /** Only finds tabs connected to this server. */
  find(socketId: string): TabSocket | undefined;
  /** Sends a message to a room's tabs on this server. */
  broadcast<Event extends keyof ServerToTab>(
    room: RoomCode,
    message: ServerMessage<Event>,
    exceptSocketIds?: readonly string[],
  ): void;
  /** Sends a message to a tab on another server. */
  sendToOtherServer(socketId: string, message: ForwardedMessage): void;
  /** Asks a tab on any server. Returns its reply as the only item, or no item if the tab is too slow or has gone. */
  ask(socketId: string, request: TabRequest, timeoutMs: Milliseconds): Promise<readonly unknown[]>;
  /** The bytes that wait to be sent to a tab. */
  backlogBytesOf(socket: TabSocket): number;
  /** Closes a tab's connection at once, without sending what is still queued for it. */
  drop(socket: TabSocket): void;
  /** The tab has joined or left a room, which changes the limits of its connection. */
  onSeatingChanged(socket: TabSocket): void;
  /** The Origin header with which the tab connected. */
  originOf(socket: TabSocket): string | undefined;
}

/** An event's name, followed by its arguments. */
export type ServerMessage<Event extends keyof ServerToTab> = readonly [Event, ...Parameters<ServerToTab[Event]>];
/** What one tab can send to another. */
export type ForwardedMessage = ServerMessage<'signal'> | ServerMessage<'link-data'>;
/** `there` checks that a tab is still open, `act` is a teacher's order, and `ask-lead` is for the leading page. */
export type TabRequest = readonly ['there'] | readonly ['act', NodeOrder] | readonly ['ask-lead', LeadQuestion];

/** The server's end of one tab's connection: the part of socket.io's `Socket` that the handlers use. */
export interface TabSocket {
  readonly id: string;
  readonly connected: boolean;
  data: SocketData;
  emit<Event extends keyof ServerToTab>(...message: ServerMessage<Event>): unknown;
  /** Subscribes to the room's broadcasts. It gives the tab no seat. */
  join(room: RoomCode): unknown;
  leave(room: RoomCode): unknown;
  /** Sends what is still queued, and then closes the connection. */
  disconnect(close: true): unknown;
}

/** Which room a connection has joined, and as whom. A seat is a tab's membership of a room. */
export interface Seating {
  /** This server's copy of the room. */
  readonly replica: RoomReplica;
  readonly id: NodeId;
  /** Whether it's a node of the mesh, a teacher's page, or a student who only watches. */
  readonly kind: SeatKind;
  readonly isTeacher: boolean;
  /** Whose fair share of the server's resources this connection uses. */
  readonly holder: HolderPath;
}

/** A connection that came through the server's tunnel, which only serves one room. */
export interface TunnelVisit {
  /** The tunnel's public origin when the tab connected. */
  readonly origin: string;
  /** Null if this is the room's code. The answer may come late, which slows guessing down. */
  checkCode(code: RoomCode): Promise<'unknown-room' | 'too-fast' | null>;
}

/** What the server knows about one connection. It's kept small, because there are thousands. */
export class SocketData {
  /** The tab's IPv4 address, or the first 64 bits of its IPv6 address. Limits apply to each prefix. */
  readonly ipPrefix: string;
  /** Limits the rate of the tab's events. */
  readonly tokens: TokenBucket;
  /** Limits the packets of its links through the server. Most tabs never send one. */
  linkDataTokens: TokenBucket | undefined;
  /** The packets of such links that wait to be sent to it. */
  linkBacklog: LinkBacklog | undefined;
  /** Undefined while the tab is in no room. Only `setSeating` changes it. */
  seating: Seating | undefined;
  /** The room's state as the tab has it. Undefined while it's in no room. */
  sentState: StudentRoomState | undefined;
  tunnel: TunnelVisit | undefined;

  constructor(ipPrefix: string, rate: Rate, now: Milliseconds) {
    this.ipPrefix = ipPrefix;
    this.tokens = new TokenBucket(rate, now);
  }
}

import type { ServerToTab } from '#src/room/control-plane.ts';
import type { NodeOrder } from '#src/network/node-condition.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import { type Rate, TokenBucket } from './limits.ts';
import type { Replica } from './rooms.ts';

/** Messages are carried by socket.io (`socket-io.ts`), or by the browser itself in the demo (`demo/`). */
export interface Tabs {
  /** Only finds tabs connected to this server. */
  find(id: string): TabSocket | undefined;
  all(): Iterable<TabSocket>;
  /** Sends a message to a room's tabs on this server. */
  tell<Event extends keyof ServerToTab>(room: RoomCode, message: Message<Event>, except?: readonly string[]): void;
  /** Sends a message to a tab on another server. */
  sendToOtherServer<Event extends keyof ServerToTab>(id: string, message: Message<Event>): void;
  /**
   * Asks a tab on any server. Returns its reply as the only item, or nothing if it didn't reply in time, or has gone.
   */
  ask(id: string, question: Question, withinMs: Milliseconds): Promise<readonly unknown[]>;
  /** Without sending what still waits. */
  cut(socket: TabSocket): void;
  limitMessages(socket: TabSocket, bytes: number): void;
  /** Messages that wait because the tab doesn't read them. */
  backlog(socket: TabSocket): number;
  originOf(socket: TabSocket): string | undefined;
}

export type Message<Event extends keyof ServerToTab> = readonly [Event, ...Parameters<ServerToTab[Event]>];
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

interface Place {
  readonly replica: Replica;
  readonly id: NodeId;
  readonly teacher: boolean;
}

/** Kept small, because there are thousands. */
export class Visitor {
  readonly tokens: TokenBucket;
  place: Place | undefined;

  constructor(rate: Rate, now: Milliseconds) {
    this.tokens = new TokenBucket(rate, now);
  }
}

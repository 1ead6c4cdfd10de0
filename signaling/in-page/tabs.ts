import type { ForwardedMessage, ServerMessage, TabRequest, Tabs, TabSocket, SocketData } from '../handlers/tabs.ts';
import type { ServerToTab } from '#src/room/control-plane.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { PageChannel } from './channel.ts';

/**
 * Takes the place of socket.io when the signaling server runs inside a browser page, as in the demo. Both ends of a
 * connection are then in the same page. The page's own client is called a tab here, as on the real server. Tabs in
 * other pages are reached through a BroadcastChannel.
 */

/**
 * How long the server waits for a tab in another page to say that it's still open (the request 'there'). After a
 * reload, the page that is asked no longer exists, and the new one may have to wait this long to join.
 */
const PRESENCE_TIMEOUT_MS: Milliseconds = 300;

type Listener = (...args: unknown[]) => void;
type ReplyCallback = (timeoutError: Error | null, answer?: unknown) => void;

/** Copies a value, as if it had been sent. Neither end can change the other's. */
const jsonCopy = <Value>(value: Value): Value =>
  typeof value === 'function' || value === undefined ? value : (JSON.parse(JSON.stringify(value)) as Value);

/** Adds a reply function as the last argument. If that isn't called in time, `onReply` gets an error. */
function withReply(args: readonly unknown[], timeoutMs: Milliseconds, onReply: ReplyCallback): unknown[] {
  const timeout = setTimeout(() => onReply(new Error('no answer')), timeoutMs);
  const reply = (answer: unknown) => {
    clearTimeout(timeout);
    queueMicrotask(() => onReply(null, jsonCopy(answer)));
  };
  return [...args, reply];
}

export interface SocketHandlers {
  readonly connected: (socket: PageSocket) => void;
  readonly received: (socket: PageSocket, event: string, args: readonly unknown[]) => void;
  readonly lost: (socket: PageSocket) => void;
}

/** The tab's end of a connection. It has the methods of socket.io's client that the pages use. */
export class PageClientSocket {
  connected = false;
  readonly #server: Promise<PageTabs>;
  readonly #listeners = new Map<string, Listener>();
  #wantsConnection = false;
  #socket: PageSocket | null = null;

  constructor(server: Promise<PageTabs>) {
    this.#server = server;
  }

  get id(): string | undefined {
    return this.#socket?.id;
  }

  on(event: string, listener: Listener): void {
    this.#listeners.set(event, listener);
  }

  connect(): void {
    if (this.#wantsConnection) return;
    this.#wantsConnection = true;
    this.#server.then(
      (tabs) => {
        if (!this.#wantsConnection || this.connected) return;
        this.#socket = tabs.accept(this);
        this.connected = true;
        this.dispatch('connect');
      },
      (error: unknown) => this.dispatch('connect_error', error),
    );
  }

  disconnect(): void {
    this.#wantsConnection = false;
    this.#socket?.handleClose();
    this.#end('io client disconnect');
  }

  emit(event: string, ...args: unknown[]): void {
    this.#socket?.receive(event, args);
  }

  timeout(timeoutMs: Milliseconds) {
    return {
      emit: (event: string, ...args: unknown[]) =>
        this.emit(event, ...withReply(args.slice(0, -1), timeoutMs, args.at(-1) as ReplyCallback)),
    };
  }

  dispatch(event: string, ...args: unknown[]): void {
    this.#listeners.get(event)?.(...args);
  }

  /** Called when the server has closed the connection. */
  close(): void {
    this.#wantsConnection = false;
    this.#end('io server disconnect');
  }

  #end(reason: string): void {
    this.#socket = null;
    if (!this.connected) return;
    this.connected = false;
    this.dispatch('disconnect', reason);
  }
}

/** What the server needs of a tab's end. */
export type TabEnd = Pick<PageClientSocket, 'connected' | 'dispatch' | 'close'>;

/** The server's end of a connection. */
class PageSocket implements TabSocket {
  readonly id: string;
  readonly rooms = new Set<string>();
  data!: SocketData;
  connected = true;
  readonly #tabEnd: TabEnd;
  readonly #handlers: SocketHandlers;

  constructor(id: string, tabEnd: TabEnd, handlers: SocketHandlers) {
    this.id = id;
    this.#tabEnd = tabEnd;
    this.#handlers = handlers;
  }

  emit<Event extends keyof ServerToTab>(...message: ServerMessage<Event>): void {
    this.deliver(message);
  }

  deliver(message: readonly unknown[]): void {
    const [event, ...args] = message.map(jsonCopy) as [string, ...unknown[]];
    queueMicrotask(() => this.#tabEnd.connected && this.#tabEnd.dispatch(event, ...args));
  }

  join(room: string): void {
    this.rooms.add(room);
  }

  leave(room: string): void {
    this.rooms.delete(room);
  }

  disconnect(): void {
    this.handleClose();
    queueMicrotask(() => this.#tabEnd.close());
  }

  /** Synchronous, so that the last messages of a closing page still arrive. */
  receive(event: string, args: readonly unknown[]): void {
    if (this.connected) this.#handlers.received(this, event, args.map(jsonCopy));
  }

  handleClose(): void {
    if (!this.connected) return;
    this.connected = false;
    this.#handlers.lost(this);
  }
}

/** All connections of this page's server. */
export class PageTabs implements Tabs {
  /** Set before the first tab connects. */
  handlers!: SocketHandlers;
  readonly #channel: PageChannel;
  readonly #sockets = new Map<string, PageSocket>();
  #connectionCount = 0;

  constructor(channel: PageChannel) {
    this.#channel = channel;
    channel.deliver = (to, message) => this.#sockets.get(to)?.deliver(message);
  }

  accept(tabEnd: TabEnd): PageSocket {
    const { connected, received, lost } = this.handlers;
    const forget = (socket: PageSocket) => {
      this.#sockets.delete(socket.id);
      lost(socket);
    };
    const id = `${this.#channel.pageId}.${++this.#connectionCount}`;
    const socket = new PageSocket(id, tabEnd, { connected, received, lost: forget });
    this.#sockets.set(id, socket);
    connected(socket);
    return socket;
  }

  find(id: string): PageSocket | undefined {
    return this.#sockets.get(id);
  }

  broadcast<Event extends keyof ServerToTab>(
    room: string,
    message: ServerMessage<Event>,
    exceptSocketIds: readonly string[] = [],
  ): void {
    for (const socket of this.#sockets.values())
      if (socket.rooms.has(room) && !exceptSocketIds.includes(socket.id)) socket.deliver(message);
  }

  sendToOtherServer(id: string, message: ForwardedMessage): void {
    this.#channel.send(id, message);
  }

  ask(id: string, request: TabRequest, timeoutMs: Milliseconds): Promise<readonly unknown[]> {
    const socket = this.#sockets.get(id);
    if (!socket) return this.#channel.ask(id, request, request[0] === 'there' ? PRESENCE_TIMEOUT_MS : timeoutMs);
    return new Promise((resolve) =>
      socket.deliver(withReply(request, timeoutMs, (timeoutError, answer) => resolve(timeoutError ? [] : [answer]))),
    );
  }

  drop(socket: TabSocket): void {
    socket.disconnect(true);
  }

  // On the real server, joining a room changes a connection's limits. Connections within a page have none.
  onSeatingChanged(): void {}
  backlogBytesOf = () => 0;
  originOf = () => undefined;
}

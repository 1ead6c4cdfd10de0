import type { Message, Question, Tabs, TabSocket, Visitor } from '../handlers/tabs.ts';
import type { ServerToTab } from '#src/room/control-plane.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Channel } from './channel.ts';

/** Connections between tabs and the server in the same page. Other pages are reached through the channel. */

/**
 * How long the server waits for a tab in another page to say that it's still open. After a reload, the node's former
 * page is asked, and only this timeout may show that it has closed.
 */
const PRESENCE_TIMEOUT_MS: Milliseconds = 300;

type Listener = (...args: unknown[]) => void;
type Answered = (timedOut: Error | null, answer?: unknown) => void;

/** Copies a value, as if it had been sent. Neither end can change the other's. */
const copied = <Value>(value: Value): Value =>
  typeof value === 'function' || value === undefined ? value : (JSON.parse(JSON.stringify(value)) as Value);

/** Adds a reply function as the last argument. If it isn't called in time, `answered` gets an error. */
function withReply(args: readonly unknown[], ms: Milliseconds, answered: Answered): unknown[] {
  const timeout = setTimeout(() => answered(new Error('no answer')), ms);
  const reply = (answer: unknown) => {
    clearTimeout(timeout);
    queueMicrotask(() => answered(null, copied(answer)));
  };
  return [...args, reply];
}

export interface Handlers {
  readonly connected: (socket: PageSocket) => void;
  readonly received: (socket: PageSocket, event: string, args: readonly unknown[]) => void;
  readonly lost: (socket: PageSocket) => void;
}

/** The tab's end of a connection. It has the methods of socket.io's client that the pages use. */
export class PageLink {
  connected = false;
  readonly #server: Promise<PageTabs>;
  readonly #listeners = new Map<string, Listener>();
  #isWanted = false;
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
    if (this.#isWanted) return;
    this.#isWanted = true;
    this.#server.then(
      (tabs) => {
        if (!this.#isWanted || this.connected) return;
        this.#socket = tabs.accept(this);
        this.connected = true;
        this.hear('connect');
      },
      (error: unknown) => this.hear('connect_error', error),
    );
  }

  disconnect(): void {
    this.#isWanted = false;
    this.#socket?.lose();
    this.#end('io client disconnect');
  }

  emit(event: string, ...args: unknown[]): void {
    this.#socket?.receive(event, args);
  }

  timeout(ms: Milliseconds) {
    return {
      emit: (event: string, ...args: unknown[]) =>
        this.emit(event, ...withReply(args.slice(0, -1), ms, args.at(-1) as Answered)),
    };
  }

  hear(event: string, ...args: unknown[]): void {
    this.#listeners.get(event)?.(...args);
  }

  /** The server has closed it. */
  close(): void {
    this.#isWanted = false;
    this.#end('io server disconnect');
  }

  #end(reason: string): void {
    this.#socket = null;
    if (!this.connected) return;
    this.connected = false;
    this.hear('disconnect', reason);
  }
}

/** What the server needs of a tab's end. */
export type TabEnd = Pick<PageLink, 'connected' | 'hear' | 'close'>;

/** The server's end of a connection. */
class PageSocket implements TabSocket {
  readonly id: string;
  readonly rooms = new Set<string>();
  data!: Visitor;
  connected = true;
  readonly #link: TabEnd;
  readonly #handlers: Handlers;

  constructor(id: string, link: TabEnd, handlers: Handlers) {
    this.id = id;
    this.#link = link;
    this.#handlers = handlers;
  }

  emit<Event extends keyof ServerToTab>(...message: Message<Event>): void {
    this.pass(message);
  }

  pass(message: readonly unknown[]): void {
    const [event, ...args] = message.map(copied) as [string, ...unknown[]];
    queueMicrotask(() => this.#link.connected && this.#link.hear(event, ...args));
  }

  join(room: string): void {
    this.rooms.add(room);
  }

  leave(room: string): void {
    this.rooms.delete(room);
  }

  disconnect(): void {
    this.lose();
    queueMicrotask(() => this.#link.close());
  }

  /** Synchronous, so that the last messages of a closing page still arrive. */
  receive(event: string, args: readonly unknown[]): void {
    if (this.connected) this.#handlers.received(this, event, args.map(copied));
  }

  lose(): void {
    if (!this.connected) return;
    this.connected = false;
    this.#handlers.lost(this);
  }
}

export class PageTabs implements Tabs {
  /** Set before the first tab connects. */
  handlers!: Handlers;
  readonly #channel: Channel;
  readonly #sockets = new Map<string, PageSocket>();
  #accepted = 0;

  constructor(channel: Channel) {
    this.#channel = channel;
    channel.deliver = (to, message) => this.#sockets.get(to)?.pass(message);
  }

  accept(link: TabEnd): PageSocket {
    const { connected, received, lost } = this.handlers;
    const forget = (socket: PageSocket) => {
      this.#sockets.delete(socket.id);
      lost(socket);
    };
    const id = `${this.#channel.page}.${++this.#accepted}`;
    const socket = new PageSocket(id, link, { connected, received, lost: forget });
    this.#sockets.set(id, socket);
    connected(socket);
    return socket;
  }

  find(id: string): PageSocket | undefined {
    return this.#sockets.get(id);
  }

  tell<Event extends keyof ServerToTab>(room: string, message: Message<Event>, except: readonly string[] = []): void {
    for (const socket of this.#sockets.values())
      if (socket.rooms.has(room) && !except.includes(socket.id)) socket.pass(message);
  }

  tellEach<Event extends keyof ServerToTab>(sockets: readonly TabSocket[], message: Message<Event>): void {
    for (const socket of sockets) socket.emit(...message);
  }

  sendToOtherServer<Event extends keyof ServerToTab>(id: string, message: Message<Event>): void {
    this.#channel.send(id, message);
  }

  ask(id: string, question: Question, withinMs: Milliseconds): Promise<readonly unknown[]> {
    const socket = this.#sockets.get(id);
    if (!socket) return this.#channel.ask(id, question, question[0] === 'there' ? PRESENCE_TIMEOUT_MS : withinMs);
    return new Promise((resolve) =>
      socket.pass(withReply(question, withinMs, (timedOut, answer) => resolve(timedOut ? [] : [answer]))),
    );
  }

  cut(socket: TabSocket): void {
    socket.disconnect(true);
  }

  // Both ends are in the same page, so no message is too large, and none has to wait.
  moved(): void {}
  originOf = () => undefined;
}

import { TokenBucket } from '#src/node/network/token-bucket.ts';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket as TcpSocket } from 'node:net';
import { subscriberOf, visitorAddress } from '../http/addresses.ts';
import { type Limits, MAX_REQUEST_BYTES, PIECE_OVERHEAD_BYTES } from '../limits/limits.ts';
import { type Holder, Shares } from '../limits/shares.ts';
import type { Counters } from '../counters.ts';
import type { FairQueue } from './fair-queue.ts';

/**
 * All TCP connections, below HTTP, WebSockets and TURN. Those protocols don't read for themselves: they're fed a slice
 * at a time, when it's that connection's turn.
 *
 * Invariants:
 * - No parser gets more of one message than the connection may send.
 * - A parser that throws ends its own connection.
 * - Connections, and the bytes that wait in them in both directions, stay within their limits.
 */

/**
 * How much one connection's parser gets in one turn. A usual message fits. At worst, a slice holds a few hundred frames
 * or requests, which take a millisecond.
 */
const SLICE_BYTES = 2_048;

/** The group of all connections that have no seat in a room. */
const GUESTS = '';

export interface ConnectionsOptions {
  readonly limits: Limits;
  readonly counters: Counters;
  readonly fairQueue: FairQueue;
  readonly behindProxy: boolean;
  /** Gets the connections that begin with a zero. A request of HTTP begins with a letter. */
  readonly serveTurn: ((connection: Connection) => void) | null;
}

export class Connection {
  readonly tcp: TcpSocket;
  /** Under whose fair share it counts: its subscriber, and its room or GUESTS. */
  holder: readonly [string, string];
  maxMessageBytes = MAX_REQUEST_BYTES;
  /** Responses of HTTP are the pages' files, which are in memory anyway. So they don't count as waiting. */
  protocol: 'http' | 'websocket' | 'turn' = 'http';
  /** Bytes that a library has queued for it, and not yet written. */
  queuedBytes = 0;
  /** What the parser has of a message that isn't complete yet. */
  readonly unfinished = { bytes: 0, pieces: 0 };
  readonly rate: TokenBucket;
  readonly readSlice: () => void;
  /** A request of HTTP has arrived, and its response has not been sent yet. */
  isAnswering = false;

  constructor(tcp: TcpSocket, { byteRate }: Limits, readSlice: () => void) {
    this.readSlice = readSlice;
    this.tcp = tcp;
    this.holder = [subscriberOf(tcp.remoteAddress ?? ''), GUESTS];
    this.rate = new TokenBucket(byteRate, performance.now());
  }

  /** Its protocol calls this after each whole request, packet or message. */
  finishedMessage(): void {
    this.unfinished.bytes = 0;
    this.unfinished.pieces = 0;
  }

  get backlogBytes(): number {
    return this.protocol === 'http' ? 0 : this.queuedBytes + this.tcp.writableLength;
  }

  get bufferedBytes(): number {
    const { bytes, pieces } = this.unfinished;
    return this.tcp.readableLength + bytes + pieces * PIECE_OVERHEAD_BYTES + this.backlogBytes;
  }
}

export class Connections {
  readonly #options: ConnectionsOptions;
  readonly #byTcp = new WeakMap<object, Connection>();
  readonly #open = new Set<Connection>();
  /** Those that the relay's limits count. */
  readonly #relayed = new Set<Connection>();
  readonly #guests = new Shares<Connection>();
  readonly #buffers = new Shares<Connection>();

  constructor(http: Server, options: ConnectionsOptions) {
    this.#options = options;
    // The http server must listen itself, or Node doesn't enforce its timeouts. So its own listener is called later.
    const serveHttp = http.listeners('connection')[0] as (this: Server, socket: TcpSocket) => void;
    http.removeListener('connection', serveHttp);
    http.on('connection', (tcp) => this.#accept(tcp, () => serveHttp.call(http, tcp)));
  }

  of(request: IncomingMessage): Connection {
    return this.#byTcp.get(request.socket)!;
  }

  /**
   * The head of a request has arrived. Behind a proxy, only that says whose connection this is.
   *
   * @param response none for an upgrade, after which no request may follow
   * @returns false if that has ended the connection: no browser asks before it has its last answer, and answers that
   *   nobody reads would pile up
   */
  admit(request: IncomingMessage, response?: ServerResponse): boolean {
    const connection = this.of(request);
    if (connection.isAnswering) this.cut(connection);
    if (connection.tcp.destroyed) return false;
    connection.isAnswering = true;
    response?.once('finish', () => (connection.isAnswering = false));
    connection.finishedMessage();
    const address = visitorAddress(request.headers, request.socket.remoteAddress, this.#options.behindProxy);
    const subscriber = subscriberOf(address);
    if (subscriber !== connection.holder[0]) this.move(connection, [subscriber]);
    return true;
  }

  /** With a group, it has a seat in a room. Without one, it's a guest. */
  move(connection: Connection, [subscriber = '', group = GUESTS]: Holder): void {
    if (!this.#open.has(connection)) return;
    connection.holder = [subscriber, group];
    if (group === GUESTS) this.#guests.set(connection, connection.holder);
    else this.#guests.delete(connection);
  }

  /** It carries a relayed link, so the relay limits how many of its kind there are. */
  handOver(connection: Connection): void {
    this.#guests.delete(connection);
    this.#relayed.add(connection);
  }

  /** Call this when more waits in a connection. It may end this one, or those of a larger holder. */
  measure(connection: Connection): void {
    if (!this.#open.has(connection)) return;
    const { limits, counters } = this.#options;
    if (connection.backlogBytes > limits.backlogBytes) {
      counters.slowReadersCut++;
      return this.cut(connection);
    }
    this.#buffers.set(connection, connection.holder, connection.bufferedBytes);
    while (this.#buffers.total > limits.bufferedBytes) {
      const fullest = [...this.#buffers.largest()].reduce((a, b) => (b.bufferedBytes > a.bufferedBytes ? b : a));
      counters.gaveWay.buffers++;
      this.cut(fullest);
    }
  }

  /** Ends it without sending what still waits. A tab then reconnects by itself. */
  cut(connection: Connection): void {
    this.#open.delete(connection);
    this.#relayed.delete(connection);
    this.#guests.delete(connection);
    this.#buffers.delete(connection);
    connection.tcp.destroy();
  }

  /** Notes which backlogs have shrunk, and goes on with connections that had to wait for their rate. */
  sweep(): void {
    for (const connection of this.#open) {
      this.measure(connection);
      if (connection.tcp.readableLength > 0) this.#enqueue(connection);
    }
  }

  /** Node doesn't close connections that have become WebSockets. */
  closeAll(): void {
    for (const connection of this.#open) this.cut(connection);
  }

  #accept(tcp: TcpSocket, serveHttp: () => void): void {
    const { limits, counters, fairQueue, serveTurn } = this.#options;
    const connection: Connection = new Connection(tcp, limits, () => this.#readSlice(connection));
    const cut = (): void => this.cut(connection);
    fairQueue.accepted();
    this.#byTcp.set(tcp, connection);
    this.#open.add(connection);
    this.#guests.set(connection, connection.holder);
    // This listener stays. The libraries add and remove their own, and an error that nobody hears ends the process.
    tcp.on('error', cut);
    tcp.once('close', () => {
      cut();
      // Otherwise, ws would parse all that is left at once.
      tcp.removeAllListeners('data').read();
    });
    tcp.setTimeout(limits.requestWithinMs, cut);
    tcp.once('readable', () => {
      const first = tcp.read(1) as Buffer | null;
      if (first === null || tcp.destroyed) return cut();
      tcp.unshift(first);
      tcp.setTimeout(0, cut);
      if (first[0] === 0 && serveTurn) serveTurn(connection);
      else serveHttp();
      // With this listener, a stream only emits the data that we read.
      tcp.on('readable', () => this.#enqueue(connection));
      this.#enqueue(connection);
    });

    // Tabs with a seat have a lower limit of their own, so there is always a guest.
    if (this.#open.size - this.#relayed.size <= limits.connections + limits.spareConnections) return;
    const [oldest] = this.#guests.largest();
    counters.gaveWay.connections++;
    this.cut(oldest!);
  }

  /** A subscriber has several queues, so that its requests and short messages don't wait behind its long ones. */
  #enqueue(connection: Connection): void {
    this.measure(connection);
    const { holder, protocol, tcp, readSlice } = connection;
    const length = tcp.readableLength > SLICE_BYTES ? 'long' : 'short';
    this.#options.fairQueue.add(`${holder[0]} ${protocol} ${length}`, readSlice);
  }

  #readSlice(connection: Connection): void {
    const { tcp, unfinished, maxMessageBytes, rate } = connection;
    if (tcp.destroyed) return;
    if (tcp.readableLength > 0) {
      const bytes = Math.min(tcp.readableLength, SLICE_BYTES, maxMessageBytes - unfinished.bytes);
      if (bytes <= 0) {
        this.#options.counters.refuse('too-large');
        return this.cut(connection);
      }
      // Until the next sweep, TCP slows the sender down.
      if (!rate.take(bytes, performance.now())) return;
      unfinished.bytes += bytes;
      unfinished.pieces++;
      try {
        tcp.read(bytes);
      } catch (error) {
        this.cut(connection);
        throw error;
      }
    }
    if (tcp.readableLength > 0) return this.#enqueue(connection);
    // Reading an empty stream asks for more, or emits its end.
    tcp.read();
    this.measure(connection);
  }
}

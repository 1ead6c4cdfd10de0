import { type Server as HttpServer, type IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { Server, type Socket } from 'socket.io';
import { type ServerOptions, type WebSocket, WebSocketServer } from 'ws';
import type { ServerToTab, TabToServer } from '#src/room/control-plane.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import type { Connections } from './connections.ts';
import { contain, type ServerContext } from '../handlers/server-context.ts';
import { isAllowedHost, sameOrigin, visitorAddress } from '../http/addresses.ts';
import {
  CLOSE_WITHIN_MS,
  CONTROL_RATE,
  type Limits,
  MAX_MESSAGE_BYTES,
  MAX_TEACHER_MESSAGE_BYTES,
  PIECE_OVERHEAD_BYTES,
} from '../limits/limits.ts';
import { receive } from '../handlers/messages.ts';
import { lose } from '../handlers/join.ts';
import { Decoder, Encoder } from './packets.ts';
import { welcome } from '../handlers/sockets.ts';
import type { Tabs, TabSocket, Visitor } from '../handlers/tabs.ts';
import type { Counters } from '../counters.ts';
import type { FairQueue } from './fair-queue.ts';

/** Carries messages between tabs and this server, and to tabs of other servers with the same store. */

type NoEvents = Record<string, never>;
export type SocketServer = Server<TabToServer, ServerToTab, NoEvents, Visitor>;
type IoSocket = Socket<TabToServer, ServerToTab, NoEvents, Visitor>;

/** A packet of engine.io. Those of socket.io are its messages. */
interface EnginePacket {
  readonly type: string;
  readonly data?: string | Buffer;
}

const PATH = '/socket.io/';

export interface SocketServerOptions {
  readonly limits: Limits;
  readonly allowedHosts: readonly string[];
  readonly connections: Connections;
  readonly fairQueue: FairQueue;
  readonly counters: Counters;
}

export function makeSocketServer(http: HttpServer, options: SocketServerOptions): SocketServer {
  const { limits, allowedHosts, connections, fairQueue, counters } = options;

  /** Returns a function to call for each frame or packet that is no event. Events have a rate of their own. */
  function controlRateOf(request: IncomingMessage): () => void {
    const connection = connections.of(request);
    const tokens = new TokenBucket(CONTROL_RATE, performance.now());
    return () => {
      if (tokens.take(1, performance.now()) || connection.tcp.destroyed) return;
      counters.abusersCut++;
      connections.cut(connection);
    };
  }

  /** ws answers pings by itself, and engine.io never hears of them. */
  class WebSockets extends WebSocketServer {
    constructor(usual: ServerOptions) {
      super({ ...usual, closeTimeout: CLOSE_WITHIN_MS } as ServerOptions);
    }

    override handleUpgrade(
      request: IncomingMessage,
      tcp: Duplex,
      head: Buffer,
      upgraded: (webSocket: WebSocket, request: IncomingMessage) => void,
    ): void {
      super.handleUpgrade(request, tcp, head, (webSocket) => {
        const connection = connections.of(request);
        connection.protocol = 'websocket';
        connection.maxMessageBytes = MAX_MESSAGE_BYTES;
        const pay = controlRateOf(request);
        upgraded(webSocket.on('ping', pay).on('pong', pay), request);
      });
    }
  }

  http.on('upgrade', (request, tcp) => {
    if (!request.url?.startsWith(PATH)) tcp.destroy();
  });

  const io: SocketServer = new Server(http, {
    // A reconnected tab joins again. Replaying what it missed would give it outdated descriptions.
    transports: ['websocket'],
    wsEngine: WebSockets,
    parser: { Encoder, Decoder },
    serveClient: false,
    destroyUpgrade: false,
    // Descriptions are small and sent once. Compression would cost 300 kB per socket and save nothing.
    perMessageDeflate: false,
    httpCompression: false,
    // Only a last resort: each connection has a lower limit of its own.
    maxHttpBufferSize: 2 * MAX_TEACHER_MESSAGE_BYTES,
    connectTimeout: limits.enterWithinMs,
    allowRequest: ({ headers }, decide) => {
      if (!isAllowedHost(headers.host, allowedHosts)) decide('another name', false);
      else if (!sameOrigin(headers.origin, headers.host)) decide('another site', false);
      else decide(null, true);
    },
  });

  io.engine.use((request: IncomingMessage, response: unknown, next: (error?: Error) => void) => {
    if (!connections.admit(request, response instanceof ServerResponse ? response : undefined)) return;
    // A session stays on its first connection, where its bytes are counted.
    const namesSession = new URL(request.url ?? '', 'http://localhost').searchParams.has('sid');
    if (namesSession) return next(new Error('no tab moves its session'));
    // A handshake is much more work than a request, so pages shouldn't wait for a crowd of them.
    const [subscriber] = connections.of(request).holder;
    fairQueue.add(`${subscriber} handshakes`, () => next());
  });

  io.engine.on('connection', (session: IoSocket['conn']) => {
    const connection = connections.of(session.request);
    const pay = controlRateOf(session.request);
    session.on('packet', ({ type, data }: EnginePacket) => {
      connection.finishedMessage();
      const isEvent = type === 'message' && data?.[0] === '2';
      if (!isEvent) pay();
    });
    session.on('packetCreate', ({ data = '' }: EnginePacket) => {
      connection.queuedBytes += data.length + PIECE_OVERHEAD_BYTES;
      connections.measure(connection);
    });
    // Between these two, its queue goes to TCP. Corked, that takes one system call instead of one for each packet.
    session.on('flush', () => connection.tcp.cork());
    session.on('drain', () => {
      connection.tcp.uncork();
      connection.queuedBytes = 0;
      connections.measure(connection);
    });
  });
  return io;
}

/** All sockets share these listeners, to save memory. */
export function serveTabs(io: SocketServer, context: ServerContext, connections: Connections): void {
  function onMessage(this: TabSocket, event: unknown, ...args: unknown[]): void {
    receive(context, this, event, args);
  }
  function onDisconnect(this: IoSocket): void {
    // A connection carries one socket, and ends with it.
    this.conn.close();
    contain(context, this, () => lose(context, this));
  }
  io.on('connection', (socket) => {
    const [subscriber] = connections.of(socket.request).holder;
    welcome(context, socket, subscriber);
    socket.onAny(onMessage);
    socket.on('disconnect', onDisconnect);
  });
}

export function tabsOf(io: SocketServer, connections: Connections): Tabs {
  const { sockets } = io.sockets;
  const raw = (socket: TabSocket) => socket as IoSocket;
  const untyped = (message: readonly unknown[]) => message as readonly ['refused', never];
  return {
    find: (id) => sockets.get(id),
    tell: (room, message, except = []) =>
      void io.local
        .to(room)
        .except([...except])
        .emit(...untyped(message)),
    tellEach(some, message) {
      // Without a name, socket.io would send it to everybody.
      if (some.length > 0) io.local.to(some.map(({ id }) => id)).emit(...untyped(message));
    },
    sendToOtherServer: (id, message) => void io.to(id).emit(...untyped(message)),
    ask: (id, question, withinMs) =>
      new Promise((resolve) => {
        const socket = sockets.get(id);
        const gone = (): void => resolve([]);
        // Many questions may wait for one tab, but none for longer than `withinMs`, so Node needn't warn of a leak.
        socket?.setMaxListeners(Infinity).once('disconnect', gone);
        const asked = (socket ?? io.to(id)).timeout(withinMs) as unknown as Asked;
        asked.emit(...question, (late, answer) => {
          socket?.off('disconnect', gone);
          if (late) resolve([]);
          else resolve(socket ? [answer] : (answer as readonly unknown[]));
        });
      }),
    cut(socket) {
      raw(socket).conn.close(true);
      connections.cut(connections.of(raw(socket).request));
    },
    moved(socket) {
      const { place, subscriber } = socket.data;
      const connection = connections.of(raw(socket).request);
      connection.maxMessageBytes = place?.post === 'observer' ? MAX_TEACHER_MESSAGE_BYTES : MAX_MESSAGE_BYTES;
      connections.move(connection, place?.holder ?? [subscriber]);
    },
    originOf: (socket) => raw(socket).handshake.headers.origin,
  };
}

/** Either one local socket, or all with this id on any server. The latter gives a list of replies. */
interface Asked {
  emit(...question: readonly [...unknown[], (late: Error | null, answer: unknown) => void]): void;
}

export function addressOf(socket: TabSocket, behindProxy: boolean): string {
  const { headers, address } = (socket as IoSocket).handshake;
  return visitorAddress(headers, address, behindProxy);
}

import { type Server as HttpServer, type IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { Server, type Socket } from 'socket.io';
import { type ServerOptions, type WebSocket, WebSocketServer } from 'ws';
import type { ServerToTab, TabToServer } from '#src/room/control-plane.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import type { TcpConnections } from './connections.ts';
import { isolateErrors, type ServerContext } from '../handlers/server-context.ts';
import { isAllowedHost, isSameOrigin } from '../http/addresses.ts';
import {
  CLOSE_WITHIN_MS,
  CONTROL_PACKET_RATE,
  type ServerLimits,
  MAX_STUDENT_MESSAGE_BYTES,
  MAX_TEACHER_MESSAGE_BYTES,
  CHUNK_OVERHEAD_BYTES,
} from '../limits/limits.ts';
import { receive } from '../handlers/messages.ts';
import { handleDisconnect } from '../handlers/join.ts';
import { Decoder, Encoder } from './packets.ts';
import { registerSocket } from '../handlers/sockets.ts';
import { deliverFromOtherServer } from '../handlers/link-data.ts';
import type { ForwardedMessage, Tabs, TabSocket, SocketData } from '../handlers/tabs.ts';
import type { ServerCounters } from '../counters.ts';
import type { FairQueue } from './fair-queue.ts';

/**
 * Sets up socket.io, which carries messages between browser tabs and this server, and to tabs of other servers that
 * share its Redis.
 */

interface ServerToServer {
  forward: (socketId: string, message: ForwardedMessage) => void;
}
export type SocketServer = Server<TabToServer, ServerToTab, ServerToServer, SocketData>;
type IoSocket = Socket<TabToServer, ServerToTab, ServerToServer, SocketData>;

/** A packet of engine.io, the layer below socket.io. Those of type 'message' carry socket.io's packets. */
interface EnginePacket {
  readonly type: string;
  readonly data?: string | Buffer;
}

const PATH = '/socket.io/';

export interface SocketServerOptions {
  readonly limits: ServerLimits;
  readonly allowedHosts: readonly string[];
  readonly connections: TcpConnections;
  readonly fairQueue: FairQueue;
  readonly counters: ServerCounters;
}

export function makeSocketServer(http: HttpServer, options: SocketServerOptions): SocketServer {
  const { limits, allowedHosts, connections, fairQueue, counters } = options;

  /**
   * Returns a function to call for each ping, heartbeat or reply. It drops a connection that sends too many. Events
   * have a rate limit of their own.
   */
  function makeControlLimiter(request: IncomingMessage): () => void {
    const connection = connections.connectionOf(request);
    const tokens = new TokenBucket(CONTROL_PACKET_RATE, performance.now());
    return () => {
      if (tokens.take(1, performance.now()) || connection.tcp.destroyed) return;
      counters.floodersDropped++;
      connections.drop(connection);
    };
  }

  /** Counts WebSocket pings against the rate limit. `ws` answers them by itself, so engine.io never sees them. */
  class PingLimitingServer extends WebSocketServer {
    constructor(defaults: ServerOptions) {
      super({ ...defaults, closeTimeout: CLOSE_WITHIN_MS } as ServerOptions);
    }

    override handleUpgrade(
      request: IncomingMessage,
      tcp: Duplex,
      head: Buffer,
      onUpgraded: (webSocket: WebSocket, request: IncomingMessage) => void,
    ): void {
      super.handleUpgrade(request, tcp, head, (webSocket) => {
        const connection = connections.connectionOf(request);
        connection.protocol = 'websocket';
        connection.maxMessageBytes = MAX_STUDENT_MESSAGE_BYTES;
        const chargeControlPacket = makeControlLimiter(request);
        onUpgraded(webSocket.on('ping', chargeControlPacket).on('pong', chargeControlPacket), request);
      });
    }
  }

  http.on('upgrade', (request, tcp) => {
    if (!request.url?.startsWith(PATH)) tcp.destroy();
  });

  const io: SocketServer = new Server(http, {
    // Connection state recovery stays off: a reconnected tab joins again, and a replay would bring old SDP offers.
    transports: ['websocket'],
    wsEngine: PingLimitingServer,
    parser: { Encoder, Decoder },
    serveClient: false,
    destroyUpgrade: false,
    // WebRTC signals are small and sent once. Compression would cost 300 kB per socket and save nothing.
    perMessageDeflate: false,
    httpCompression: false,
    // Only a last resort: each connection has a lower limit of its own.
    maxHttpBufferSize: 2 * MAX_TEACHER_MESSAGE_BYTES,
    connectTimeout: limits.joinWithinMs,
    allowRequest: (request, decide) => {
      const { headers } = request;
      const { tunnel } = connections.connectionOf(request);
      if (tunnel?.origin === null) decide('not open yet', false);
      else if (!isAllowedHost(headers.host, tunnel?.allowedHosts ?? allowedHosts)) decide('another name', false);
      else if (!isSameOrigin(headers.origin, headers.host)) decide('another site', false);
      else decide(null, true);
    },
  });

  io.engine.use((request: IncomingMessage, response: unknown, next: (error?: Error) => void) => {
    if (!connections.admitRequest(request, response instanceof ServerResponse ? response : undefined)) return;
    // An engine.io session must stay on its first TCP connection, because its bytes are counted there.
    const hasSessionId = new URL(request.url ?? '', 'http://localhost').searchParams.has('sid');
    if (hasSessionId) return next(new Error('no tab moves its session'));
    // A handshake is much more work than a request, so pages shouldn't wait for a crowd of them.
    const { ipPrefix } = connections.connectionOf(request);
    fairQueue.add(`${ipPrefix} handshakes`, () => next());
  });

  io.engine.on('connection', (session: IoSocket['conn']) => {
    const connection = connections.connectionOf(session.request);
    const chargeControlPacket = makeControlLimiter(session.request);
    session.on('packet', ({ type, data }: EnginePacket) => {
      connection.markMessageComplete();
      // In socket.io's protocol, an event begins with the digit 2.
      const isEvent = type === 'message' && data?.[0] === '2';
      if (!isEvent) chargeControlPacket();
    });
    session.on('packetCreate', ({ data = '' }: EnginePacket) => {
      connection.queuedBytes += data.length + CHUNK_OVERHEAD_BYTES;
      connections.enforceBufferLimits(connection);
    });
    // Between 'flush' and 'drain', the session writes its queue to TCP. Corked, that takes only one system call.
    session.on('flush', () => connection.tcp.cork());
    session.on('drain', () => {
      connection.tcp.uncork();
      connection.queuedBytes = 0;
      connections.enforceBufferLimits(connection);
    });
  });
  return io;
}

/** Passes each socket's events to the handlers. All sockets share the same two listeners, to save memory. */
export function serveTabs(io: SocketServer, context: ServerContext, connections: TcpConnections): void {
  function onMessage(this: TabSocket, event: unknown, ...args: unknown[]): void {
    receive(context, this, event, args);
  }
  function onDisconnect(this: IoSocket): void {
    // A connection carries one socket, and ends with it.
    this.conn.close();
    isolateErrors(context, this, () => handleDisconnect(context, this));
  }
  io.on('connection', (socket) => {
    const { ipPrefix, tunnel } = connections.connectionOf(socket.request);
    registerSocket(context, socket, ipPrefix);
    socket.data.tunnel = tunnel?.newVisit();
    socket.onAny(onMessage);
    socket.on('disconnect', onDisconnect);
  });
  io.on('forward', (socketId, message) => {
    const receiver = context.tabs.find(socketId);
    if (!receiver) return;
    if (message[0] === 'link-data') deliverFromOtherServer(context, receiver, message[1]);
    else receiver.emit(...message);
  });
}

export function makeTabs(io: SocketServer, connections: TcpConnections): Tabs {
  const { sockets } = io.sockets;
  const asIoSocket = (socket: TabSocket) => socket as IoSocket;
  // socket.io's types can't check an event that is generic, so the message is cast to an arbitrary one.
  const untyped = (message: readonly unknown[]) => message as readonly ['refused', never];
  return {
    find: (id) => sockets.get(id),
    broadcast: (room, message, exceptSocketIds = []) =>
      void io.local
        .to(room)
        .except([...exceptSocketIds])
        .emit(...untyped(message)),
    sendToOtherServer: (id, message) => void io.serverSideEmit('forward', id, message),
    ask: (id, request, timeoutMs) =>
      new Promise((resolve) => {
        const socket = sockets.get(id);
        const onDisconnect = (): void => resolve([]);
        // Many requests may wait for one tab, but none beyond its timeout, so Node needn't warn of a leak.
        socket?.setMaxListeners(Infinity).once('disconnect', onDisconnect);
        const emitter = (socket ?? io.to(id)).timeout(timeoutMs) as unknown as EmitterWithTimeout;
        emitter.emit(...request, (timeoutError, answer) => {
          socket?.off('disconnect', onDisconnect);
          if (timeoutError) resolve([]);
          else resolve(socket ? [answer] : (answer as readonly unknown[]));
        });
      }),
    backlogBytesOf: (socket) => connections.connectionOf(asIoSocket(socket).request).backlogBytes,
    drop(socket) {
      asIoSocket(socket).conn.close(true);
      connections.drop(connections.connectionOf(asIoSocket(socket).request));
    },
    onSeatingChanged(socket) {
      const { seating, ipPrefix } = socket.data;
      const connection = connections.connectionOf(asIoSocket(socket).request);
      // `seating` is set while the tab is in a room. An 'observer' is a teacher's page.
      connection.maxMessageBytes = seating?.kind === 'observer' ? MAX_TEACHER_MESSAGE_BYTES : MAX_STUDENT_MESSAGE_BYTES;
      // The holder says whose fair share of the server's resources the connection uses.
      connections.setHolder(connection, seating?.holder ?? [ipPrefix]);
    },
    originOf: (socket) => asIoSocket(socket).handshake.headers.origin,
  };
}

/** Either one local socket, or all with this id on any server. The latter gives a list of replies. */
interface EmitterWithTimeout {
  emit(...request: readonly [...unknown[], (timeoutError: Error | null, answer: unknown) => void]): void;
}

export function addressOf(socket: TabSocket, connections: TcpConnections): string {
  return connections.connectionOf((socket as IoSocket).request).address;
}

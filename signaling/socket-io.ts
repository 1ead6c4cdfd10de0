import type { Server as HttpServer } from 'node:http';
import { Server, type Socket } from 'socket.io';
import type { ServerToTab, TabToServer } from '#src/room/control-plane.ts';
import type { Connections } from './connections.ts';
import type { ServerContext } from './server-context.ts';
import { isAllowedHost, sameOrigin, visitorAddress } from './addresses.ts';
import { type Limits, MAX_MESSAGE_BYTES } from './limits.ts';
import { receive } from './messages.ts';
import { lose } from './join.ts';
import { welcome } from './sockets.ts';
import type { Tabs, TabSocket, Visitor } from './tabs.ts';

/** Carries messages between tabs and this server, and to tabs of other servers with the same store. */

type NoEvents = Record<string, never>;
export type SocketServer = Server<TabToServer, ServerToTab, NoEvents, Visitor>;
type IoSocket = Socket<TabToServer, ServerToTab, NoEvents, Visitor>;

/** The error of ws for a message over the limit. */
const TOO_LARGE = /max payload size/i;

export interface Admittance {
  readonly limits: Limits;
  readonly allowedHosts: readonly string[];
  readonly isFull: () => boolean;
}

export function makeSocketServer(http: HttpServer, { limits, allowedHosts, isFull }: Admittance): SocketServer {
  return new Server(http, {
    // A reconnected tab joins again. Replaying what it missed would give it outdated descriptions.
    transports: ['websocket'],
    serveClient: false,
    // Descriptions are small and sent once. Compression would cost 300 kB per socket and save nothing.
    perMessageDeflate: false,
    httpCompression: false,
    maxHttpBufferSize: MAX_MESSAGE_BYTES,
    connectTimeout: limits.enterWithinMs,
    allowRequest: ({ headers }, decide) => {
      if (isFull()) decide('too many connections', false);
      else if (!isAllowedHost(headers.host, allowedHosts)) decide('another name', false);
      else if (!sameOrigin(headers.origin, headers.host)) decide('another site', false);
      else decide(null, true);
    },
  });
}

/** All sockets share these listeners, to save memory. */
export function serveTabs(io: SocketServer, context: ServerContext, connections: Connections): void {
  function onMessage(this: TabSocket, event: unknown, ...args: unknown[]): void {
    receive(context, this, event, args);
  }
  function onDisconnect(this: TabSocket, _reason: string, detail?: unknown): void {
    if (detail instanceof Error && TOO_LARGE.test(detail.message)) context.tally.refuse('too-large');
    lose(context, this);
  }
  io.on('connection', (socket) => {
    welcome(context, socket);
    connections.carries(socket.request.socket, socket);
    // The handshake's request is no longer needed, and takes a third of a socket's memory.
    (socket.conn as { request: unknown }).request = null;
    socket.onAny(onMessage);
    socket.on('disconnect', onDisconnect);
  });
}

export function tabsOf(io: SocketServer): Tabs {
  const { sockets } = io.sockets;
  const raw = (socket: TabSocket) => socket as IoSocket;
  return {
    find: (id) => sockets.get(id),
    all: () => sockets.values(),
    tell: (room, message, except = []) =>
      void io.local
        .to(room)
        .except([...except])
        .emit(...(message as unknown as readonly ['refused', never])),
    sendToOtherServer: (id, message) => void io.to(id).emit(...(message as unknown as readonly ['refused', never])),
    ask: (id, question, withinMs) =>
      new Promise((resolve) => {
        const socket = sockets.get(id);
        const gone = (): void => resolve([]);
        socket?.once('disconnect', gone);
        const asked = (socket ?? io.to(id)).timeout(withinMs) as unknown as Asked;
        asked.emit(...question, (late, answer) => {
          socket?.off('disconnect', gone);
          if (late) resolve([]);
          else resolve(socket ? [answer] : (answer as readonly unknown[]));
        });
      }),
    cut: (socket) => void raw(socket).conn.close(true),
    // engine.io has one limit for all sockets, which must be safe for strangers. ws reads this for each message.
    limitMessages(socket, bytes) {
      const { transport } = raw(socket).conn as unknown as {
        readonly transport: { readonly socket: { readonly _receiver: { _maxPayload: number } } };
      };
      transport.socket._receiver._maxPayload = bytes;
    },
    // The queue is a private field of engine.io.
    backlog: (socket) =>
      (raw(socket).conn as unknown as { readonly writeBuffer: readonly unknown[] }).writeBuffer.length,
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

import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Connections } from '../connections.ts';
import {
  HEADERS_WITHIN_MS,
  type Limits,
  MAX_PACKETS_WITHOUT_ALLOCATION,
  MAX_RELAY_BACKLOG_BYTES,
  MAX_RELAYED_BYTES,
} from '../limits.ts';
import { HEADER_BYTES, padded } from '../stun-message.ts';
import { CHANNEL_HEADER_BYTES, type Client, isChannelData, type Relay } from './relay.ts';

export interface SharedPort {
  readonly relay: Relay;
  readonly connections: Connections;
  readonly limits: Limits;
}

/**
 * Serves TURN over TCP at the port of the pages, so that the relay can be reached wherever they load. A connection's
 * first byte decides: a request of HTTP begins with a letter, and one of TURN with a zero.
 */
export function sharePort(http: Server, port: SharedPort): void {
  // The http server must go on listening itself, or Node doesn't enforce its timeouts. So its own listener, which is
  // the first, is called later.
  const serveHttp = http.listeners('connection')[0] as (this: Server, socket: Socket) => void;
  http.removeListener('connection', serveHttp);
  http.on('connection', (socket) => {
    const destroy = (): void => void socket.destroy();
    socket.on('error', destroy).on('end', destroy).setTimeout(HEADERS_WITHIN_MS, destroy);
    socket.once('data', (bytes: Buffer) => {
      socket.setTimeout(0, destroy).pause().unshift(bytes);
      if (bytes[0] === 0) serveTurn(socket, port);
      else serveHttp.call(http, socket.off('error', destroy).off('end', destroy));
      socket.resume();
    });
  });
}

/** TCP has no packets, so each message's header says where it ends. Undefined until that has arrived. */
export function frameLength(stream: Buffer): number | undefined {
  if (stream.length < CHANNEL_HEADER_BYTES) return undefined;
  return (isChannelData(stream[0]!) ? CHANNEL_HEADER_BYTES : HEADER_BYTES) + padded(stream.readUInt16BE(2));
}

let connectionCount = 0;

/** Without an allocation, a connection gets a few seconds and a few packets. Anything but TURN closes it. */
function serveTurn(socket: Socket, { relay, connections, limits }: SharedPort): void {
  const client: Client = {
    name: `tcp ${++connectionCount}`,
    send(packet) {
      if (socket.writableLength > MAX_RELAY_BACKLOG_BYTES) relay.counts.dropped.backlog++;
      else socket.write(packet);
    },
    close: () => void socket.destroy(),
  };
  const deadline = setTimeout(() => socket.destroy(), limits.enterWithinMs);
  let packetsLeft = MAX_PACKETS_WITHOUT_ALLOCATION;
  let unread: Buffer = Buffer.alloc(0);

  function receive(packet: Buffer): void {
    const hadAllocation = relay.hasAllocation(client);
    if (!hadAllocation) packetsLeft--;
    if (packetsLeft < 0 || !relay.receive(client, packet)) return void socket.destroy();
    if (hadAllocation === relay.hasAllocation(client)) return;
    // It has given its allocation back, and the response is on its way. No quota counts this connection any more.
    if (hadAllocation) return void socket.destroy();
    clearTimeout(deadline);
    connections.handOver(socket);
  }

  socket.on('data', (bytes: Buffer) => {
    unread = unread.length === 0 ? bytes : Buffer.concat([unread, bytes]);
    while (!socket.destroyed) {
      const length = frameLength(unread);
      if (length !== undefined && length > MAX_RELAYED_BYTES) return void socket.destroy();
      if (length === undefined || length > unread.length) return;
      const packet = unread.subarray(0, length);
      unread = unread.subarray(length);
      receive(packet);
    }
  });
  socket.on('close', () => {
    clearTimeout(deadline);
    relay.release(client);
  });
}

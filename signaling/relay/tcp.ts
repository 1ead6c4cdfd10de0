import type { TcpConnection, TcpConnections } from '../transport/connections.ts';
import {
  type ServerLimits,
  MAX_PACKETS_WITHOUT_ALLOCATION,
  MAX_RELAY_BACKLOG_BYTES,
  MAX_RELAYED_BYTES,
} from '../limits/limits.ts';
import { HEADER_BYTES, paddedLength } from '../stun/stun-message.ts';
import { CHANNEL_HEADER_BYTES, type TurnClient, isChannelData, type TurnRelay } from './relay.ts';

/** Serves TURN over TCP at the same port as HTTP, so that any browser that can load the pages can reach the relay. */

export interface TurnOverTcpOptions {
  readonly relay: TurnRelay;
  readonly connections: TcpConnections;
  readonly limits: ServerLimits;
}

/** The length of the first message in the stream, from its header. Undefined until enough of the header is there. */
export function frameLength(stream: Buffer): number | undefined {
  if (stream.length < CHANNEL_HEADER_BYTES) return undefined;
  return (isChannelData(stream[0]!) ? CHANNEL_HEADER_BYTES : HEADER_BYTES) + paddedLength(stream.readUInt16BE(2));
}

let connectionCount = 0;

/** A connection must make an allocation within a few seconds and a few packets. Anything but TURN closes it. */
export function serveTurn(connection: TcpConnection, { relay, connections, limits }: TurnOverTcpOptions): void {
  const socket = connection.tcp;
  connection.protocol = 'turn';
  const client: TurnClient = {
    name: `tcp ${++connectionCount}`,
    send(packet) {
      if (socket.writableLength > MAX_RELAY_BACKLOG_BYTES) relay.counts.dropped.backlog++;
      else socket.write(packet);
    },
    close: () => void socket.destroy(),
  };
  const deadline = setTimeout(() => socket.destroy(), limits.joinWithinMs);
  let packetsLeft = MAX_PACKETS_WITHOUT_ALLOCATION;
  let unread: Buffer = Buffer.alloc(0);

  function receive(packet: Buffer): void {
    connection.markMessageComplete();
    const hadAllocation = relay.hasAllocation(client);
    if (!hadAllocation) packetsLeft--;
    if (packetsLeft < 0 || !relay.receive(client, packet)) return void socket.destroy();
    if (hadAllocation === relay.hasAllocation(client)) return;
    // The client has released its allocation. No quota counts this connection any more, so it mustn't stay open.
    if (hadAllocation) return void socket.destroy();
    clearTimeout(deadline);
    // From now on, the connection counts against the relay's quotas instead of the server's limit on connections.
    connections.markRelayed(connection);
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
  socket.on('end', () => socket.destroy());
  socket.on('close', () => {
    clearTimeout(deadline);
    relay.release(client);
  });
}

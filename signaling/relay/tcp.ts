import type { Connection, Connections } from '../transport/connections.ts';
import {
  type Limits,
  MAX_PACKETS_WITHOUT_ALLOCATION,
  MAX_RELAY_BACKLOG_BYTES,
  MAX_RELAYED_BYTES,
} from '../limits/limits.ts';
import { HEADER_BYTES, padded } from '../stun/stun-message.ts';
import { CHANNEL_HEADER_BYTES, type Client, isChannelData, type Relay } from './relay.ts';

/** Serves TURN over TCP at the port of the pages, so that the relay can be reached wherever they load. */

export interface SharedPort {
  readonly relay: Relay;
  readonly connections: Connections;
  readonly limits: Limits;
}

/** TCP has no packets, so each message's header says where it ends. Undefined until that has arrived. */
export function frameLength(stream: Buffer): number | undefined {
  if (stream.length < CHANNEL_HEADER_BYTES) return undefined;
  return (isChannelData(stream[0]!) ? CHANNEL_HEADER_BYTES : HEADER_BYTES) + padded(stream.readUInt16BE(2));
}

let connectionCount = 0;

/** Without an allocation, a connection gets a few seconds and a few packets. Anything but TURN closes it. */
export function serveTurn(connection: Connection, { relay, connections, limits }: SharedPort): void {
  const socket = connection.tcp;
  connection.protocol = 'turn';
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
    connection.finishedMessage();
    const hadAllocation = relay.hasAllocation(client);
    if (!hadAllocation) packetsLeft--;
    if (packetsLeft < 0 || !relay.receive(client, packet)) return void socket.destroy();
    if (hadAllocation === relay.hasAllocation(client)) return;
    // It has given its allocation back, and the response is on its way. No quota counts this connection any more.
    if (hadAllocation) return void socket.destroy();
    clearTimeout(deadline);
    connections.handOver(connection);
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

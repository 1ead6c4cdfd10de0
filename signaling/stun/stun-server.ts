import { TokenBucket } from '#src/node/network/token-bucket.ts';
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIP } from 'node:net';
import { ipPrefixOf } from '../http/addresses.ts';
import { AddressBuckets, MAX_STUN_BYTES, STUN_RATE, STUN_RATE_PER_ADDRESS } from '../limits/limits.ts';
import type { TurnClient, TurnRelay } from '../relay/relay.ts';
import {
  ATTRIBUTE,
  decode,
  encodeXorAddress,
  METHOD,
  successResponse,
  unknownAttributesError,
} from './stun-message.ts';

/** A STUN server over UDP, from which a browser tab learns its own address. It passes TURN packets on to the relay. */

export const DEFAULT_STUN_PORT = 3478;

/** A random port that is free for IPv4 can be taken for IPv6, so several are tried. */
const RANDOM_PORT_TRIES = 4;

export interface StunServer {
  /** The same for IPv4 and IPv6. */
  readonly port: number;
  close(): Promise<void>;
}

export interface StunOptions {
  /** The web server's address, where STUN listens too. */
  readonly host: string;
  /** 0 for any. If it's taken, another is used. */
  readonly port: number;
  readonly clock: () => number;
  countPacket(outcome: 'answered' | 'ignored'): void;
  /** Called with anything that is thrown while a packet is handled. */
  readonly onError: (error: unknown) => void;
  /** Gets the packets of TURN, which use the same port. */
  readonly relay?: TurnRelay | null;
}

/** @returns null if no UDP port could be opened */
export async function startStun(options: StunOptions): Promise<StunServer | null> {
  const ports = [options.port, ...Array<number>(RANDOM_PORT_TRIES).fill(0)];
  for (const port of ports) {
    const sockets = await bindFamilies(options.host, port);
    if (sockets) return serve(sockets, options);
  }
  return null;
}

/** Binds one port for IPv4 and IPv6, or only for IPv4 if the machine has no IPv6. Null if the port can't be had. */
async function bindFamilies(host: string, port: number): Promise<Socket[] | null> {
  if (isIP(host) === 4 && host !== '0.0.0.0') return listOrNull(await bind('udp4', host, port));
  if (isIP(host) === 6 && host !== '::') return listOrNull(await bind('udp6', host, port));

  const v4 = await bind('udp4', '0.0.0.0', port);
  if (typeof v4 === 'string') return null;
  const v6 = await bind('udp6', '::', v4.address().port);
  if (typeof v6 !== 'string') return [v4, v6];
  if (v6 !== 'EADDRINUSE') return [v4];
  v4.close();
  return null;
}

function listOrNull(socket: Socket | string): Socket[] | null {
  return typeof socket === 'string' ? null : [socket];
}

/** Returns the socket, or the code of the error. */
async function bind(type: 'udp4' | 'udp6', address: string, port: number): Promise<Socket | string> {
  const socket = createSocket({ type, ipv6Only: type === 'udp6' });
  try {
    socket.bind({ address, port, exclusive: true });
    await once(socket, 'listening');
    return socket;
  } catch (error) {
    socket.close();
    return (error as NodeJS.ErrnoException).code ?? 'unknown';
  }
}

function serve(sockets: readonly Socket[], { clock, countPacket, onError, relay }: StunOptions): StunServer {
  const serverBucket = new TokenBucket(STUN_RATE, clock());
  const senderBuckets = new AddressBuckets(STUN_RATE_PER_ADDRESS);

  function receive(socket: Socket, packet: Buffer, { address, port }: RemoteInfo): void {
    // Only a forged packet comes from port 0, and Node throws if it's to send there.
    if (port === 0) return countPacket('ignored');
    const client: TurnClient = {
      name: `udp ${address} ${port}`,
      // If sending fails, the tab retries.
      send: (reply) => socket.send(reply, port, address, () => undefined),
    };
    // A client with a TURN allocation is limited by the relay's quotas instead of the rates below.
    const hasAllocation = relay?.hasAllocation(client) === true;
    if (hasAllocation && relay.receive(client, packet)) return;
    const now = clock();
    if (packet.length > MAX_STUN_BYTES || !senderBuckets.take(ipPrefixOf(address), now) || !serverBucket.take(1, now))
      return countPacket('ignored');
    const answer = answerStun(packet, address, port);
    if (answer) client.send(answer);
    countPacket(answer || (!hasAllocation && relay?.receive(client, packet)) ? 'answered' : 'ignored');
  }

  for (const socket of sockets) {
    socket.on('message', (packet, sender) => {
      try {
        receive(socket, packet, sender);
      } catch (error) {
        onError(error);
      }
    });
    // Network errors about earlier replies can be ignored.
    socket.on('error', () => countPacket('ignored'));
  }
  return {
    port: sockets[0]!.address().port,
    async close() {
      await Promise.all(sockets.map((s) => new Promise<void>((done) => s.close(() => done()))));
    },
  };
}

/** RFC 8489 allows these in a request, and a server without authentication can ignore them. */
const KNOWN_ATTRIBUTES: ReadonlySet<number> = new Set([
  ATTRIBUTE.mappedAddress,
  ATTRIBUTE.username,
  ATTRIBUTE.errorCode,
  ATTRIBUTE.unknownAttributes,
  ATTRIBUTE.realm,
  ATTRIBUTE.nonce,
  ATTRIBUTE.messageIntegritySha256,
  ATTRIBUTE.passwordAlgorithm,
  ATTRIBUTE.userhash,
  ATTRIBUTE.xorMappedAddress,
]);

/**
 * The server side of STUN binding (RFC 8489). On a network without a default route, that's the only way for a tab to
 * learn its own address.
 *
 * @param address as the socket reports it: dotted IPv4, or IPv6 with or without a zone
 * @returns the reply, or undefined if the packet isn't a valid binding request
 */
export function answerStun(packet: Buffer, address: string, port: number): Buffer | undefined {
  const request = decode(packet);
  if (request?.type !== METHOD.binding) return undefined;
  const unknownAttributesResponse = unknownAttributesError(request, KNOWN_ATTRIBUTES);
  if (unknownAttributesResponse) return unknownAttributesResponse;
  const value = encodeXorAddress({ address, port }, request.transactionId);
  return value && successResponse(request, [{ type: ATTRIBUTE.xorMappedAddress, value }]);
}

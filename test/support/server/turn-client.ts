import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';
import { integrityKeyOf, REALM } from '#signaling/relay/credentials.ts';
import { channelData, isChannelData } from '#signaling/relay/relay.ts';
import { frameLength } from '#signaling/relay/tcp.ts';
import {
  ATTRIBUTE,
  type Attribute,
  CLASS,
  decode,
  decodeXorAddress,
  encode,
  encodeXorAddress,
  type Endpoint,
  findAttribute,
  METHOD,
  type StunMessage,
  uint16,
} from '#signaling/stun/stun-message.ts';

export interface Login {
  readonly username: string;
  readonly credential: string;
}

export const FOR_UDP: Attribute = { type: ATTRIBUTE.requestedTransport, value: Buffer.from([17, 0, 0, 0]) };

export const peerAttribute = (peer: Endpoint, transaction: Buffer = Buffer.alloc(12)): Attribute => ({
  type: ATTRIBUTE.xorPeerAddress,
  value: encodeXorAddress(peer, transaction)!,
});

/**
 * A client of TURN on loopback, which can also ask what no browser would. It shares the server's codec, so coturn's
 * client and real browsers check that one.
 */
export class TurnClient {
  /** The data that has arrived, as text. */
  readonly received: string[] = [];
  readonly closed: Promise<void>;
  readonly write: (packet: Buffer) => void;
  readonly close: () => void;
  login: Login;
  /** Its relayed address, once it has one. */
  endpoint!: Endpoint;
  #nonce: Buffer = Buffer.alloc(0);
  readonly #waiting = new Map<string, (response: StunMessage) => void>();

  constructor(transport: 'tcp' | 'udp', port: number, login: Login) {
    this.login = login;
    if (transport === 'udp') {
      const socket = createSocket('udp4').on('message', (packet) => this.#receive(packet));
      this.write = (packet) => socket.send(packet, port, '127.0.0.1');
      this.close = () => void socket.close();
      this.closed = once(socket, 'close').then(() => {});
      return;
    }
    const socket = connect({ port, host: '127.0.0.1', noDelay: true }).on('error', () => {});
    let unread = Buffer.alloc(0);
    socket.on('data', (bytes: Buffer) => {
      unread = Buffer.concat([unread, bytes]);
      for (let length = frameLength(unread); length && length <= unread.length; length = frameLength(unread)) {
        this.#receive(unread.subarray(0, length));
        unread = unread.subarray(length);
      }
    });
    this.write = (packet) => void socket.write(packet);
    this.close = () => void socket.destroy();
    this.closed = new Promise((resolve) => socket.once('close', () => resolve()));
  }

  /** @returns 'ok', or the code of the error */
  async allocate(): Promise<'ok' | number> {
    const challenge = await this.#exchange(this.encode(METHOD.allocate, [FOR_UDP], false));
    this.learnNonce(challenge);
    const response = await this.#exchange(this.encode(METHOD.allocate, [FOR_UDP]));
    this.endpoint = decodeXorAddress(findAttribute(response, ATTRIBUTE.xorRelayedAddress)) ?? this.endpoint;
    return outcomeOf(response);
  }

  learnNonce(response: StunMessage | undefined): void {
    const nonce = response && findAttribute(response, ATTRIBUTE.nonce);
    if (nonce) this.#nonce = Buffer.from(nonce);
  }

  async request(method: number, attributes: readonly Attribute[] = []): Promise<'ok' | number> {
    return outcomeOf(await this.#exchange(this.encode(method, attributes)));
  }

  refresh(): Promise<'ok' | number> {
    return this.request(METHOD.refresh);
  }

  permit(peer: Endpoint): Promise<'ok' | number> {
    return this.request(METHOD.createPermission, [peerAttribute(peer)]);
  }

  bind(channel: number, peer: Endpoint): Promise<'ok' | number> {
    const number = { type: ATTRIBUTE.channelNumber, value: Buffer.concat([uint16(channel), uint16(0)]) };
    return this.request(METHOD.channelBind, [number, peerAttribute(peer)]);
  }

  send(to: Endpoint | number, text: string): void {
    const value = Buffer.from(text);
    if (typeof to === 'number') return this.write(channelData(to, value));
    this.write(
      this.encode(METHOD.send + CLASS.indication, [peerAttribute(to), { type: ATTRIBUTE.data, value }], false),
    );
  }

  /** Resolves once the relay has handled what this client has sent, and it has got what was sent to it until then. */
  async settled(): Promise<void> {
    await this.#exchange(this.encode(METHOD.refresh, [], false));
  }

  encode(type: number, attributes: readonly Attribute[], isSigned = true): Buffer {
    const login = [
      { type: ATTRIBUTE.username, value: Buffer.from(this.login.username) },
      { type: ATTRIBUTE.realm, value: Buffer.from(REALM) },
      { type: ATTRIBUTE.nonce, value: this.#nonce },
    ];
    const all = isSigned ? [...attributes, ...login] : attributes;
    const message = { type, transactionId: randomBytes(12), attributes: all, hasFingerprint: false };
    return encode(message, isSigned ? integrityKeyOf(this.login) : undefined);
  }

  #exchange(request: Buffer): Promise<StunMessage> {
    this.write(request);
    return new Promise((resolve) => this.#waiting.set(request.toString('hex', 8, 20), resolve));
  }

  #receive(packet: Buffer): void {
    if (isChannelData(packet[0]!))
      return void this.received.push(packet.toString('utf8', 4, 4 + packet.readUInt16BE(2)));
    const message = decode(packet)!;
    const transaction = message.transactionId.toString('hex');
    if (message.type === METHOD.data + CLASS.indication)
      this.received.push(String(findAttribute(message, ATTRIBUTE.data)));
    else this.#waiting.get(transaction)?.(message);
    this.#waiting.delete(transaction);
  }
}

function outcomeOf(response: StunMessage): 'ok' | number {
  const error = findAttribute(response, ATTRIBUTE.errorCode);
  return error === undefined ? 'ok' : 100 * error[2]! + error[3]!;
}

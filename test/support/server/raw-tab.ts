import { EventEmitter } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { type ServerReply, SIGNALING_VERSION } from '#src/node/wire/signaling-messages.ts';
import { type Identity, newIdentity, proofOf } from '../entering.ts';

export const OPCODE = { continuation: 0, text: 1, binary: 2, close: 8, ping: 9, pong: 10 } as const;

export const SOCKET_PATH = '/socket.io/?EIO=4&transport=websocket';

export const UPGRADE_HEADERS = {
  Connection: 'Upgrade',
  Upgrade: 'websocket',
  'Sec-WebSocket-Version': '13',
  'Sec-WebSocket-Key': 'AAAAAAAAAAAAAAAAAAAAAA==',
};

/** A WebSocket frame as a client sends it. Its mask is zero, so the payload stays as it is. */
export function frame(opcode: number, payload: string | Buffer = '', isFinal = true): Buffer {
  const body = Buffer.from(payload);
  const lengthBytes = body.length < 126 ? 0 : body.length < 65_536 ? 2 : 8;
  const head = Buffer.alloc(2 + lengthBytes + 4);
  head[0] = (isFinal ? 0x80 : 0) | opcode;
  head[1] = 0x80 | (lengthBytes === 0 ? body.length : lengthBytes === 2 ? 126 : 127);
  if (lengthBytes === 2) head.writeUInt16BE(body.length, 2);
  if (lengthBytes === 8) head.writeUInt32BE(body.length, 6);
  return Buffer.concat([head, body]);
}

export function repeated(bytes: string | Buffer, times: number): Buffer {
  return Buffer.alloc(Buffer.byteLength(bytes) * times, bytes);
}

/** No packet that a test waits for is longer. Longer ones are skipped, so that a crowd of these tabs stays cheap. */
const MAX_KEPT_BYTES = 2_000_000;

/**
 * A tab that speaks HTTP, WebSocket, engine.io and socket.io by hand, so that it can break the rules of each. Whatever
 * waits for the server resolves with undefined if the connection ends first.
 */
export class RawTab {
  readonly tcp: Socket;
  readonly opened: Promise<void>;
  readonly closed: Promise<void>;
  /** Of engine.io, and of socket.io. */
  sessionId = '';
  socketId = '';
  readonly #address: string | undefined;
  readonly #packets = new EventEmitter().setMaxListeners(0);
  #unread: Buffer[] = [];
  #unreadBytes = 0;
  #neededBytes = 0;
  #hasUpgraded = false;
  #asked = 0;

  /** @param address what a proxy would report for it */
  constructor(port: number, address?: string) {
    this.#address = address;
    this.tcp = connect(port, '127.0.0.1').setNoDelay();
    this.tcp.on('error', () => undefined).on('data', (bytes: Buffer) => this.#read(bytes));
    this.closed = new Promise((resolve) => this.tcp.once('close', () => resolve()));
    this.opened = Promise.race([new Promise<void>((resolve) => this.tcp.once('connect', resolve)), this.closed]);
  }

  head(method: string, path: string, headers: Readonly<Record<string, string>> = {}): string {
    const all = { Host: '127.0.0.1', ...(this.#address && { 'X-Forwarded-For': this.#address }), ...headers };
    const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
    return `${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n`;
  }

  async upgrade(path = SOCKET_PATH): Promise<void> {
    this.tcp.write(this.head('GET', path, UPGRADE_HEADERS));
    this.sessionId = (await this.next<{ sid: string }>('0'))?.sid ?? '';
  }

  async connect(): Promise<void> {
    this.send('40');
    this.socketId = (await this.next<{ sid: string }>('40'))?.sid ?? '';
  }

  send(packet: string): void {
    this.tcp.write(frame(OPCODE.text, packet));
  }

  async ask<Value = object>(event: string, ...args: readonly unknown[]): Promise<ServerReply<Value> | undefined> {
    const id = ++this.#asked;
    this.send(`42${id}${JSON.stringify([event, ...args])}`);
    return (await this.next<[ServerReply<Value>]>(`43${id}`))?.[0];
  }

  /** What it would send to enter. */
  claim(room: RoomCode, more: object = {}, identity: Identity = newIdentity()) {
    const usual = { version: SIGNALING_VERSION, name: 'Mole', role: 'node', incarnation: 1, plugged: true };
    return { room, ...proofOf(identity, room, this.socketId), ...usual, ...more };
  }

  /** The JSON of the next packet that begins with these digits. */
  next<Value>(digits: string): Promise<Value | undefined> {
    return new Promise((resolve) => {
      this.#packets.once(digits, (json: string) => resolve(JSON.parse(json)));
      void this.closed.then(() => resolve(undefined));
    });
  }

  /** Calls the listener with the number of each question that the server asks. */
  onQuestion(listener: (id: string) => void): void {
    this.#packets.on('question', listener);
  }

  #read(bytes: Buffer): void {
    this.#unread.push(bytes);
    this.#unreadBytes += bytes.length;
    if (this.#unreadBytes < this.#neededBytes) return;
    let rest: Buffer = Buffer.concat(this.#unread);
    if (!this.#hasUpgraded) {
      // Other responses of HTTP are dropped.
      this.#hasUpgraded = rest.toString('latin1', 0, 12) === 'HTTP/1.1 101';
      rest = rest.subarray(this.#hasUpgraded ? rest.indexOf('\r\n\r\n') + 4 : rest.length);
    }
    for (;;) {
      const [start, end] = payloadIn(rest);
      this.#neededBytes = end;
      if (end > rest.length) break;
      if ((rest[0]! & 15) === OPCODE.text && end < MAX_KEPT_BYTES) this.#hear(rest.subarray(start, end));
      rest = rest.subarray(end);
    }
    this.#unread = [rest];
    this.#unreadBytes = rest.length;
  }

  #hear(packet: Buffer): void {
    const [digits = ''] = /^\d+/.exec(packet.toString('latin1', 0, 20)) ?? [];
    if (digits === '2') this.send('3');
    else if (/^42\d/.test(digits)) this.#packets.emit('question', digits.slice(2));
    else if (this.#packets.listenerCount(digits) > 0)
      this.#packets.emit(digits, packet.toString('utf8', digits.length));
  }
}

/** Where the payload of the first frame begins and ends. If its head isn't complete, where that ends. */
function payloadIn(bytes: Buffer): [start: number, end: number] {
  const length = (bytes[1] ?? 0) & 127;
  const start = length < 126 ? 2 : length === 126 ? 4 : 10;
  if (bytes.length < start) return [start, start];
  return [start, start + (length < 126 ? length : length === 126 ? bytes.readUInt16BE(2) : bytes.readUInt32BE(6))];
}

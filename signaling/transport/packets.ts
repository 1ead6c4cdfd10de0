import { Decoder as StandardDecoder, Encoder as StandardEncoder, type Packet, PacketType } from 'socket.io-parser';
import type { RoomUpdate } from '#src/room/room-state.ts';
import { isJson } from '#src/node/wire/schema.ts';

/** The server's parser for socket.io, which only accepts the part of the protocol that Netsplit's pages use. */

/** A connection's first packet: type 0, for the main namespace, without credentials. */
const CONNECT_PACKET = /^0(\{\})?$/;

/**
 * The first digit is the packet's type: 1 disconnects, 2 is an event and 3 a reply. Further digits are the id that
 * pairs a reply with its event. Only the main namespace is allowed, and no binary attachments.
 */
const PACKET_AFTER_CONNECT = /^(1$|[23]\d{0,15}\[)/;

/**
 * Netsplit's events have one argument at most. A few more are left to the handlers. Thousands would overflow the stack
 * when they're spread into a call.
 */
const MAX_ARGUMENTS = 8;

/** If the decoder throws, socket.io closes the packet's connection. */
export class Decoder extends StandardDecoder {
  #hasConnected = false;

  constructor() {
    super();
    this.on('decoded', ({ type, data = [] }) => {
      if (type === PacketType.CONNECT) return;
      if (data.length > 1 + MAX_ARGUMENTS) throw new Error('too many arguments');
      // A reply may be encoded for another server before any schema has checked it, and deep nesting would throw then.
      if (type === PacketType.ACK && !isJson(data)) throw new Error('a reply is nested too deeply');
    });
  }

  override add(text: unknown): void {
    const expected = this.#hasConnected ? PACKET_AFTER_CONNECT : CONNECT_PACKET;
    if (typeof text !== 'string' || !expected.test(text)) throw new Error('no tab sends this packet');
    this.#hasConnected = true;
    super.add(text);
  }
}

/**
 * When a room's state changes, each tab gets its own version, and these differ only in small parts, such as a node's
 * secret in a lab. This encoder turns the parts that they share into JSON only once.
 */
export class Encoder extends StandardEncoder {
  override encode(packet: Packet): unknown[] {
    const { type, id = '', data } = packet;
    // The event `network` carries a new version of the room's state.
    if (type === PacketType.EVENT && data[0] === 'network') return [`${type}["network",${jsonOfRoomState(data[1])}]`];
    // The reply to joining a room carries the whole state.
    if (type === PacketType.ACK && data[0]?.roomState !== undefined)
      return [`${type}${id}[${jsonOfFields(data[0], { roomState: jsonOfRoomState(data[0].roomState) })}]`];
    return super.encode(packet);
  }
}

/** Encodes the state piece by piece, down to the largest pieces that tabs share: a lab's fields and its teams' results. */
function jsonOfRoomState(update: RoomUpdate): string {
  const { lesson, activity, result } = update;
  return jsonOfFields(update, {
    ...(lesson?.activity && { lesson: jsonOfFields(lesson, { activity: jsonOfFields(lesson.activity, {}) }) }),
    ...(activity && { activity: jsonOfFields(activity, {}) }),
    ...(result && { result: jsonOfFields(result, { endings: `[${result.endings.map(cachedJsonOf).join()}]` }) }),
  });
}

/** @param readyJson the JSON of those fields that are encoded already, by name */
function jsonOfFields(object: object, readyJson: Readonly<Record<string, string>>): string {
  const fields = Object.entries(object)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${JSON.stringify(name)}:${readyJson[name] ?? cachedJsonOf(value)}`);
  return `{${fields.join()}}`;
}

/** A room's state is immutable, so the JSON of its parts can be cached. */
const jsonCache = new WeakMap<object, string>();

function cachedJsonOf(part: unknown): string {
  if (typeof part !== 'object' || part === null) return JSON.stringify(part);
  const json = jsonCache.get(part) ?? JSON.stringify(part);
  jsonCache.set(part, json);
  return json;
}

import { Decoder as UsualDecoder, Encoder as UsualEncoder, type Packet, PacketType } from 'socket.io-parser';
import type { RoomState } from '#src/room/room-state.ts';
import { isJson } from '#src/node/wire/schema.ts';

/** The server's parser for socket.io. It speaks the usual protocol, but only takes the part of it that tabs use. */

const CONNECT = /^0(\{\})?$/;

/**
 * The first digit is the packet's type: 1 disconnects, 2 is an event and 3 a reply. Only the main namespace is allowed,
 * and no binary attachments.
 */
const AFTER_CONNECT = /^(1$|[23]\d{0,15}\[)/;

/**
 * Our events have one argument at most. A few more get a named refusal. Thousands would overflow the stack when they're
 * passed on.
 */
const MAX_ARGUMENTS = 8;

/** If it throws, socket.io closes that connection. */
export class Decoder extends UsualDecoder {
  #hasConnected = false;

  constructor() {
    super();
    this.on('decoded', ({ type, data = [] }) => {
      if (type === PacketType.CONNECT) return;
      if (data.length > 1 + MAX_ARGUMENTS) throw new Error('too many arguments');
      // No schema has seen a reply by the time that it's encoded again for another server.
      if (type === PacketType.ACK && !isJson(data)) throw new Error('a reply is nested too deeply');
    });
  }

  override add(text: unknown): void {
    const expected = this.#hasConnected ? AFTER_CONNECT : CONNECT;
    if (typeof text !== 'string' || !expected.test(text)) throw new Error('no tab sends this packet');
    this.#hasConnected = true;
    super.add(text);
  }
}

/** Nodes get states that only differ in small parts, such as their secrets. What they share is encoded once. */
export class Encoder extends UsualEncoder {
  override encode(packet: Packet): unknown[] {
    const { type, id = '', data } = packet;
    if (type === PacketType.EVENT && data[0] === 'network') return [`${type}["network",${jsonOfRoomState(data[1])}]`];
    const field = type === PacketType.ACK && STATE_FIELDS.find((name) => data[0]?.[name] !== undefined);
    if (field) return [`${type}${id}[${jsonOfFields(data[0], { [field]: jsonOfRoomState(data[0][field]) })}]`];
    return super.encode(packet);
  }
}

/** The fields in which replies have a state: that to `enter`, and that to `network`. */
const STATE_FIELDS = ['network', 'roomState'];

function jsonOfRoomState(roomState: RoomState): string {
  const { choices } = roomState;
  const { lesson } = choices;
  const lessonJson = lesson ? jsonOfFields(lesson, { endings: `[${lesson.endings.map(jsonOfPart).join()}]` }) : 'null';
  return jsonOfFields(roomState, { choices: jsonOfFields(choices, { lesson: lessonJson }) });
}

/** @param encoded the JSON of some of its fields */
function jsonOfFields(object: object, encoded: Readonly<Record<string, string>>): string {
  const fields = Object.entries(object)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${JSON.stringify(name)}:${encoded[name] ?? jsonOfPart(value)}`);
  return `{${fields.join()}}`;
}

/** No part of a state is ever changed, so its JSON stays true. */
const encodedParts = new WeakMap<object, string>();

function jsonOfPart(part: unknown): string {
  if (typeof part !== 'object' || part === null) return JSON.stringify(part);
  const json = encodedParts.get(part) ?? JSON.stringify(part);
  encodedParts.set(part, json);
  return json;
}

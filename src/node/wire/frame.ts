import { Decoder, Encoder } from '@msgpack/msgpack';
import { MAX_INCARNATION, MAX_VECTOR_ENTRIES, type Tick, type VectorEntries } from '../clocks/vector-clock.ts';
import type { DropReason } from '../trace/event.ts';
import { type Incarnation, isNodeId, NODE_ID_LENGTH, type NodeId, type RoomCode } from '../vocabulary.ts';
import { MAX_FRAME_BYTES } from './lane.ts';

/**
 * The format of every message between protocols:
 *
 *     version   1 byte    FRAME_VERSION, always first, so that any version can recognise another
 *     checksum  4 bytes   CRC-32 of everything after it
 *     the rest  MessagePack: the fields of `encodeFrame`, in their order
 */
export const FRAME_VERSION = 2;

/** Short, because the name is in every frame. */
export const PROTOCOL_NAME_PATTERN = /^[a-z][a-z0-9-]{0,30}$/;

export const MAX_PROTOCOL_VERSION = 255;

const CHECKSUM_AT = 1;
const CHECKED_FROM = 5;

export interface FrameHeader {
  readonly sender: NodeId;
  readonly incarnation: Incarnation;
  readonly protocol: string;
  readonly protocolVersion: number;
  /** Counts this incarnation's messages, from 1. */
  readonly message: number;
  readonly lamport: number;
}

export interface Frame extends FrameHeader {
  readonly vector: VectorEntries;
  /** Shares memory with the bytes that it was decoded from. */
  readonly body: Uint8Array;
}

export type Decoded =
  { readonly ok: true; readonly frame: Frame } | { readonly ok: false; readonly reason: DropReason };

/** Undefined if the frame takes more than MAX_FRAME_BYTES. */
export function encodeFrame(
  room: RoomCode,
  header: FrameHeader,
  { ids, ticks }: VectorEntries,
  body: Uint8Array,
): Uint8Array | undefined {
  if (body.length > MAX_FRAME_BYTES) return undefined;
  const { sender, incarnation, protocol, protocolVersion, message, lamport } = header;
  const numbers = [incarnation, protocol, protocolVersion, message, lamport];
  const rest = encoder.encodeSharedRef([room, sender, ...numbers, ids.join(''), ticks, body]);
  const bytes = new Uint8Array(CHECKED_FROM + rest.length);
  if (bytes.length > MAX_FRAME_BYTES) return undefined;
  bytes[0] = FRAME_VERSION;
  new DataView(bytes.buffer).setUint32(CHECKSUM_AT, crc32(rest));
  bytes.set(rest, CHECKED_FROM);
  return bytes;
}

/** Never throws, because the bytes come from another tab. */
export function decodeFrame(bytes: Uint8Array, room: RoomCode): Decoded {
  if (bytes.length > MAX_FRAME_BYTES) return dropped('too-large');
  if (bytes.length < CHECKED_FROM) return dropped('malformed');
  // The version byte needs no checksum: a flipped bit makes it another version, which is dropped.
  if (bytes[0] !== FRAME_VERSION) return dropped('version');
  const rest = bytes.subarray(CHECKED_FROM);
  const checksum = new DataView(bytes.buffer, bytes.byteOffset).getUint32(CHECKSUM_AT);
  if (checksum !== crc32(rest)) return dropped('checksum');

  const decoded = decodeBody(rest);
  if (!decoded.ok || !Array.isArray(decoded.value)) return dropped('malformed');
  const [from, sender, incarnation, protocol, protocolVersion, message, lamport, ids, ticks, body] =
    decoded.value as readonly unknown[];
  if (from !== room) return dropped('other-room');
  const vector = readVector(ids, ticks);
  const isFrame =
    isNodeId(sender) &&
    vector !== undefined &&
    typeof protocol === 'string' &&
    isNonNegativeInteger(protocolVersion) &&
    isNonNegativeInteger(message) &&
    message >= 1 &&
    isNonNegativeInteger(lamport) &&
    isNonNegativeInteger(incarnation) &&
    incarnation >= 1 &&
    incarnation <= MAX_INCARNATION &&
    body instanceof Uint8Array;
  if (!isFrame) return dropped('malformed');
  return {
    ok: true,
    frame: { sender, incarnation, protocol, protocolVersion, message, lamport, vector, body },
  };
}

function readVector(text: unknown, ticks: unknown): VectorEntries | undefined {
  if (typeof text !== 'string' || !Array.isArray(ticks)) return undefined;
  if (ticks.length > MAX_VECTOR_ENTRIES || text.length !== ticks.length * NODE_ID_LENGTH) return undefined;
  const ids: NodeId[] = [];
  for (let at = 0; at < text.length; at += NODE_ID_LENGTH) {
    const id = text.slice(at, at + NODE_ID_LENGTH);
    if (!isNodeId(id) || !isNonNegativeInteger(ticks[ids.length])) return undefined;
    ids.push(id);
  }
  return { ids, ticks: ticks as Tick[] };
}

function isNonNegativeInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function dropped(reason: DropReason): Decoded {
  return { ok: false, reason };
}

/** Enough for any message, and safe for recursion. */
export const MAX_BODY_DEPTH = 32;

/** Turns MessagePack's extension types off, because JSON values and byte strings are enough. */
const noExtensions = { tryToEncode: () => null, decode: () => null };
const encoder = new Encoder({ maxDepth: MAX_BODY_DEPTH, extensionCodec: noExtensions });
const decoder = new Decoder({
  maxStrLength: MAX_FRAME_BYTES,
  maxBinLength: MAX_FRAME_BYTES,
  maxArrayLength: MAX_FRAME_BYTES,
  maxMapLength: MAX_FRAME_BYTES,
  maxExtLength: 0,
  extensionCodec: noExtensions,
});

/** Throws for functions, bigints or too deep nesting: a bug of the caller. */
export function encodeBody(value: unknown): Uint8Array {
  return encoder.encode(value);
}

export function encodedBytes(value: unknown): number {
  return encoder.encodeSharedRef(value).length;
}

/** Never throws. Byte strings in the value share memory with `bytes`. */
export function decodeBody(bytes: Uint8Array): { ok: true; value: unknown } | { ok: false } {
  if (!isComplete(bytes)) return { ok: false };
  try {
    return { ok: true, value: decoder.decode(bytes) };
  } catch {
    // After `isComplete`, only a map's key can be wrong: it isn't a string, or it would change a prototype.
    return { ok: false };
  }
}

/** How many values are still missing at each depth. */
const pending = new Float64Array(MAX_BODY_DEPTH + 1);

/**
 * For each of MessagePack's first bytes from 0xc0 on, the width of the number after it: the value itself, or a length.
 */
const WIDTHS = [0, 0, 0, 0, 1, 2, 4, 0, 0, 0, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4];

/**
 * Checks that this is exactly one whole value. The decoder allocates arrays of whatever length they claim, so without
 * this, a small frame of nested claims would take gigabytes.
 */
function isComplete(bytes: Uint8Array): boolean {
  const end = bytes.length;
  let at = 0;
  let depth = 1;
  pending[1] = 1;
  while (depth > 0) {
    if (pending[depth] === 0) {
      depth--;
      continue;
    }
    pending[depth]!--;
    if (at >= end) return false;
    const head = bytes[at++]!;
    let within = 0;

    if (head < 0x80 || head >= 0xe0) continue;
    else if (head < 0x90) within = 2 * (head & 0x0f);
    else if (head < 0xa0) within = head & 0x0f;
    else if (head < 0xc0) at += head & 0x1f;
    else {
      const width = WIDTHS[head - 0xc0]!;
      const length = width <= 4 ? bigEndian(bytes, at, width) : 0;
      at += width;
      if (head >= 0xde) within = 2 * length;
      else if (head >= 0xdc) within = length;
      else if (isBetween(head, 0xc4, 0xc6) || isBetween(head, 0xd9, 0xdb)) at += length;
      // 0xc1 is never used, and the others are extensions.
      else if (head === 0xc1 || isBetween(head, 0xc7, 0xc9) || isBetween(head, 0xd4, 0xd8)) return false;
    }

    if (at > end || within > end - at) return false;
    if (within > 0) {
      if (depth === MAX_BODY_DEPTH) return false;
      pending[++depth] = within;
    }
  }
  return at === end;
}

function isBetween(head: number, first: number, last: number): boolean {
  return first <= head && head <= last;
}

function bigEndian(bytes: Uint8Array, at: number, width: number): number {
  let value = 0;
  for (let i = 0; i < width; i++) value = value * 256 + (bytes[at + i] ?? 0);
  return value;
}

/** The effect of a byte on the checksum, and its effect with one, two or three bytes behind it. */
const T0 = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  return crc;
});
const oneByteOn = (crc: number) => (crc >>> 8) ^ T0[crc & 0xff]!;
const T1 = T0.map(oneByteOn);
const T2 = T1.map(oneByteOn);
const T3 = T2.map(oneByteOn);

/** CRC-32 (IEEE 802.3). Detects every burst of up to 32 flipped bits, but no forgery. */
export function crc32(bytes: Uint8Array): number {
  let crc = -1;
  let i = 0;
  for (; i + 4 <= bytes.length; i += 4) {
    crc ^= bytes[i]! | (bytes[i + 1]! << 8) | (bytes[i + 2]! << 16) | (bytes[i + 3]! << 24);
    crc = T3[crc & 0xff]! ^ T2[(crc >>> 8) & 0xff]! ^ T1[(crc >>> 16) & 0xff]! ^ T0[crc >>> 24]!;
  }
  for (; i < bytes.length; i++) crc = (crc >>> 8) ^ T0[(crc ^ bytes[i]!) & 0xff]!;
  return ~crc >>> 0;
}

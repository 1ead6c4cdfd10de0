import { Decoder, Encoder } from '@msgpack/msgpack';
import * as v from 'valibot';
import { MAX_INCARNATION, MAX_VECTOR_ENTRIES, type Tick, type VectorEntries } from '../clocks/event-clock.ts';
import type { DropReason } from '../trace/event.ts';
import { type Incarnation, isNodeId, NODE_ID_LENGTH, type NodeId, type RoomCode } from '../vocabulary.ts';
import { MAX_FRAME_BYTES } from './lane.ts';

/**
 * A frame is the envelope in which a protocol's message travels from one node to another. Its format is:
 *
 *     version   1 byte    FRAME_VERSION, always first, so that any version can recognise another
 *     checksum  4 bytes   CRC-32 of everything after it
 *     the rest  MessagePack: the fields of `encodeFrame`, in their order
 */
export const FRAME_VERSION = 3;

/** Short, because the name is in every frame. */
export const PROTOCOL_NAME_PATTERN = /^[a-z][a-z0-9-]{0,30}$/;

export const MAX_PROTOCOL_VERSION = 255;

const CHECKSUM_OFFSET = 1;
const CONTENT_OFFSET = 5;

export interface FrameHeader {
  readonly sender: NodeId;
  /** How many times the sender has been started. */
  readonly incarnation: Incarnation;
  readonly protocol: string;
  readonly protocolVersion: number;
  /** The message's sequence number. The sender counts from 1 after each start. */
  readonly message: number;
  readonly lamport: number;
}

export interface Frame extends FrameHeader {
  readonly vector: VectorEntries;
  /** The protocol's message, still encoded. It shares memory with the bytes that it was decoded from. */
  readonly body: Uint8Array;
}

export type DecodeResult =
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
  const headerFields = [incarnation, protocol, protocolVersion, message, lamport];
  const content = encoder.encodeSharedRef([room, sender, ...headerFields, ids.join(''), ticks, body]);
  const bytes = new Uint8Array(CONTENT_OFFSET + content.length);
  if (bytes.length > MAX_FRAME_BYTES) return undefined;
  bytes[0] = FRAME_VERSION;
  new DataView(bytes.buffer).setUint32(CHECKSUM_OFFSET, crc32(content));
  bytes.set(content, CONTENT_OFFSET);
  return bytes;
}

/** Never throws, because the bytes come from another tab. */
export function decodeFrame(bytes: Uint8Array, room: RoomCode): DecodeResult {
  if (bytes.length > MAX_FRAME_BYTES) return rejected('too-large');
  if (bytes.length < CONTENT_OFFSET) return rejected('malformed');
  // The version byte needs no checksum: a flipped bit makes it another version, which is dropped.
  if (bytes[0] !== FRAME_VERSION) return rejected('version');
  const content = bytes.subarray(CONTENT_OFFSET);
  const checksum = new DataView(bytes.buffer, bytes.byteOffset).getUint32(CHECKSUM_OFFSET);
  if (checksum !== crc32(content)) return rejected('checksum');

  const decoded = decodeBody(content);
  if (!decoded.ok || !Array.isArray(decoded.value)) return rejected('malformed');
  const [senderRoom, sender, incarnation, protocol, protocolVersion, message, lamport, ids, ticks, body] =
    decoded.value as readonly unknown[];
  if (senderRoom !== room) return rejected('other-room');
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
  if (!isFrame) return rejected('malformed');
  return {
    ok: true,
    frame: { sender, incarnation, protocol, protocolVersion, message, lamport, vector, body },
  };
}

function readVector(joinedIds: unknown, ticks: unknown): VectorEntries | undefined {
  if (typeof joinedIds !== 'string' || !Array.isArray(ticks)) return undefined;
  if (ticks.length > MAX_VECTOR_ENTRIES || joinedIds.length !== ticks.length * NODE_ID_LENGTH) return undefined;
  const ids: NodeId[] = [];
  for (let offset = 0; offset < joinedIds.length; offset += NODE_ID_LENGTH) {
    const id = joinedIds.slice(offset, offset + NODE_ID_LENGTH);
    if (!isNodeId(id) || !isNonNegativeInteger(ticks[ids.length])) return undefined;
    ids.push(id);
  }
  return { ids, ticks: ticks as Tick[] };
}

function isNonNegativeInteger(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function rejected(reason: DropReason): DecodeResult {
  return { ok: false, reason };
}

/** How deeply arrays and objects may be nested: enough for any message, and safe for recursion. */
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

/** Encodes a value as MessagePack. Throws for functions, bigints or too deep nesting, which are bugs of the caller. */
export function encodeBody(value: unknown): Uint8Array {
  return encoder.encode(value);
}

/** The size of a value as MessagePack. */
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

/**
 * For `isComplete`: how many values are still to be read at each depth. It's shared, to save an allocation per frame.
 */
const valuesLeft = new Float64Array(MAX_BODY_DEPTH + 1);

/**
 * For each of MessagePack's format bytes from 0xc0 to 0xdf, how many bytes the number after it has. That number is the
 * value itself, or a length.
 */
const WIDTHS = [0, 0, 0, 0, 1, 2, 4, 0, 0, 0, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4];

/**
 * Checks that the bytes are exactly one whole MessagePack value. The decoder allocates whatever length an array claims
 * to have, so without this check, a small frame of nested arrays could take gigabytes.
 */
function isComplete(bytes: Uint8Array): boolean {
  const end = bytes.length;
  let offset = 0;
  let depth = 1;
  valuesLeft[1] = 1;
  while (depth > 0) {
    if (valuesLeft[depth] === 0) {
      depth--;
      continue;
    }
    valuesLeft[depth]!--;
    if (offset >= end) return false;
    const formatByte = bytes[offset++]!;
    let childCount = 0;

    // In this order: fixint, fixmap, fixarray, fixstr.
    if (formatByte < 0x80 || formatByte >= 0xe0) continue;
    else if (formatByte < 0x90) childCount = 2 * (formatByte & 0x0f);
    else if (formatByte < 0xa0) childCount = formatByte & 0x0f;
    else if (formatByte < 0xc0) offset += formatByte & 0x1f;
    else {
      const width = WIDTHS[formatByte - 0xc0]!;
      const length = width <= 4 ? bigEndian(bytes, offset, width) : 0;
      offset += width;
      // In this order: map, array, bin or str.
      if (formatByte >= 0xde) childCount = 2 * length;
      else if (formatByte >= 0xdc) childCount = length;
      else if (isBetween(formatByte, 0xc4, 0xc6) || isBetween(formatByte, 0xd9, 0xdb)) offset += length;
      // 0xc1 is never used, and the others are extensions.
      else if (formatByte === 0xc1 || isBetween(formatByte, 0xc7, 0xc9) || isBetween(formatByte, 0xd4, 0xd8))
        return false;
    }

    if (offset > end || childCount > end - offset) return false;
    if (childCount > 0) {
      if (depth === MAX_BODY_DEPTH) return false;
      valuesLeft[++depth] = childCount;
    }
  }
  return offset === end;
}

function isBetween(formatByte: number, first: number, last: number): boolean {
  return first <= formatByte && formatByte <= last;
}

function bigEndian(bytes: Uint8Array, offset: number, width: number): number {
  let value = 0;
  for (let i = 0; i < width; i++) value = value * 256 + (bytes[offset + i] ?? 0);
  return value;
}

/**
 * The lookup tables of CRC-32 by slicing-by-4: `Tn` is the effect of a byte that has n more bytes behind it. 0xedb88320
 * is the reversed polynomial.
 */
const T0 = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  return crc;
});
const appendZeroByte = (crc: number) => (crc >>> 8) ^ T0[crc & 0xff]!;
const T1 = T0.map(appendZeroByte);
const T2 = T1.map(appendZeroByte);
const T3 = T2.map(appendZeroByte);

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

/** Makes a function that decodes what `encodeBody` has written, and returns null if that doesn't fit the schema. */
export function decoderOf<Decoded>(schema: v.GenericSchema<unknown, Decoded>): (bytes: Uint8Array) => Decoded | null {
  return (bytes) => {
    const body = decodeBody(bytes);
    if (!body.ok) return null;
    const parsed = v.safeParse(schema, body.value, { abortEarly: true });
    return parsed.success ? parsed.output : null;
  };
}

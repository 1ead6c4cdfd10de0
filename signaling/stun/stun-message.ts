import { createHmac, timingSafeEqual } from 'node:crypto';
import { crc32 } from 'node:zlib';

/** Reads and writes the messages of STUN (RFC 8489). TURN (RFC 8656) uses the same format. */

/** The header has the type (2 bytes), the length of the attributes (2), the magic cookie (4) and the transaction id. */
export const HEADER_BYTES = 20;
export const TRANSACTION_BYTES = 12;
const MAGIC_COOKIE = 0x2112a442;

/** An attribute begins with its type and its length. */
const ATTRIBUTE_HEADER_BYTES = 4;
const FINGERPRINT_ATTRIBUTE_BYTES = 8;

/** A message's type is its method plus its class. */
export const METHOD = {
  binding: 0x001,
  allocate: 0x003,
  refresh: 0x004,
  send: 0x006,
  data: 0x007,
  createPermission: 0x008,
  channelBind: 0x009,
} as const;
export const CLASS = { request: 0x000, indication: 0x010, success: 0x100, error: 0x110 } as const;

export const ATTRIBUTE = {
  mappedAddress: 0x0001,
  username: 0x0006,
  messageIntegrity: 0x0008,
  errorCode: 0x0009,
  unknownAttributes: 0x000a,
  channelNumber: 0x000c,
  lifetime: 0x000d,
  xorPeerAddress: 0x0012,
  data: 0x0013,
  realm: 0x0014,
  nonce: 0x0015,
  xorRelayedAddress: 0x0016,
  requestedAddressFamily: 0x0017,
  evenPort: 0x0018,
  requestedTransport: 0x0019,
  messageIntegritySha256: 0x001c,
  passwordAlgorithm: 0x001d,
  userhash: 0x001e,
  xorMappedAddress: 0x0020,
  fingerprint: 0x8028,
} as const;

/** A receiver may ignore attributes of this type or higher. It must refuse lower ones that it doesn't know. */
const FIRST_OPTIONAL_ATTRIBUTE = 0x8000;

const FINGERPRINT_XOR = 0x5354554e;
const INTEGRITY_BYTES = 20;
export const FAMILY_IPV4 = 1;
const FAMILY_IPV6 = 2;

export const ERROR = {
  badRequest: 400,
  unauthenticated: 401,
  forbidden: 403,
  unknownAttribute: 420,
  allocationMismatch: 437,
  staleNonce: 438,
  unsupportedAddressFamily: 440,
  wrongCredentials: 441,
  unsupportedTransport: 442,
  quotaReached: 486,
  insufficientCapacity: 508,
} as const;

const REASON_PHRASES = {
  400: 'Bad Request',
  401: 'Unauthenticated',
  403: 'Forbidden',
  420: 'Unknown Attribute',
  437: 'Allocation Mismatch',
  438: 'Stale Nonce',
  440: 'Address Family not Supported',
  441: 'Wrong Credentials',
  442: 'Unsupported Transport Protocol',
  486: 'Allocation Quota Reached',
  508: 'Insufficient Capacity',
} as const;
export type ErrorCode = keyof typeof REASON_PHRASES;

export interface Attribute {
  readonly type: number;
  readonly value: Buffer;
}

export interface StunMessage {
  readonly type: number;
  readonly transactionId: Buffer;
  /** Attributes that follow MESSAGE-INTEGRITY are left out, because anybody could have added them. */
  readonly attributes: readonly Attribute[];
  /** The MESSAGE-INTEGRITY attribute, with the bytes that its HMAC covers. */
  readonly integrity: { readonly coveredBytes: Buffer; readonly value: Buffer } | null;
  /** A sender adds FINGERPRINT if it shares a port with other protocols. It then needs one in the response, too. */
  readonly hasFingerprint: boolean;
}

export interface Endpoint {
  /** As a socket reports it: dotted IPv4, or IPv6 with or without a zone. */
  readonly address: string;
  readonly port: number;
}

export const paddedLength = (length: number): number => Math.ceil(length / 4) * 4;

/** @returns undefined if the packet isn't STUN, or is damaged. The message shares the packet's memory. */
export function decode(packet: Buffer): StunMessage | undefined {
  if (packet.length < HEADER_BYTES || packet.readUInt32BE(4) !== MAGIC_COOKIE) return undefined;
  const length = packet.readUInt16BE(2);
  if (length % 4 !== 0 || packet.length !== HEADER_BYTES + length) return undefined;

  const attributes: Attribute[] = [];
  let integrity: StunMessage['integrity'] = null;
  let hasFingerprint = false;
  let start = HEADER_BYTES;
  while (start < packet.length) {
    const type = packet.readUInt16BE(start);
    const size = packet.readUInt16BE(start + 2);
    const end = start + ATTRIBUTE_HEADER_BYTES + paddedLength(size);
    if (end > packet.length) return undefined;
    const value = packet.subarray(start + ATTRIBUTE_HEADER_BYTES, start + ATTRIBUTE_HEADER_BYTES + size);
    if (type === ATTRIBUTE.fingerprint) {
      hasFingerprint = end === packet.length && value.equals(fingerprintOf(packet.subarray(0, start)));
      if (!hasFingerprint) return undefined;
    } else if (integrity === null) {
      if (type === ATTRIBUTE.messageIntegrity) integrity = { coveredBytes: packet.subarray(0, start), value };
      else attributes.push({ type, value });
    }
    start = end;
  }
  const transactionId = packet.subarray(8, HEADER_BYTES);
  return { type: packet.readUInt16BE(0), transactionId, attributes, integrity, hasFingerprint };
}

export function findAttribute(message: StunMessage, wantedType: number): Buffer | undefined {
  return message.attributes.find(({ type }) => type === wantedType)?.value;
}

export function hasIntegrity({ integrity }: StunMessage, key: Buffer): boolean {
  if (integrity?.value.length !== INTEGRITY_BYTES) return false;
  return timingSafeEqual(integrity.value, integrityOf(integrity.coveredBytes, key));
}

/** @param key if it's given, the message gets a MESSAGE-INTEGRITY attribute */
export function encode(message: Omit<StunMessage, 'integrity'>, key?: Buffer): Buffer {
  const { type, transactionId, attributes, hasFingerprint } = message;
  const header = [uint16(type), uint16(0), uint32(MAGIC_COOKIE), transactionId];
  let packet = Buffer.concat([...header, ...attributes.map(encodeAttribute)]);
  const append = (type: number, value: Buffer) => Buffer.concat([packet, encodeAttribute({ type, value })]);
  if (key !== undefined) packet = append(ATTRIBUTE.messageIntegrity, integrityOf(packet, key));
  // The fingerprint covers the header, whose length already counts the fingerprint.
  packet.writeUInt16BE(packet.length - HEADER_BYTES + (hasFingerprint ? FINGERPRINT_ATTRIBUTE_BYTES : 0), 2);
  return hasFingerprint ? append(ATTRIBUTE.fingerprint, fingerprintOf(packet)) : packet;
}

function encodeAttribute({ type, value }: Attribute): Buffer {
  const bytes = Buffer.alloc(ATTRIBUTE_HEADER_BYTES + paddedLength(value.length));
  bytes.writeUInt16BE(type, 0);
  bytes.writeUInt16BE(value.length, 2);
  value.copy(bytes, ATTRIBUTE_HEADER_BYTES);
  return bytes;
}

export function successResponse(request: StunMessage, attributes: readonly Attribute[], key?: Buffer): Buffer {
  return encode({ ...request, type: request.type + CLASS.success, attributes }, key);
}

export function errorResponse(
  request: StunMessage,
  code: ErrorCode,
  details: readonly Attribute[] = [],
  key?: Buffer,
): Buffer {
  const value = Buffer.concat([
    Buffer.from([0, 0, Math.floor(code / 100), code % 100]),
    Buffer.from(REASON_PHRASES[code]),
  ]);
  const attributes = [{ type: ATTRIBUTE.errorCode, value }, ...details];
  return encode({ ...request, type: request.type + CLASS.error, attributes }, key);
}

/** @returns error 420 if the request has a required attribute that isn't among the known ones */
export function unknownAttributesError(request: StunMessage, knownTypes: ReadonlySet<number>, key?: Buffer) {
  const unknown = request.attributes.filter(({ type }) => type < FIRST_OPTIONAL_ATTRIBUTE && !knownTypes.has(type));
  if (unknown.length === 0) return undefined;
  const value = Buffer.concat(unknown.map(({ type }) => uint16(type)));
  return errorResponse(request, ERROR.unknownAttribute, [{ type: ATTRIBUTE.unknownAttributes, value }], key);
}

/** The header's length counts as if the message ended with the integrity check. */
function integrityOf(coveredBytes: Buffer, key: Buffer): Buffer {
  const header = Buffer.from(coveredBytes.subarray(0, HEADER_BYTES));
  header.writeUInt16BE(coveredBytes.length - HEADER_BYTES + ATTRIBUTE_HEADER_BYTES + INTEGRITY_BYTES, 2);
  return createHmac('sha1', key).update(header).update(coveredBytes.subarray(HEADER_BYTES)).digest();
}

function fingerprintOf(coveredBytes: Buffer): Buffer {
  return uint32((crc32(coveredBytes) ^ FINGERPRINT_XOR) >>> 0);
}

export function uint16(value: number): Buffer {
  return Buffer.from([value >> 8, value & 0xff]);
}

export function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

/** Addresses are XORed, because some routers rewrite those they recognise. Undefined if `address` isn't a valid one. */
export function encodeXorAddress({ address, port }: Endpoint, transactionId: Buffer): Buffer | undefined {
  const bytes = address.includes(':') ? ipv6Bytes(address) : Buffer.from(address.split('.').map(Number));
  if (bytes?.length !== 4 && bytes?.length !== 16) return undefined;
  const mask = Buffer.concat([uint32(MAGIC_COOKIE), transactionId]);
  const family = uint16(bytes.length === 4 ? FAMILY_IPV4 : FAMILY_IPV6);
  return Buffer.concat([family, uint16(port ^ (MAGIC_COOKIE >>> 16)), bytes.map((byte, i) => byte ^ mask[i]!)]);
}

/** Undefined unless it's an IPv4 address. The relay has no others. */
export function decodeXorAddress(value: Buffer | undefined): Endpoint | undefined {
  if (value?.length !== 8 || value[1] !== FAMILY_IPV4) return undefined;
  const address = uint32((value.readUInt32BE(4) ^ MAGIC_COOKIE) >>> 0).join('.');
  return { address, port: value.readUInt16BE(2) ^ (MAGIC_COOKIE >>> 16) };
}

/** The 16 bytes of an IPv6 address. It only reads hexadecimal groups, which is what IPv6-only sockets report. */
export function ipv6Bytes(address: string): Buffer | undefined {
  const [text = ''] = address.split('%');
  const [head = '', tail] = text.split('::');
  const before = hexGroups(head);
  const after = tail === undefined ? [] : hexGroups(tail);
  const omittedGroupCount = tail === undefined ? 0 : Math.max(0, 8 - before.length - after.length);
  const allGroups = [...before, ...Array<number>(omittedGroupCount).fill(0), ...after];
  if (allGroups.length !== 8 || allGroups.some(Number.isNaN)) return undefined;
  return Buffer.concat(allGroups.map(uint16));
}

function hexGroups(text: string): number[] {
  return text === '' ? [] : text.split(':').map((group) => Number(`0x${group}`));
}

/**
 * The basic types that every folder shares. Ids are branded strings, so that a node's id can't be passed where a room's
 * code is wanted. Only this file makes ids, from checked text or from random bytes.
 */

declare const brand: unique symbol;
type Branded<Text extends string> = string & { readonly [brand]: Text };

/** Identifies a node, which is one browser tab. A reload keeps the id, and raises the incarnation. */
export type NodeId = Branded<'NodeId'>;

/** Identifies a room, which holds the nodes of one class. Students type the code to join. */
export type RoomCode = Branded<'RoomCode'>;

/** A duration or an instant, in milliseconds. Fractions are allowed. */
export type Milliseconds = number;

/** How many times a node has been started. The first incarnation is 1. */
export type Incarnation = number;

/** Any value that survives `JSON.stringify` unchanged. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/**
 * Crockford's base 32, in which no character is easily taken for another. An id has 10 characters, or 50 random bits:
 * in one of two billion rooms with a thousand nodes each, two ids collide.
 */
const ID_ALPHABET = '0123456789abcdefghjkmnpqrstvwxyz';
export const NODE_ID_LENGTH = 10;
export const NODE_ID_PATTERN = /^[0-9a-hjkmnp-tv-z]{10}$/;

/** Codes are read aloud and copied from a screen, so look-alikes (0/O/Q, 1/I/L, 2/Z, 5/S, 8/B) are left out. */
const CODE_ALPHABET = 'ACDEFGHJKMNPRTUVWXY34679';
export const ROOM_CODE_LENGTH = 6;
export const ROOM_CODE_PATTERN = /^[ACDEFGHJKMNPRTUVWXY34679]{6}$/;

/** @param bytes at least NODE_ID_LENGTH random bytes */
export function makeNodeId(bytes: Uint8Array): NodeId {
  return textFromBytes(ID_ALPHABET, NODE_ID_LENGTH, bytes) as NodeId;
}

/** @param bytes at least ROOM_CODE_LENGTH random bytes */
export function makeRoomCode(bytes: Uint8Array): RoomCode {
  return textFromBytes(CODE_ALPHABET, ROOM_CODE_LENGTH, bytes) as RoomCode;
}

export function isNodeId(value: unknown): value is NodeId {
  return typeof value === 'string' && NODE_ID_PATTERN.test(value);
}

export function parseNodeId(text: string): NodeId | undefined {
  return isNodeId(text) ? text : undefined;
}

/** Accepts what people type: lower case, spaces and dashes. */
export function parseRoomCode(text: string): RoomCode | undefined {
  const code = text.toUpperCase().replace(/[\s-]/g, '');
  return ROOM_CODE_PATTERN.test(code) ? (code as RoomCode) : undefined;
}

function textFromBytes(alphabet: string, length: number, bytes: Uint8Array): string {
  if (bytes.length < length) throw new RangeError(`needs ${length} random bytes, got ${bytes.length}`);
  let text = '';
  for (let i = 0; i < length; i++) text += alphabet[bytes[i]! % alphabet.length];
  return text;
}

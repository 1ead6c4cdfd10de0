import * as v from 'valibot';
import type { Json } from '../vocabulary.ts';

/** Checks and valibot schemas for payloads, the data that users' code sends: plain JSON of limited size. */

/** A payload's limit is below that of a whole message, because the payload is itself nested in one. */
export const MAX_JSON_DEPTH = 16;

/** The decoder refuses these, because they could change an object's prototype. */
const RESERVED_KEYS = new Set(['__proto__', 'constructor', 'prototype']);

/**
 * Whether a value is plain JSON. Anything else would change on its way, or not arrive: `undefined`, functions, dates,
 * class instances, NaN, cycles, and reserved keys.
 */
export function isJson(value: unknown, depthLeft = MAX_JSON_DEPTH): value is Json {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || depthLeft === 0) return false;
  // The array is copied first, because `every` skips holes.
  if (Array.isArray(value)) return [...value].every((item) => isJson(item, depthLeft - 1));
  if (!isPlainObject(value)) return false;
  return Object.entries(value).every(([key, item]) => !RESERVED_KEYS.has(key) && isJson(item, depthLeft - 1));
}

function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  // Objects from another realm have another Object.prototype, but its prototype is null, too.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

export const jsonSchema = v.custom<Json>((value) => isJson(value), 'not plain JSON');

export function bytesUpTo(limit: number) {
  return v.custom<Uint8Array>((x) => x instanceof Uint8Array && x.length <= limit, `not up to ${limit} bytes`);
}

/**
 * The size of a proof of authorship: a node's ticket, which is its public key as signed by the server (96 bytes, see
 * `room/identity/tickets.ts`), and its signature of the message (64 bytes).
 */
export const MAX_PROOF_BYTES = 160;

export function copyJson(value: Json): Json {
  return typeof value === 'string' ? value : (JSON.parse(JSON.stringify(value)) as Json);
}

/** One surrogate without the other would become another character on its way. */
const LONE_SURROGATE = /\p{Surrogate}/u;

/** Whether every string in the value is well-formed UTF-16, and so arrives unchanged. */
export function isWellFormed(value: Json): boolean {
  if (typeof value === 'string') return !LONE_SURROGATE.test(value);
  if (typeof value !== 'object' || value === null) return true;
  return Object.entries(value).every(([key, item]) => isWellFormed(key) && isWellFormed(item as Json));
}

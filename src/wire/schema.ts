import * as v from 'valibot';
import type { Json } from '../vocabulary.ts';
import { encodedBytes } from './frame.ts';

/** People nest less. It's below the limit for a whole body, because a payload is nested in a message. */
export const MAX_JSON_DEPTH = 16;

/**
 * Anything but plain JSON would change on its way, or not arrive: `undefined`, functions, dates, class instances, NaN,
 * cycles, and the key `__proto__`, which decoders refuse because it would change an object's prototype.
 */
export function isJson(value: unknown, depth = MAX_JSON_DEPTH): value is Json {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || depth === 0) return false;
  // Copied first, because `every` skips holes.
  if (Array.isArray(value)) return [...value].every((item) => isJson(item, depth - 1));
  if (!isPlain(value)) return false;
  return Object.entries(value).every(([key, item]) => key !== '__proto__' && isJson(item, depth - 1));
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  // Objects from another realm have another Object.prototype, but its prototype is null, too.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

export const jsonSchema = v.custom<Json>((value) => isJson(value), 'not plain JSON');

export function bytesUpTo(limit: number) {
  return v.custom<Uint8Array>((x) => x instanceof Uint8Array && x.length <= limit, `not up to ${limit} bytes`);
}

/** A node's ticket (`room/tickets.ts`), and its signature. */
export const MAX_PROOF_BYTES = 160;

export function copyJson(value: Json): Json {
  return typeof value === 'string' ? value : (JSON.parse(JSON.stringify(value)) as Json);
}

export function payloadSchema(maxBytes: number) {
  return v.pipe(
    jsonSchema,
    v.check((payload) => encodedBytes(payload) <= maxBytes, 'payload too large'),
  );
}

/** The message says why it can't be sent. */
export class UnfitPayload extends Error {
  override readonly name = 'UnfitPayload';
}

/** @param what the carrier, for the error message: 'a broadcast' */
export function assertFit(payload: unknown, maxBytes: number, what: string): asserts payload is Json {
  if (!isJson(payload)) {
    throw new UnfitPayload(
      `Only plain JSON fits into ${what}: null, true, false, finite numbers, text, and arrays and objects of these. Take out everything else.`,
    );
  }
  const bytes = encodedBytes(payload);
  if (bytes > maxBytes) {
    throw new UnfitPayload(
      `This payload takes ${bytes} bytes and ${what} carries ${maxBytes}. Send less, or in parts.`,
    );
  }
}

/** One surrogate without the other would become another character on its way. */
const HALF_A_LETTER = /\p{Surrogate}/u;

/** Whether every text in it arrives unchanged. */
export function isWhole(value: Json): boolean {
  if (typeof value === 'string') return !HALF_A_LETTER.test(value);
  if (typeof value !== 'object' || value === null) return true;
  return Object.entries(value).every(([key, item]) => isWhole(key) && isWhole(item as Json));
}

export const REFUSED = Symbol('refused');

export type Check = (value: unknown) => unknown;

/**
 * Compiles a schema into plain functions. They accept what `v.safeParse` accepts, and return the same, but can't say
 * why a value was refused. That's ten times as fast. Unknown kinds of schemas are left to the library.
 */
export function checkOf(schema: v.GenericSchema): Check {
  let check = made.get(schema);
  if (check === undefined) made.set(schema, (check = make(schema)));
  return check;
}

/** Each schema is compiled once, even for a thousand nodes in one program. */
const made = new WeakMap<v.GenericSchema, Check>();

function make(schema: v.GenericSchema): Check {
  const known = schema as KnownSchema;
  // A schema with more keys was wrapped, and does more than its type says.
  if (!Object.keys(schema).every((key) => SCHEMA_KEYS.has(key))) return byLibrary(schema);
  if (known.pipe !== undefined) return inTurn(known.pipe.map(itemCheck));
  switch (known.type) {
    case 'string':
      return only((value) => typeof value === 'string');
    case 'number':
      return only((value) => typeof value === 'number' && !Number.isNaN(value));
    case 'boolean':
      return only((value) => typeof value === 'boolean');
    case 'literal':
      return only((value) => value === known.literal);
    case 'picklist':
      return only((value) => known.options.includes(value));
    case 'custom':
      return only(known.check);
    case 'array':
      return arrayCheck(checkOf(known.item));
    case 'object':
      return objectCheck(known);
    case 'variant':
      return variantCheck(known);
    default:
      return byLibrary(schema);
  }
}

/** The library's types don't include these parts. */
type KnownSchema = v.GenericSchema & { readonly pipe?: readonly PipeItem[] } & (
    | { readonly type: 'string' | 'number' | 'boolean' }
    | { readonly type: 'literal'; readonly literal: unknown }
    | { readonly type: 'picklist'; readonly options: readonly unknown[] }
    | { readonly type: 'custom'; readonly check: (value: unknown) => boolean }
    | { readonly type: 'array'; readonly item: v.GenericSchema }
    | ObjectParts
    | VariantParts
  );
interface ObjectParts {
  readonly type: 'object';
  readonly entries: { readonly [key: string]: v.GenericSchema };
}
interface VariantParts {
  readonly type: 'variant';
  readonly key: string;
  readonly options: readonly v.GenericSchema[];
}
type PipeItem = v.GenericSchema | v.GenericValidation | v.GenericTransformation | v.GenericMetadata;

const SCHEMA_KEYS = new Set(
  'kind type reference expects async message pipe literal options check item entries key ~standard ~run'.split(' '),
);

const MISSABLE = new Set(['optional', 'exact_optional', 'nullish']);

function only(fits: (value: unknown) => boolean): Check {
  return (value) => (fits(value) ? value : REFUSED);
}

function byLibrary(schema: v.GenericSchema): Check {
  return (value) => {
    const result = v.safeParse(schema, value, { abortEarly: true });
    return result.success ? result.output : REFUSED;
  };
}

function inTurn(checks: readonly Check[]): Check {
  return (value) => {
    let output = value;
    for (let i = 0; i < checks.length && output !== REFUSED; i++) output = checks[i]!(output);
    return output;
  };
}

function itemCheck(item: PipeItem): Check {
  if (item.kind === 'schema') return checkOf(item);
  if (item.kind === 'metadata') return (value) => value;
  const { type, requirement } = item as { type: string; requirement?: unknown };
  switch (type) {
    case 'min_length':
      return only((value) => (value as string).length >= (requirement as number));
    case 'max_length':
      return only((value) => (value as string).length <= (requirement as number));
    case 'min_value':
      return only((value) => (value as number) >= (requirement as number));
    case 'max_value':
      return only((value) => (value as number) <= (requirement as number));
    case 'regex':
      return only((value) => (requirement as RegExp).test(value as string));
    case 'safe_integer':
    case 'check':
      return only(requirement as (value: unknown) => boolean);
    default:
      // The library only runs a single step within a pipe.
      return byLibrary(v.pipe(v.unknown(), item as v.GenericValidation));
  }
}

function arrayCheck(check: Check): Check {
  return (value) => {
    if (!Array.isArray(value)) return REFUSED;
    const output: unknown[] = [];
    for (const item of value) {
      const checked = check(item);
      if (checked === REFUSED) return REFUSED;
      output.push(checked);
    }
    return output;
  };
}

function objectCheck(schema: v.GenericSchema & ObjectParts): Check {
  const keys = Object.keys(schema.entries);
  const entries = Object.values(schema.entries);
  if (entries.some((entry) => MISSABLE.has(entry.type) || 'fallback' in entry)) {
    return byLibrary(schema);
  }
  const checks = entries.map(checkOf);
  return (value) => {
    if (typeof value !== 'object' || value === null) return REFUSED;
    const input = value as { readonly [key: string]: unknown };
    const output: { [key: string]: unknown } = {};
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i]!;
      const field = input[key];
      if (field === undefined && !(key in input)) return REFUSED;
      const checked = checks[i]!(field);
      if (checked === REFUSED) return REFUSED;
      output[key] = checked;
    }
    return output;
  };
}

function variantCheck(schema: v.GenericSchema & VariantParts): Check {
  const { key } = schema;
  const options = new Map<unknown, Check>();
  for (const option of schema.options as readonly KnownSchema[]) {
    const mark = option.type === 'object' ? (option.entries[key] as KnownSchema) : undefined;
    if (mark?.type !== 'literal' || options.has(mark.literal)) return byLibrary(schema);
    options.set(mark.literal, checkOf(option));
  }
  return (value) => {
    if (typeof value !== 'object' || value === null || !(key in value)) return REFUSED;
    const check = options.get((value as { readonly [key: string]: unknown })[key]);
    return check === undefined ? REFUSED : check(value);
  };
}

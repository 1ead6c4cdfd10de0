/**
 * The arguments of a call by a student's code leave its sandbox as JSON. Plain JSON would turn NaN and Infinity into
 * null, so an error message would name the wrong value. They're written as `{ "$number": "NaN" }` instead.
 */

const tagNonFinite = (_key: string, value: unknown) =>
  typeof value === 'number' && !Number.isFinite(value) ? { $number: `${value}` } : value;

const untagNonFinite = (_key: string, value: unknown) =>
  typeof value === 'object' && value !== null && '$number' in value ? Number(value.$number) : value;

export function encode(values: readonly unknown[]): string {
  const text = JSON.stringify(values);
  // A replacer is slow. NaN and Infinity become null, so a text without any null needs none.
  return text.includes('null') ? JSON.stringify(values, tagNonFinite) : text;
}

export function decode(text: string): unknown {
  return JSON.parse(text, text.includes('"$number"') ? untagNonFinite : undefined);
}

/** Copies values as `encode` and `decode` would, for a transport that needs no text. */
export function jsonCopyOf(values: readonly unknown[]): readonly unknown[] {
  return (plainCopyOf(values, 0) ?? decode(encode(values))) as unknown[];
}

/** A value that is nested deeper may be circular, so it's left to `JSON.stringify`, which throws then. */
const MAX_PLAIN_DEPTH = 8;

/** A deep copy that is much faster than encoding and decoding. Undefined if JSON might change any part of the value. */
function plainCopyOf(value: unknown, depth: number): unknown {
  if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean' || value === null)
    return value;
  if (typeof value !== 'object' || depth > MAX_PLAIN_DEPTH) return undefined;
  if (Array.isArray(value)) {
    const items = value.map((item) => plainCopyOf(item, depth + 1));
    return items.includes(undefined) ? undefined : items;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return undefined;
  const copy: { [key: string]: unknown } = { ...value };
  for (const key in copy) {
    const field = plainCopyOf(copy[key], depth + 1);
    if (field === undefined) return undefined;
    if (typeof field === 'object') copy[key] = field;
  }
  return copy;
}

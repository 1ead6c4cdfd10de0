/**
 * Whatever the code hands to its host crosses as JSON, in every place. Plain JSON would turn NaN and Infinity into null,
 * so an error would name the wrong value. They cross as `{ "$number": "NaN" }` instead.
 */

const tagged = (_key: string, value: unknown) =>
  typeof value === 'number' && !Number.isFinite(value) ? { $number: `${value}` } : value;

const untagged = (_key: string, value: unknown) =>
  typeof value === 'object' && value !== null && '$number' in value ? Number(value.$number) : value;

export function encode(values: readonly unknown[]): string {
  const text = JSON.stringify(values);
  // A replacer is slow, and there's no such number without a null.
  return text.includes('null') ? JSON.stringify(values, tagged) : text;
}

export function decode(text: string): unknown {
  return JSON.parse(text, text.includes('"$number"') ? untagged : undefined);
}

/** The values as they would arrive, for a transport that needs no text. */
export function copyOf(values: readonly unknown[]): readonly unknown[] {
  return (plainCopyOf(values, 0) ?? decode(encode(values))) as unknown[];
}

/** What is nested deeper may contain itself. */
const MAX_PLAIN_DEPTH = 8;

/** Much faster than the way through a text. Undefined if JSON might change any part of the value. */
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

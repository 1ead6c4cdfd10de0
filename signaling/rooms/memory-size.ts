/** What JavaScript needs for a value beside its letters, roughly. */
const VALUE_BYTES = 32;

/**
 * Estimates the bytes that parsed JSON takes in memory. That also says how long it takes to check and to encode, which
 * its length doesn't: a megabyte of `{},` weighs ten times as much as a megabyte of text. It's safe at any depth.
 */
export function memorySizeOf(json: unknown): number {
  let bytes = 0;
  const waiting = [json];
  while (waiting.length > 0) {
    const value = waiting.pop();
    bytes += VALUE_BYTES;
    if (typeof value === 'string') bytes += value.length;
    else if (Array.isArray(value)) for (const item of value) waiting.push(item);
    else if (typeof value === 'object' && value !== null)
      for (const [name, item] of Object.entries(value)) {
        bytes += name.length;
        waiting.push(item);
      }
  }
  return bytes;
}

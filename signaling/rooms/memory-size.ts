/** Roughly what JavaScript needs for any value, apart from the characters of a string. */
const VALUE_BYTES = 32;

/**
 * Estimates the bytes that parsed JSON takes in memory. That predicts the time to validate and encode it better than
 * its length does: a megabyte of `{},` costs ten times as much as a megabyte of text. It uses no recursion, so deep
 * nesting can't overflow the stack.
 */
export function memorySizeOf(json: unknown): number {
  let bytes = 0;
  const stack = [json];
  while (stack.length > 0) {
    const value = stack.pop();
    bytes += VALUE_BYTES;
    if (typeof value === 'string') bytes += value.length;
    else if (Array.isArray(value)) for (const item of value) stack.push(item);
    else if (typeof value === 'object' && value !== null)
      for (const [name, item] of Object.entries(value)) {
        bytes += name.length;
        stack.push(item);
      }
  }
  return bytes;
}

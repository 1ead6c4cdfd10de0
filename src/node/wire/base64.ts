const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** Two characters for each 12 bits. */
const PAIRS = Array.from(LETTERS).flatMap((a) => Array.from(LETTERS, (b) => a + b));
const VALUES = new Map(Array.from(LETTERS, (letter, value) => [letter, value]));
const BASE64_PATTERN = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2,3})?$/;

/** Bytes as text, for stores that only take JSON: RFC 4648, section 4, without padding. */
export function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const three = (bytes[i]! << 16) | (bytes[i + 1]! << 8) | bytes[i + 2]!;
    text += PAIRS[three >> 12]! + PAIRS[three & 0xfff]!;
  }
  return text.slice(0, Math.ceil((bytes.length * 4) / 3));
}

/** Undefined if `toBase64` can't have written this. */
export function fromBase64(text: string): Uint8Array | undefined {
  if (!BASE64_PATTERN.test(text)) return undefined;
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  let bits = 0;
  let at = 0;
  for (let i = 0; i < text.length; i++) {
    bits = ((bits << 6) | VALUES.get(text[i]!)!) & 0xffffff;
    // The second of four characters completes a byte, and so does each one after it.
    if (i % 4 > 0) bytes[at++] = (bits >> (6 - 2 * (i % 4))) & 0xff;
  }
  return bytes;
}

/** Base64 without padding (RFC 4648, section 4), for putting bytes into JSON. */

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const LETTER_PAIR_BY_12_BITS = Array.from(ALPHABET).flatMap((a) => Array.from(ALPHABET, (b) => a + b));
const SIX_BITS_BY_LETTER = new Map(Array.from(ALPHABET, (letter, value) => [letter, value]));
const BASE64_PATTERN = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2,3})?$/;

export function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const threeBytes = (bytes[i]! << 16) | (bytes[i + 1]! << 8) | bytes[i + 2]!;
    text += LETTER_PAIR_BY_12_BITS[threeBytes >> 12]! + LETTER_PAIR_BY_12_BITS[threeBytes & 0xfff]!;
  }
  return text.slice(0, Math.ceil((bytes.length * 4) / 3));
}

/** Undefined if the text isn't base64 without padding. */
export function fromBase64(text: string): Uint8Array | undefined {
  if (!BASE64_PATTERN.test(text)) return undefined;
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  let bits = 0;
  let byteIndex = 0;
  for (let i = 0; i < text.length; i++) {
    bits = ((bits << 6) | SIX_BITS_BY_LETTER.get(text[i]!)!) & 0xffffff;
    // The second of four characters completes a byte, and so does each one after it.
    if (i % 4 > 0) bytes[byteIndex++] = (bits >> (6 - 2 * (i % 4))) & 0xff;
  }
  return bytes;
}

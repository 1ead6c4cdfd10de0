/** Adds TextEncoder and TextDecoder to the QuickJS sandbox, which lacks them, because MessagePack needs them. */

/** `encodeURIComponent` writes UTF-8 as escapes, and `unescape` turns each of those into one character. */
const utf8BytesOf = (text: string) =>
  Uint8Array.from(unescape(encodeURIComponent(text)), (character) => character.charCodeAt(0));

Object.assign(globalThis, {
  TextEncoder: class {
    encode = utf8BytesOf;
    encodeInto(text: string, destination: Uint8Array) {
      const bytes = utf8BytesOf(text);
      destination.set(bytes);
      return { read: text.length, written: bytes.length };
    }
  },
  TextDecoder: class {
    decode = (bytes: Uint8Array) => decodeURIComponent(escape(String.fromCharCode(...bytes)));
  },
});

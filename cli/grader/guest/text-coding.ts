/** MessagePack, which labs import, needs TextEncoder and TextDecoder. QuickJS has neither, so this file adds them. */
const bytesOf = (text: string) =>
  Uint8Array.from(unescape(encodeURIComponent(text)), (character) => character.charCodeAt(0));

Object.assign(globalThis, {
  TextEncoder: class {
    encode = bytesOf;
    encodeInto(text: string, into: Uint8Array) {
      const bytes = bytesOf(text);
      into.set(bytes);
      return { read: text.length, written: bytes.length };
    }
  },
  TextDecoder: class {
    decode = (bytes: Uint8Array) => decodeURIComponent(escape(String.fromCharCode(...bytes)));
  },
});

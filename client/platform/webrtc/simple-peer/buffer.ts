/** Replaces Node's `buffer` in the build, to keep it small. simple-peer only uses it to wrap the bytes that arrive. */
export const Buffer = { from: (bytes: ArrayBuffer) => new Uint8Array(bytes) };

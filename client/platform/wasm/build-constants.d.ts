/**
 * The uncompressed sizes of two libraries' WebAssembly files. vite.config.ts fills them in when it builds the pages.
 */
declare const AUTOMERGE_WASM_BYTES: number;
declare const LORO_WASM_BYTES: number;

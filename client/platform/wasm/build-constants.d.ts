/** The uncompressed sizes of two libraries' WebAssembly files, which vite.config.ts fills in during the build. */
declare const AUTOMERGE_WASM_BYTES: number;
declare const LORO_WASM_BYTES: number;

/** Written into the pages by vite.config.ts. */
declare const AUTOMERGE_WASM_BYTES: number;
declare const LORO_WASM_BYTES: number;

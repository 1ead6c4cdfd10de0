import wasm from '@automerge/automerge/automerge.wasm?url';
import { loadOnce } from './load-once.ts';

/** Loads the CRDT library Automerge once per page: initialising it again would free the memory of open documents. */
export const loadAutomerge = loadOnce(wasm, AUTOMERGE_WASM_BYTES, async (bytes) => {
  // In a browser without WebAssembly, a static import would throw, and break every module that imports this one.
  const automerge = await import('@automerge/automerge/slim');
  await automerge.initializeWasm(bytes);
  return automerge;
});

import wasm from '@automerge/automerge/automerge.wasm?url';
import { loadOnce } from './load-once.ts';

/** Shared by all nodes in this page. Initialising Automerge again would free the memory of open documents. */
export const loadAutomerge = loadOnce(wasm, AUTOMERGE_WASM_BYTES, async (bytes) => {
  // Without WebAssembly, merely importing it throws, and would take the whole board along.
  const automerge = await import('@automerge/automerge/slim');
  await automerge.initializeWasm(bytes);
  return automerge;
});

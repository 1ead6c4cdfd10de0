import wasm from '@automerge/automerge/automerge.wasm?url';
import * as automerge from '@automerge/automerge/slim';
import { loadOnce } from './load-once.ts';

/** Shared by all nodes in this page. Initialising Automerge again would free the memory of open documents. */
export const loadAutomerge = loadOnce(wasm, AUTOMERGE_WASM_BYTES, async (bytes) => {
  await automerge.initializeWasm(bytes);
  return automerge;
});

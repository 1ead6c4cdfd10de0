import * as loro from 'loro-crdt/web';
import wasm from 'loro-crdt/web/loro_wasm_bg.wasm?url';
import initialise from 'loro-crdt/web/loro_wasm.js';
import { loadOnce } from './load-once.ts';

export const loadLoro = loadOnce(wasm, LORO_WASM_BYTES, async (bytes) => {
  await initialise({ module_or_path: bytes });
  return loro;
});

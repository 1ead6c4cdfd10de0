import * as loro from 'loro-crdt/web';
import wasm from 'loro-crdt/web/loro_wasm_bg.wasm?url';
import initialise from 'loro-crdt/web/loro_wasm.js';
import type { LoroLibrary } from '#src/protocols/merge/loro/loro-engine.ts';
import { loadOnce } from './load-once.ts';

/** Loads the CRDT library Loro, once for the whole page. */
export const loadLoro = loadOnce(wasm, LORO_WASM_BYTES, async (bytes) => {
  await initialise({ module_or_path: bytes });
  // The package has a copy of its types for each of its builds, and TypeScript takes them for different classes.
  return loro as unknown as LoroLibrary;
});

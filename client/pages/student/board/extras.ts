import type { Cancel } from '#src/node/runtime/host.ts';
import { portableEd25519 } from '#src/node/runtime/key-pair.ts';
import { staggerDelayMs } from '../../../platform/download.ts';
import { WorkerComparisons } from './comparing/worker-comparisons.svelte.ts';

/** Downloads that the shared board can start without: the worker that compares merges, and faster signing. */

/** Set once the loading has begun, so that a page only does it once. */
let fastSignaturesLoad: Promise<void> | null = null;

/** Waits a random time first, so that a class doesn't download all at once. Failures are ignored. */
export function loadExtrasSoon(classSize: number): Cancel {
  const timer = setTimeout(() => void loadExtras(), staggerDelayMs(classSize));
  return () => clearTimeout(timer);
}

async function loadExtras(): Promise<void> {
  await WorkerComparisons.prefetchWorker().catch(() => {});
  fastSignaturesLoad ??= useFastSignatures().catch(() => {});
}

/** Replaces the JavaScript Ed25519 with libsodium's. Only the board signs enough to be worth those 150 kB. */
async function useFastSignatures(): Promise<void> {
  if (typeof WebAssembly === 'undefined') return;
  const { withLibsodium } = await import('../../../platform/wasm/fast-signatures.ts');
  Object.assign(portableEd25519, await withLibsodium(portableEd25519));
}

import type { Cancel } from '#src/node/runtime/host.ts';
import { staggerDelayMs } from '../../../platform/download.ts';
import { speedUpSignatures } from '../../../platform/wasm/speed-up-signatures.ts';
import { WorkerComparisons } from './comparing/worker-comparisons.svelte.ts';

/** Downloads that the shared board can start without: the worker that compares merges, and faster signing. */

/** Waits a random time first, so that a class doesn't download all at once. Failures are ignored. */
export function loadExtrasSoon(classSize: number): Cancel {
  const timer = setTimeout(() => void loadExtras(), staggerDelayMs(classSize));
  return () => clearTimeout(timer);
}

async function loadExtras(): Promise<void> {
  await WorkerComparisons.prefetchWorker().catch(() => {});
  speedUpSignatures();
}

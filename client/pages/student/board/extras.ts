import type { Cancel } from '#src/node/runtime/host.ts';
import { portableEd25519 } from '#src/node/runtime/key-pair.ts';
import { ownTurnInMs } from '../../../platform/download.ts';
import { WorkerComparisons } from './comparing/worker-comparisons.svelte.ts';

/** The same for all boards of this page. */
let fastSignatures: Promise<void> | null = null;

/** Loads what the board works without, once it's open and this phone has its turn. A failure changes nothing. */
export function loadExtrasSoon(classSize: number): Cancel {
  const timer = setTimeout(() => void loadExtras(), ownTurnInMs(classSize));
  return () => clearTimeout(timer);
}

async function loadExtras(): Promise<void> {
  await WorkerComparisons.fetchAhead().catch(() => {});
  fastSignatures ??= useFastSignatures().catch(() => {});
}

/** Only the board has enough signatures to be worth 150 kB. */
async function useFastSignatures(): Promise<void> {
  if (typeof WebAssembly === 'undefined') return;
  const { withLibsodium } = await import('../../../platform/wasm/fast-signatures.ts');
  Object.assign(portableEd25519, await withLibsodium(portableEd25519));
}

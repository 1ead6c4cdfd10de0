import { KeyPair, SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Enough for a browser to compile the curve's arithmetic to machine code. */
const SIGNATURES = 32;

/** Between two signatures, the node and the page have the tab to themselves. */
const GAP_MS: Milliseconds = 25;

/**
 * A broadcast only leaves once it's signed, and a browser interprets code that has rarely run. So a tab's first
 * signatures take several times as long as later ones. This gets them done before anybody waits for one.
 */
export async function warmUpSigning(): Promise<void> {
  // The signatures are thrown away, so the key needn't be secret.
  const keys = new KeyPair(new Uint8Array(SECRET_KEY_BYTES));
  for (let i = 0; i < SIGNATURES; i++) {
    await new Promise((resolve) => setTimeout(resolve, GAP_MS));
    keys.sign(`warm-up ${i}`);
  }
}

import { KeyPair, SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Enough signatures for a browser to compile Ed25519's arithmetic to machine code. */
const SIGNATURE_COUNT = 32;

/** Signatures are spaced out, so that they don't hold up the node or the page. */
const PAUSE_MS: Milliseconds = 25;

/**
 * Warms up the JIT compiler. A browser interprets code that has rarely run, so a tab's first signatures take several
 * times as long as later ones. Every broadcast is signed, so this gets them done before a broadcast waits for one.
 */
export async function warmUpSigning(): Promise<void> {
  // The signatures are thrown away, so the key needn't be secret.
  const keys = new KeyPair(new Uint8Array(SECRET_KEY_BYTES));
  for (let i = 0; i < SIGNATURE_COUNT; i++) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    keys.sign(`warm-up ${i}`);
  }
}

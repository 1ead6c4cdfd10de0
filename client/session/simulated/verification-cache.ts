import type { Ed25519 } from '#src/node/runtime/key-pair.ts';
import { toBase64 } from '#src/node/wire/base64.ts';

/** Enough for the admission tickets of 100 nodes, and the signatures of their last few hundred edits. */
export const MAX_CACHED_RESULTS = 512;

/**
 * Puts an LRU cache in front of signature verification. Every node verifies each edit of the class's shared document
 * and each ticket (a key that the server has signed), but simulated students share a thread, so once is enough for all
 * of them. Without the cache, verifying takes a third of the time that they spend on edits.
 */
export function withVerificationCache(verify: Ed25519['verify']): Ed25519['verify'] {
  const results = new Map<string, boolean>();
  return (signature, message, publicKey) => {
    const key = [signature, message, publicKey].map(toBase64).join(' ');
    const isValid = results.get(key) ?? verify(signature, message, publicKey);
    // Inserting it anew makes it the most recently used.
    results.delete(key);
    results.set(key, isValid);
    if (results.size > MAX_CACHED_RESULTS) results.delete(results.keys().next().value!);
    return isValid;
  };
}

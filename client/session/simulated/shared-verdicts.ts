import type { Ed25519 } from '#src/node/runtime/key-pair.ts';
import { toBase64 } from '#src/node/wire/base64.ts';

/** A lecture's tickets, and the signatures of its last few hundred edits. */
export const MAX_VERDICTS = 512;

/**
 * Remembers which signatures were valid. Every node checks each edit and each ticket, and on one thread the same bytes
 * needn't be checked twice. That's a third of what a simulated class spends on its board.
 */
export function withSharedVerdicts(verify: Ed25519['verify']): Ed25519['verify'] {
  const verdicts = new Map<string, boolean>();
  return (signature, message, publicKey) => {
    const key = [signature, message, publicKey].map(toBase64).join(' ');
    const verdict = verdicts.get(key) ?? verify(signature, message, publicKey);
    verdicts.delete(key);
    verdicts.set(key, verdict);
    if (verdicts.size > MAX_VERDICTS) verdicts.delete(verdicts.keys().next().value!);
    return verdict;
  };
}

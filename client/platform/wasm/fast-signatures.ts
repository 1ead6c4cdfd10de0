import sodium from 'libsodium-wrappers';
import type { Ed25519 } from '#src/node/runtime/key-pair.ts';

/**
 * Puts libsodium in front of another Ed25519. Its WebAssembly is much faster than JavaScript's big integers.
 *
 * Libraries disagree about odd signatures, such as those with a point of small order, and a class would fall apart over
 * an edit that only some of its nodes accept. So libsodium only ever says yes: whatever it accepts, ZIP 215 accepts too,
 * and whatever it refuses is left to `portable`. Rejects if this browser can't run it.
 */
export async function withLibsodium({ getPublicKey, verify }: Ed25519): Promise<Ed25519> {
  await sodium.ready;
  const expandedKeys = new WeakMap<Uint8Array, Uint8Array>();
  return {
    getPublicKey,
    sign(message, secretKey) {
      const key = expandedKeys.get(secretKey) ?? sodium.crypto_sign_seed_keypair(secretKey).privateKey;
      expandedKeys.set(secretKey, key);
      return sodium.crypto_sign_detached(message, key);
    },
    verify: (signature, message, publicKey) =>
      sodium.crypto_sign_verify_detached(signature, message, publicKey) || verify(signature, message, publicKey),
  };
}

import sodium from 'libsodium-wrappers';
import type { Ed25519 } from '#src/node/runtime/key-pair.ts';

/**
 * Speeds up an implementation of Ed25519 with libsodium, whose WebAssembly is much faster than JavaScript's big
 * integers. Rejects if this browser can't run it.
 *
 * Libraries disagree about odd signatures, such as those with a point of small order, and replicas would diverge over
 * an edit that only some nodes accept. So only libsodium's ‘yes’ is trusted: whatever it accepts is also valid by ZIP
 * 215, the rules that the given `verify` follows. Whatever it refuses is checked again by that `verify`.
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

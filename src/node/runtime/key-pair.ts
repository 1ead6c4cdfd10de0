import { getPublicKey, hashes, sign, verify } from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { makeNodeId, type NodeId } from '../vocabulary.ts';

/** Ed25519 keys and signatures. Every node has a key pair, and its id is derived from the public key. */

hashes.sha512 = sha512;

export const SECRET_KEY_BYTES = 32;
export const PUBLIC_KEY_BYTES = 32;
export const SIGNATURE_BYTES = 64;

/** Signatures as in RFC 8032. `verify` may throw if its input isn't a key or a signature. */
export interface Ed25519 {
  getPublicKey(secretKey: Uint8Array): Uint8Array;
  sign(message: Uint8Array, secretKey: Uint8Array): Uint8Array;
  verify(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean;
}

/**
 * Ed25519 in plain JavaScript, because browsers have no `crypto.subtle` on plain http. Its `verify` has the last word
 * on which signatures are valid: it follows ZIP 215, which defines every edge case, so all nodes agree. A page may try
 * a faster implementation first (`client/platform/wasm/fast-signatures.ts`).
 */
export const portableEd25519: Ed25519 = { getPublicKey, sign, verify };

export class KeyPair {
  readonly publicKey: Uint8Array;
  readonly #secretKey: Uint8Array;
  readonly #ed25519: Ed25519;

  /** @param secretKey any SECRET_KEY_BYTES random bytes */
  constructor(secretKey: Uint8Array, ed25519 = portableEd25519) {
    this.publicKey = ed25519.getPublicKey(secretKey);
    this.#secretKey = secretKey;
    this.#ed25519 = ed25519;
  }

  sign(text: string): Uint8Array {
    return this.#ed25519.sign(utf8ToBytes(text), this.#secretKey);
  }
}

/** Never throws, whatever the bytes. */
export function isSignedWith(
  publicKey: Uint8Array,
  text: string,
  signature: Uint8Array,
  ed25519 = portableEd25519,
): boolean {
  try {
    return ed25519.verify(signature, utf8ToBytes(text), publicKey);
  } catch {
    return false;
  }
}

/**
 * A node's id is a hash of its public key. It has only 50 bits, so a second key with the same id can be found.
 * An attacker gains nothing from that, because the server certifies only one key for each id.
 */
export function idOfKey(publicKey: Uint8Array): NodeId {
  return makeNodeId(sha512(publicKey));
}

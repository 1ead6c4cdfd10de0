import { etc, hashes, Point, sign, verify } from '@noble/ed25519';
import { hmac } from '@noble/hashes/hmac.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { makeNodeId, type NodeId } from '../vocabulary.ts';
import type { Signer } from './environment.ts';

/** Ed25519, by a library: on plain http, browsers have no `crypto.subtle`. */
hashes.sha512 = sha512;

const PUBLIC_KEY_BYTES = 32;

/** Shorter than a signature, which is how they're told apart. */
const MAC_BYTES = 32;

/** A lecture, and some who have left. */
const MAX_SECRETS = 256;

/**
 * A node's identity. Its id follows from its public key, and each signature begins with that key. So
 * anybody can check who has said something, even of a node that left long ago, and without a server.
 *
 * An id has 50 bits. Finding a key for somebody else's takes 2^50 tries: months, and ids last for a lesson.
 */
export class KeyPair implements Signer {
  readonly #secretKey: Uint8Array;
  #publicKey: Uint8Array | undefined;
  /** Shared with each node whose key this one has seen (Diffie-Hellman). */
  readonly #secrets = new Map<NodeId, Uint8Array>();

  /** @param secretKey 32 random bytes */
  constructor(secretKey: Uint8Array) {
    this.#secretKey = secretKey;
  }

  /** This takes a few milliseconds, so remember it. */
  id(): NodeId {
    return idOf(this.#ownPublicKey());
  }

  sign(text: string): Uint8Array {
    return etc.concatBytes(this.#ownPublicKey(), sign(utf8ToBytes(text), this.#secretKey));
  }

  hasSigned(id: NodeId, text: string, proof: Uint8Array): boolean {
    const publicKey = proof.subarray(0, PUBLIC_KEY_BYTES);
    if (idOf(publicKey) !== id) return false;
    try {
      return verify(proof.subarray(PUBLIC_KEY_BYTES), utf8ToBytes(text), publicKey);
    } catch {
      // The library throws if the signature has another length, or the key isn't one.
      return false;
    }
  }

  /** A MAC, as in PBFT. Until this node has seen the other's key, it has to sign. */
  seal(to: NodeId, text: string): Uint8Array {
    const secret = this.#secrets.get(to);
    if (secret === undefined) return this.sign(addressed(to, text));
    return etc.concatBytes(this.#ownPublicKey(), macOf(secret, addressed(to, text)));
  }

  hasSealed(id: NodeId, text: string, proof: Uint8Array): boolean {
    const [publicKey, mac] = [proof.subarray(0, PUBLIC_KEY_BYTES), proof.subarray(PUBLIC_KEY_BYTES)];
    const secret = idOf(publicKey) === id ? this.#secretWith(id, publicKey) : null;
    const said = addressed(this.id(), text);
    if (secret === null) return false;
    if (mac.length !== MAC_BYTES) return this.hasSigned(id, said, proof);
    return macOf(secret, said).reduce((differ, byte, i) => differ | (byte ^ mac[i]!), 0) === 0;
  }

  /** Null if that isn't a key. */
  #secretWith(id: NodeId, publicKey: Uint8Array): Uint8Array | null {
    const secrets = this.#secrets;
    try {
      if (!secrets.has(id))
        secrets.set(id, Point.fromBytes(publicKey).clearCofactor().multiply(halfOf(this.#secretKey)).toBytes());
    } catch {
      return null;
    }
    if (secrets.size > MAX_SECRETS) secrets.delete(secrets.keys().next().value!);
    return secrets.get(id)!;
  }

  #ownPublicKey(): Uint8Array {
    return (this.#publicKey ??= publicKeyOf(this.#secretKey));
  }
}

/**
 * The same as the library's `getPublicKey`, which first makes a large table. A tab that joins has no time for that: it
 * needs one key, and signs little. The number is a multiple of 8, so half of it times twice the base point gives the
 * same point.
 */
function publicKeyOf(secretKey: Uint8Array): Uint8Array {
  return Point.BASE.double().multiplyUnsafe(halfOf(secretKey)).toBytes();
}

/** Half of the number that a secret key stands for. */
function halfOf(secretKey: Uint8Array): bigint {
  const number = sha512(secretKey).slice(0, 32).reverse();
  number[0] = (number[0]! & 0x7f) | 0x40;
  number[31]! &= 0xf8;
  return (BigInt(`0x${etc.bytesToHex(number)}`) / 2n) % Point.CURVE().n;
}

/** Both ends have the same secret, so without this a message could be sent back to its sender. */
const addressed = (to: NodeId, text: string) => `to ${to}: ${text}`;

const macOf = (secret: Uint8Array, text: string) => hmac(sha512, secret, utf8ToBytes(text)).subarray(0, MAC_BYTES);

function idOf(publicKey: Uint8Array): NodeId {
  return makeNodeId(sha512(publicKey));
}

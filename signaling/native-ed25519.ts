import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto';
import type { Ed25519 } from '#src/node/runtime/key-pair.ts';

/** Node only imports a bare secret key inside this PKCS #8 structure (RFC 8410). */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');

/** A cache, because importing a key takes longer than signing with it. */
const importedKeys = new WeakMap<Uint8Array, KeyObject>();

function privateKeyOf(secretKey: Uint8Array): KeyObject {
  const key =
    importedKeys.get(secretKey) ??
    createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, secretKey]), format: 'der', type: 'pkcs8' });
  importedKeys.set(secretKey, key);
  return key;
}

/**
 * Ed25519 signatures from Node's own crypto. That's several times faster than the JavaScript library that browser tabs
 * use, which matters when a whole school joins at once.
 */
export const nativeEd25519: Ed25519 = {
  getPublicKey(secretKey) {
    const { x } = createPublicKey(privateKeyOf(secretKey)).export({ format: 'jwk' });
    return Buffer.from(x!, 'base64url');
  },

  sign(message, secretKey) {
    return sign(null, message, privateKeyOf(secretKey));
  },

  verify(signature, message, publicKey) {
    const key = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(publicKey).toString('base64url') };
    return verify(null, message, { key, format: 'jwk' }, signature);
  },
};

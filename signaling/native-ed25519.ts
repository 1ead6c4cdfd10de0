import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto';
import type { Ed25519 } from '#src/node/runtime/key-pair.ts';

/** Node only imports a bare secret key inside this PKCS #8 structure (RFC 8410). */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');

/** Importing a key takes longer than signing with it. */
const imported = new WeakMap<Uint8Array, KeyObject>();

function privateKeyOf(secretKey: Uint8Array): KeyObject {
  const key =
    imported.get(secretKey) ??
    createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, secretKey]), format: 'der', type: 'pkcs8' });
  imported.set(secretKey, key);
  return key;
}

/** Several times faster than the tabs' library, which matters when a whole school enters at once. */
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

import type { Signer } from '../node/runtime/environment.ts';
import type { NodeId } from '../node/vocabulary.ts';
import { TraceHash } from './trace-hash.ts';

/**
 * Fake signatures that are only hashes, because simulations check thousands of them, and real ones are slow.
 * `authenticate` is like a MAC: its proof is only valid for one receiver.
 */
export function simulatedSigner(self: NodeId): Signer {
  const hasSigned: Signer['hasSigned'] = (id, text, proof) =>
    fakeSignature(id, text).every((byte, i) => byte === proof[i]);
  return {
    sign: (text) => fakeSignature(self, text),
    hasSigned,
    authenticate: (to, text) => fakeSignature(self, `to ${to}: ${text}`),
    hasAuthenticated: (id, text, proof) => hasSigned(id, `to ${self}: ${text}`, proof),
  };
}

function fakeSignature(id: NodeId, text: string): Uint8Array {
  const hash = new TraceHash();
  hash.addText(`${id} ${text}`);
  return Uint8Array.from(hash.hex, (digit) => parseInt(digit, 16));
}

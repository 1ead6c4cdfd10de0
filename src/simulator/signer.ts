import type { Signer } from '../node/runtime/environment.ts';
import type { NodeId } from '../node/vocabulary.ts';
import { TraceHash } from './trace-hash.ts';

/** Fake signatures that are only hashes, because simulations check thousands of them. */
export function simulatedSigner(self: NodeId): Signer {
  const hasSigned: Signer['hasSigned'] = (id, text, proof) => proofOf(id, text).every((byte, i) => byte === proof[i]);
  return {
    sign: (text) => proofOf(self, text),
    hasSigned,
    authenticate: (to, text) => proofOf(self, `to ${to}: ${text}`),
    hasAuthenticated: (id, text, proof) => hasSigned(id, `to ${self}: ${text}`, proof),
  };
}

function proofOf(id: NodeId, text: string): Uint8Array {
  const hash = new TraceHash();
  hash.text(`${id} ${text}`);
  return Uint8Array.from(hash.hex, (digit) => parseInt(digit, 16));
}

import type { Signer } from '../../node/runtime/environment.ts';
import { isSignedWith, KeyPair } from '../../node/runtime/key-pair.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { fromBase64, toBase64 } from '../../node/wire/base64.ts';

/**
 * Labs sign with the node's own key, and a signature only counts in its round, which is one play of a lab.
 *
 * A student's code must never get that key: the teacher can let it run in everybody's tab. So for such code, the node
 * signs a certificate for a key that only counts in this round of this lab, and the code (the delegate) signs with
 * that key.
 */

/** Separates the certificate, the public key and the signature of a delegate. It isn't a character of base64. */
const SEPARATOR = '.';

const roundTextOf = (round: number, text: string) => `round ${round} says ${text}`;
const delegationTextOf = (round: number, publicKey: string) => `round ${round} delegates to ${publicKey}`;

export function signInRound(node: Pick<Signer, 'sign'>, round: number, text: string): string {
  return toBase64(node.sign(roundTextOf(round, text)));
}

/** Never throws, whatever the signature is. */
export function hasSignedInRound(
  node: Pick<Signer, 'hasSigned'>,
  round: number,
  id: NodeId,
  text: string,
  signature: string,
): boolean {
  const [nodeSignature = '', publicKey, delegateSignature = ''] = signature.split(SEPARATOR);
  const bytesOf = (part: string) => fromBase64(part) ?? new Uint8Array();
  if (publicKey === undefined) return node.hasSigned(id, roundTextOf(round, text), bytesOf(nodeSignature));
  return (
    node.hasSigned(id, delegationTextOf(round, publicKey), bytesOf(nodeSignature)) &&
    isSignedWith(bytesOf(publicKey), roundTextOf(round, text), bytesOf(delegateSignature))
  );
}

/** All that a student's code needs to sign for its node in one round. */
export interface Delegation {
  readonly round: number;
  readonly secretKey: Uint8Array;
  /** The node's signature of the public key. */
  readonly certificate: string;
}

/** @param secretKey random bytes, drawn for this round */
export function delegate(node: Pick<Signer, 'sign'>, round: number, secretKey: Uint8Array): Delegation {
  const publicKey = toBase64(new KeyPair(secretKey).publicKey);
  return { round, secretKey, certificate: toBase64(node.sign(delegationTextOf(round, publicKey))) };
}

export function signAsDelegate({ round, secretKey, certificate }: Delegation, text: string): string {
  const keys = new KeyPair(secretKey);
  return [certificate, toBase64(keys.publicKey), toBase64(keys.sign(roundTextOf(round, text)))].join(SEPARATOR);
}

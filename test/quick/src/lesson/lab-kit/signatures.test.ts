import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { delegate, hasSignedInRound, signAsDelegate, signInRound } from '#src/lesson/lab-kit/signatures.ts';
import { issueTicket, TicketSigner, TicketVerifier } from '#src/room/identity/tickets.ts';
import { idOfKey, KeyPair } from '#src/node/runtime/key-pair.ts';
import { toBase64 } from '#src/node/wire/base64.ts';

const SERVER = new KeyPair(randomBytes(32));
const verifier = new TicketVerifier(toBase64(SERVER.publicKey));

function admitted() {
  const keys = new KeyPair(randomBytes(32));
  return {
    id: idOfKey(keys.publicKey),
    node: new TicketSigner(keys, issueTicket(SERVER, keys.publicKey), verifier.issuerKey),
  };
}

const [ada, ben] = [admitted(), admitted()];

test.each([
  ['the node', signInRound(ada.node, 7, 'attack')],
  ['its student’s code', signAsDelegate(delegate(ada.node, 7, randomBytes(32)), 'attack')],
])('LAB-20 what %s has signed only counts for that node, that text and that round', (_who, signature) => {
  expect(hasSignedInRound(verifier, 7, ada.id, 'attack', signature)).toBe(true);
  expect(hasSignedInRound(verifier, 7, ben.id, 'attack', signature)).toBe(false);
  expect(hasSignedInRound(verifier, 7, ada.id, 'stay', signature)).toBe(false);
  expect(hasSignedInRound(verifier, 8, ada.id, 'attack', signature)).toBe(false);
});

test('LAB-20 code that has kept a node’s certificate can use it neither with another key nor in a later round', () => {
  const kept = delegate(ada.node, 7, randomBytes(32));
  const withOtherKey = signAsDelegate({ ...kept, secretKey: randomBytes(32) }, 'attack');
  expect(hasSignedInRound(verifier, 7, ada.id, 'attack', withOtherKey)).toBe(false);
  expect(hasSignedInRound(verifier, 8, ada.id, 'attack', signAsDelegate({ ...kept, round: 8 }, 'attack'))).toBe(false);
});

test('LAB-20 any text is refused as a signature, without an exception', async () => {
  const texts = fc.array(fc.oneof(fc.string(), fc.base64String())).map((parts) => parts.join('.'));
  await fc.assert(fc.property(texts, (text) => !hasSignedInRound(verifier, 7, ada.id, 'attack', text)));
});

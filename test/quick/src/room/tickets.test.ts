import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nativeEd25519 } from '#signaling/native-ed25519.ts';
import { Macs } from '#src/room/identity/macs.ts';
import { issueTicket, TicketSigner } from '#src/room/identity/tickets.ts';
import { idOfKey, KeyPair } from '#src/node/runtime/key-pair.ts';
import { isNodeId } from '#src/node/vocabulary.ts';
import { toBase64 } from '#src/node/wire/base64.ts';
import { MAX_PROOF_BYTES } from '#src/node/wire/schema.ts';

/** The server signs with Node's Ed25519 and tabs with a library's, so these tests also show that the two agree. */
const ROOM = new KeyPair(randomBytes(32), nativeEd25519);

function admitted(secretKey: Uint8Array = randomBytes(32), issuer = ROOM) {
  const keys = new KeyPair(secretKey);
  const id = idOfKey(keys.publicKey);
  const signer = new TicketSigner(keys, issueTicket(issuer, keys.publicKey), toBase64(issuer.publicKey));
  return { id, signer, macs: new Macs(id, secretKey, signer) };
}

const [ada, bob] = [admitted(), admitted()];

test('a node’s id follows from its key, and anybody in its room can check what it has signed', () => {
  const proof = ada.signer.sign('hello');
  expect(isNodeId(ada.id)).toBe(true);
  expect(proof).toHaveLength(MAX_PROOF_BYTES);
  expect(bob.signer.hasSigned(ada.id, 'hello', proof)).toBe(true);
  expect(bob.signer.hasSigned(ada.id, 'goodbye', proof)).toBe(false);
  expect(ada.signer.hasSigned(bob.id, 'hello', proof)).toBe(false);
});

test('a key that this room’s server never admitted proves nothing, not even for its own id', () => {
  const invented = admitted(randomBytes(32), new KeyPair(randomBytes(32)));
  const proof = invented.signer.sign('hello');
  expect(invented.signer.hasSigned(invented.id, 'hello', proof)).toBe(true);
  expect(bob.signer.hasSigned(invented.id, 'hello', proof)).toBe(false);
  expect(bob.macs.hasAuthenticated(invented.id, 'hello', invented.macs.authenticate(bob.id, 'hello'))).toBe(false);
});

test('any 32 bytes are a key', async () => {
  const keys = fc.uint8Array({ minLength: 32, maxLength: 32 });
  await fc.assert(
    fc.property(keys, (bytes) => {
      const cleo = admitted(bytes);
      expect(bob.signer.hasSigned(cleo.id, 'hello', cleo.signer.sign('hello'))).toBe(true);
    }),
  );
});

test('no other bytes prove anything, nor do they throw', async () => {
  const proof = ada.signer.sign('hello');
  const changed = fc.tuple(fc.nat(proof.length - 1), fc.integer({ min: 1, max: 255 })).map(([at, by]) => {
    const copy = proof.slice();
    copy[at]! ^= by;
    return copy;
  });
  await fc.assert(
    fc.property(fc.oneof(changed, fc.uint8Array({ maxLength: 200 })), (bytes) => {
      expect(bob.signer.hasSigned(ada.id, 'hello', bytes)).toBe(false);
      expect(bob.macs.hasAuthenticated(ada.id, 'hello', bytes)).toBe(false);
    }),
  );
});

test('a MAC convinces its receiver alone, and after the first one it needs no signature', () => {
  const [cleo, dan] = [admitted(), admitted()];
  const first = cleo.macs.authenticate(dan.id, 'hello');
  expect(dan.macs.hasAuthenticated(cleo.id, 'hello', first)).toBe(true);
  const reply = dan.macs.authenticate(cleo.id, 'hello');
  expect(reply.length).toBeLessThan(first.length);
  expect(cleo.macs.hasAuthenticated(dan.id, 'hello', reply)).toBe(true);
  expect(cleo.macs.hasAuthenticated(dan.id, 'goodbye', reply)).toBe(false);
  expect(cleo.macs.hasAuthenticated(ada.id, 'hello', reply)).toBe(false);
  expect(ada.macs.hasAuthenticated(cleo.id, 'hello', first)).toBe(false);
  expect(ada.macs.hasAuthenticated(dan.id, 'hello', reply)).toBe(false);
  const sentBack = Uint8Array.of(...cleo.signer.ticket, ...reply.subarray(dan.signer.ticket.length));
  expect(dan.macs.hasAuthenticated(cleo.id, 'hello', sentBack)).toBe(false);
});

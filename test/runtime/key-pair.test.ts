import { randomBytes } from 'node:crypto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeyPair } from '../../src/runtime/key-pair.ts';
import { isNodeId } from '../../src/vocabulary.ts';
import { MAX_PROOF_BYTES } from '../../src/wire/schema.ts';

const [ada, bob] = [new KeyPair(randomBytes(32)), new KeyPair(randomBytes(32))];

test('a node’s id follows from its key, and anybody can check what it has signed', () => {
  const proof = ada.sign('hello');
  expect(isNodeId(ada.id())).toBe(true);
  expect(proof).toHaveLength(MAX_PROOF_BYTES);
  expect(bob.hasSigned(ada.id(), 'hello', proof)).toBe(true);
  expect(bob.hasSigned(ada.id(), 'goodbye', proof)).toBe(false);
  expect(ada.hasSigned(bob.id(), 'hello', proof)).toBe(false);
});

test('any 32 bytes are a key', () => {
  const keys = fc.uint8Array({ minLength: 32, maxLength: 32 });
  fc.assert(
    fc.property(keys, (bytes) => {
      const cleo = new KeyPair(bytes);
      expect(bob.hasSigned(cleo.id(), 'hello', cleo.sign('hello'))).toBe(true);
    }),
  );
});

test('no other bytes prove anything, nor do they throw', () => {
  const proof = ada.sign('hello');
  const changed = fc.tuple(fc.nat(proof.length - 1), fc.integer({ min: 1, max: 255 })).map(([at, by]) => {
    const copy = proof.slice();
    copy[at]! ^= by;
    return copy;
  });
  fc.assert(
    fc.property(fc.oneof(changed, fc.uint8Array({ maxLength: 120 })), (bytes) => {
      expect(bob.hasSigned(ada.id(), 'hello', bytes)).toBe(false);
      expect(bob.hasSealed(ada.id(), 'hello', bytes)).toBe(false);
    }),
  );
});

test('a seal convinces its receiver alone, and after the first one it needs no signature', () => {
  const [cleo, dan] = [new KeyPair(randomBytes(32)), new KeyPair(randomBytes(32))];
  const first = cleo.seal(dan.id(), 'hello');
  expect(dan.hasSealed(cleo.id(), 'hello', first)).toBe(true);
  const reply = dan.seal(cleo.id(), 'hello');
  expect(reply.length).toBeLessThan(first.length);
  expect(cleo.hasSealed(dan.id(), 'hello', reply)).toBe(true);
  expect(cleo.hasSealed(dan.id(), 'goodbye', reply)).toBe(false);
  expect(cleo.hasSealed(ada.id(), 'hello', reply)).toBe(false);
  expect([ada.hasSealed(cleo.id(), 'hello', first), ada.hasSealed(dan.id(), 'hello', reply)]).toEqual([false, false]);
  const sentBack = Uint8Array.of(...first.subarray(0, 32), ...reply.subarray(32));
  expect(dan.hasSealed(cleo.id(), 'hello', sentBack)).toBe(false);
});

import { Point, sign } from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import sodium from 'libsodium-wrappers';
import { expect, test, vi } from 'vitest';
import { withLibsodium } from '#client/platform/wasm/fast-signatures.ts';
import { nativeEd25519 } from '#signaling/native-ed25519.ts';
import { isSignedWith, portableEd25519 } from '#src/node/runtime/key-pair.ts';

const fast = await withLibsodium(portableEd25519);

const TEXT = 'an edit';
const MESSAGE = utf8ToBytes(TEXT);
const ORDER = Point.CURVE().n;
const scalarOf = (bytes: Uint8Array) => BigInt(`0x${bytesToHex(bytes.toReversed())}`);
const bytesOf = (scalar: bigint) => hexToBytes(scalar.toString(16).padStart(64, '0')).reverse();

/** The eight points of small order, as multiples of one of them. */
const OF_ORDER_8 = Point.fromHex('c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a');
const SMALL = Array.from({ length: 7 }).reduce((all: Point[]) => [...all, all.at(-1)!.add(OF_ORDER_8)], [Point.ZERO]);

/** Other ways to write some of them: a y beyond the field, or a negative zero as x. */
const NOT_CANONICAL = [
  '0100000000000000000000000000000000000000000000000000000000000080',
  'ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff',
  'edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
  'edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff',
  'eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
  'eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff',
].map((hex) => hexToBytes(hex));

type Case = readonly [publicKey: Uint8Array, signature: Uint8Array];

/** Signs as usual, but with a point of small order added to the key, and another to the commitment. */
function signedWithTorsion(ofKey: Point, ofCommitment: Point, addedToResponse = 0n): Case {
  const [secret, nonce] = [12_345n, 67_890n];
  const publicKey = Point.BASE.multiply(secret).add(ofKey).toBytes();
  const commitment = Point.BASE.multiply(nonce).add(ofCommitment).toBytes();
  const challenge = scalarOf(sha512(concatBytes(commitment, publicKey, MESSAGE))) % ORDER;
  return [publicKey, concatBytes(commitment, bytesOf(((nonce + challenge * secret) % ORDER) + addedToResponse))];
}

const encodings = [...SMALL.map((point) => point.toBytes()), ...NOT_CANONICAL];
const [honestKey, honestSignature] = signedWithTorsion(Point.ZERO, Point.ZERO);

/** The kinds in ‘Taming the many EdDSAs’ (Chalkias, Garillot and Nikolaenko, 2020), and ZIP 215's 196 cases. */
const ODD: readonly (readonly [kind: string, cases: readonly Case[], isValid: boolean])[] = [
  [
    'points of small order',
    encodings.flatMap((key) => encodings.map((R): Case => [key, concatBytes(R, bytesOf(0n))])),
    true,
  ],
  ['points of mixed order', SMALL.flatMap((a) => SMALL.map((b) => signedWithTorsion(a, b))), true],
  [
    'a response beyond the order',
    [1n, 2n, 8n].map((times) => signedWithTorsion(Point.ZERO, Point.ZERO, times * ORDER)),
    false,
  ],
  ['a key that is no point', [[bytesOf(2n), honestSignature]], false],
  [
    'the wrong length',
    [
      [honestKey, honestSignature.slice(1)],
      [honestKey.slice(1), honestSignature],
    ],
    false,
  ],
];

test.each(ODD)('nodes with and without WebAssembly agree on %s', (_, cases, isValid) => {
  for (const ed25519 of [portableEd25519, fast])
    expect(cases.filter(([key, signature]) => isSignedWith(key, TEXT, signature, ed25519) !== isValid)).toEqual([]);
});

test('libsodium alone would refuse some of them', () => {
  for (const [, cases] of ODD.slice(0, 2))
    expect(cases.some(([key, signature]) => !sodium.crypto_sign_verify_detached(signature, MESSAGE, key))).toBe(true);
});

test('all ways of signing give the same bytes, and a usual signature is checked in WebAssembly alone', async () => {
  const verify = vi.fn(() => false);
  const checking = await withLibsodium({ ...portableEd25519, verify });
  for (let nth = 0; nth < 20; nth++) {
    const secretKey = sha512(Uint8Array.of(nth)).slice(0, 32);
    const message = sha512(secretKey).slice(nth);
    const expected = sign(message, secretKey);
    for (const ed25519 of [portableEd25519, fast, nativeEd25519])
      expect(bytesToHex(ed25519.sign(message, secretKey))).toBe(bytesToHex(expected));
    expect(checking.verify(expected, message, nativeEd25519.getPublicKey(secretKey))).toBe(true);
  }
  expect(verify).not.toHaveBeenCalled();
});

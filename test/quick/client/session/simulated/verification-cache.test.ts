import { expect, test, vi } from 'vitest';
import { MAX_CACHED_RESULTS, withVerificationCache } from '#client/session/simulated/verification-cache.ts';
import { portableEd25519 } from '#src/node/runtime/key-pair.ts';

const { getPublicKey, sign, verify } = portableEd25519;
const SECRET_KEY = new Uint8Array(32).fill(1);
const PUBLIC_KEY = getPublicKey(SECRET_KEY);
const MESSAGE = Uint8Array.of(1, 2, 3, 4, 5, 6);
const SIGNATURE = sign(MESSAGE, SECRET_KEY);

test('a signature is checked once, and a valid one lends its verdict to no forgery', () => {
  const check = vi.fn(verify);
  const shared = withVerificationCache(check);
  const otherSecret = new Uint8Array(32).fill(2);
  const verdicts = () => [
    shared(SIGNATURE.slice(), MESSAGE.slice(), PUBLIC_KEY.slice()),
    shared(sign(MESSAGE, otherSecret), MESSAGE, PUBLIC_KEY),
    shared(SIGNATURE, Uint8Array.of(...MESSAGE, 0), PUBLIC_KEY),
    shared(SIGNATURE, MESSAGE, getPublicKey(otherSecret)),
  ];
  expect([verdicts(), verdicts()]).toEqual(Array(2).fill([true, false, false, false]));
  expect(check).toHaveBeenCalledTimes(4);
});

test('the same bytes, divided differently, are another signature', () => {
  const shared = withVerificationCache((_signature, message) => message.length === 6);
  const [three, six] = [new Uint8Array(3), new Uint8Array(6)];
  expect([shared(three, six, three), shared(six, three, three)]).toEqual([true, false]);
});

test('only so many verdicts are kept, and the one that was unused for longest goes first', () => {
  const check = vi.fn(() => true);
  const shared = withVerificationCache(check);
  const isChecked = (nth: number) => {
    check.mockClear();
    shared(SIGNATURE, Uint8Array.of(nth >> 8, nth), PUBLIC_KEY);
    return check.mock.calls.length > 0;
  };
  for (let nth = 0; nth < MAX_CACHED_RESULTS; nth++) isChecked(nth);
  expect([0, MAX_CACHED_RESULTS, 0, 1].map(isChecked)).toEqual([false, true, false, true]);
});

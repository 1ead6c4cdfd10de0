import { encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeBody, encodeBody, encodedBytes, MAX_BODY_DEPTH } from '#src/node/wire/frame.ts';
import { copyJson, isJson, MAX_JSON_DEPTH } from '#src/node/wire/schema.ts';
import { tries } from '../../../../support/tries.ts';

/** Encodes and decodes a value. Also returns how many bytes it took. */
function throughBytes(value: unknown) {
  const bytes = encodeBody(value).slice();
  const decoded = decodeBody(bytes);
  return { value: decoded.ok ? decoded.value : 'refused', bytes: bytes.length };
}

const nested = (depth: number): unknown => (depth === 0 ? 1 : [nested(depth - 1)]);
const POISONED: unknown = JSON.parse('{"__proto__": 1}');

describe('through bytes', () => {
  test('any JSON comes back as it was, and byte strings', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 5 }), (value) => {
        fc.pre(isJson(value));
        // Like JSON, which has no minus zero.
        expect(throughBytes(value).value).toEqual(copyJson(value));
      }),
    );
    const bytes = { bytes: Uint8Array.of(1, 2, 3) };
    expect(throughBytes(bytes).value).toEqual(bytes);
  });

  test('WIRE-7 random bytes never throw, and what is taken can be written again', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 12 }), (bytes) => {
        const body = decodeBody(bytes);
        if (body.ok) expect(() => encode(body.value)).not.toThrow();
      }),
      { numRuns: tries(500, 20_000) },
    );
  });

  test('WIRE-7 a cut off body, or one with something after it, is refused', () => {
    const long = { list: [1, 'two', null, 3.5, { four: true }], text: 'x'.repeat(300) };
    const whole = encodeBody(long).slice();
    for (let length = 0; length < whole.length; length++)
      expect(decodeBody(whole.slice(0, length)).ok, `${length} bytes`).toBe(false);
    expect(decodeBody(Uint8Array.of(...whole, 0xc0)).ok).toBe(false);
  });

  test('WIRE-7 nested claims of huge arrays are refused before anything is made', () => {
    const claims = new Uint8Array(90_000);
    for (let at = 0; at < claims.length; at += 3) claims.set([0xdc, 0xff, 0xff], at);
    const before = process.memoryUsage().heapUsed;
    expect(decodeBody(claims).ok).toBe(false);
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(8 * 1024 * 1024);
  });

  test('WIRE-7 nesting has a limit, the same both ways; dates and a key that changes a prototype are refused', () => {
    const deepest = nested(MAX_BODY_DEPTH - 1);
    expect(throughBytes(deepest).value).toEqual(deepest);
    expect(() => encodeBody([deepest])).toThrow();
    for (const value of [[deepest], new Date(0), POISONED]) expect(decodeBody(encode(value)).ok).toBe(false);
  });
});

test('a value says how many bytes it takes', () => {
  const smile = { bytes: new Uint8Array(300), smile: '😀' };
  expect(encodedBytes(smile)).toBe(encodeBody(smile).length);
});

describe('plain JSON', () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);

  test.each([null, true, -1.5, '', [], { a: [{ b: null }] }, nested(MAX_JSON_DEPTH)])('%j is', (value) =>
    expect(isJson(value)).toBe(true),
  );

  test.each([
    ['undefined', undefined],
    ['infinity', [Infinity]],
    ['a function', () => 1],
    ['a map', new Map()],
    ['a property that is undefined', { a: undefined }],
    ['a hole', [1, , 3]],
    ['a cycle', cycle],
    ['too deep nesting', nested(MAX_JSON_DEPTH + 1)],
    ['the key __proto__', POISONED],
    ['the key constructor', { constructor: 1 }],
    ['the key prototype', { prototype: 1 }],
  ])('%s is not', (_what, value) => expect(isJson(value)).toBe(false));
});

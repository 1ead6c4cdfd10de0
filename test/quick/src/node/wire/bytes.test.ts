import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBase64, toBase64 } from '#src/node/wire/base64.ts';
import { crc32 } from '#src/node/wire/frame.ts';

const ascii = (text: string) => new TextEncoder().encode(text);

test('WIRE-4 the checksum is the one that the standard gives for its test text', () => {
  expect(crc32(ascii('123456789'))).toBe(0xcbf43926);
});

test('bytes become text as Node writes it, and bytes again; other text does not', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      const text = toBase64(bytes);
      expect(text).toBe(Buffer.from(bytes).toString('base64').replaceAll('=', ''));
      expect(fromBase64(text)).toEqual(bytes);
    }),
  );
  for (const text of ['A', 'AAAAA', 'AA==', 'A-_A', 'AA A']) expect(fromBase64(text)).toBeUndefined();
});

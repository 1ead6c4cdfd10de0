import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_VECTOR_ENTRIES, type VectorEntries } from '#src/node/clocks/event-clock.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { crc32, decodeFrame, encodeFrame, type FrameHeader } from '#src/node/wire/frame.ts';
import { MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';

const header: FrameHeader = {
  sender: testNodeId(1),
  incarnation: 3,
  protocol: 'flood',
  protocolVersion: 2,
  message: 17,
  lamport: 300,
};
const vector: VectorEntries = {
  ids: [testNodeId(1), testNodeId(2)],
  ticks: [2_000_000_017, 5],
};
const body = Uint8Array.of(0xa2, 0x68, 0x69);

interface Change extends Partial<FrameHeader> {
  readonly vector?: VectorEntries;
  readonly body?: Uint8Array;
}

function written({ vector: heard = vector, body: told = body, ...rest }: Change = {}) {
  return encodeFrame(TEST_ROOM, { ...header, ...rest }, heard, told);
}
const encoded = (change?: Change) => written(change)!;

/** Corrects the checksum, so that the later checks are reached. */
function sealed(bytes: Uint8Array): Uint8Array {
  new DataView(bytes.buffer, bytes.byteOffset).setUint32(1, crc32(bytes.subarray(5)));
  return bytes;
}

function reasonFor(bytes: Uint8Array): string {
  const decoded = decodeFrame(bytes, TEST_ROOM);
  return decoded.ok ? 'a frame' : decoded.reason;
}

/** Ticks around each change of their encoded length, and around the start of a second incarnation. */
const ticks = fc.oneof(fc.constantFrom(127, 128, 16_383, 16_384, 2_097_151, 2_097_152, 1_000_000_000), fc.maxSafeNat());
const entries = fc.dictionary(fc.nat(9).map(String), ticks).map((heard): VectorEntries => {
  const ids = Object.keys(heard).map((index) => testNodeId(Number(index)));
  return { ids, ticks: Object.values(heard) };
});

describe('a frame that is right', () => {
  test('comes back whole with any numbers and any entries', async () => {
    await fc.assert(
      fc.property(entries, fc.maxSafeNat(), fc.maxSafeNat(), (heard, before, lamport) => {
        const message = Math.max(1, before);
        const change = { message, lamport, vector: heard };
        const frame = { ...header, ...change, body };
        expect(decodeFrame(encoded(change), TEST_ROOM)).toEqual({ ok: true, frame });
      }),
    );
  });

  test('its bytes belong to the caller: encoding another changes nothing in them', () => {
    const first = encoded();
    const copy = first.slice();
    encoded({ message: 999, lamport: 1 });
    expect(first).toEqual(copy);
  });

  test('one of the largest size is encoded, and a larger one is not', () => {
    const long = new Uint8Array(MAX_FRAME_BYTES - 1_000);
    const largest = MAX_FRAME_BYTES - (encoded({ body: long }).length - long.length);
    expect(encoded({ body: new Uint8Array(largest) })).toHaveLength(MAX_FRAME_BYTES);
    expect(written({ body: new Uint8Array(largest + 1) })).toBeUndefined();
    expect(reasonFor(new Uint8Array(MAX_FRAME_BYTES + 1))).toBe('too-large');
  });
});

describe('bytes that are no frame', () => {
  test('WIRE-4 a frame that was cut off, or with one bit flipped, or with something after it', () => {
    const good = encoded();
    for (let at = 0; at < good.length; at++) {
      const flipped = good.slice();
      flipped[at]! ^= 1 << (at & 7);
      expect(decodeFrame(flipped, TEST_ROOM).ok, `byte ${at}`).toBe(false);
      expect(decodeFrame(good.slice(0, at), TEST_ROOM).ok, `${at} bytes`).toBe(false);
    }
    expect(reasonFor(Uint8Array.of(...good, 0))).toBe('checksum');
  });

  test('WIRE-4 nothing throws, not even damage that a forger gave a right checksum', async () => {
    const good = encoded();
    const place = fc.integer({ min: 5, max: good.length - 1 });
    await fc.assert(
      fc.property(fc.array(fc.tuple(place, fc.nat(255))), place, (changes, length) => {
        const bad = good.slice(0, length + 1);
        for (const [at, value] of changes) if (at < bad.length) bad[at] = value;
        expect(typeof decodeFrame(sealed(bad), TEST_ROOM).ok).toBe('boolean');
      }),
      { numRuns: tries(500, 20_000) },
    );
  });

  const crowd = (count: number) => {
    const ids = Array.from({ length: count }, (_, i) => testNodeId(i));
    return encoded({ vector: { ids, ticks: ids.map(() => 1) } });
  };
  test.each<[string, Uint8Array]>([
    ['malformed', new Uint8Array(0)],
    ['malformed', encoded({ sender: 'n0_invalid' as NodeId })],
    ['malformed', encoded({ incarnation: 0 })],
    ['malformed', encoded({ incarnation: 9_000_001 })],
    ['malformed', encoded({ vector: { ids: ['not a node' as NodeId], ticks: [1] } })],
    ['malformed', sealed(encoded().slice(0, 30))],
    ['malformed', crowd(MAX_VECTOR_ENTRIES + 1)],
    ['a frame', crowd(MAX_VECTOR_ENTRIES)],
  ])('the verdict on a header or a vector, number %#: %s', (reason, bytes) => {
    expect(reasonFor(bytes)).toBe(reason);
  });
});

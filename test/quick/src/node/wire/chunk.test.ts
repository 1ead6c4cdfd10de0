import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CHUNK_BYTES, splitIntoChunks, MAX_BYTES_BY_LANE, Reassembler } from '#src/node/wire/lane.ts';

const PIECE = CHUNK_BYTES - 1;

function frameOf(length: number): Uint8Array {
  return Uint8Array.from({ length }, (_, i) => (i * 7 + (i >> 8)) & 0xff);
}

/** The receiver's result for each chunk in turn: a frame's length, or why there's none. */
function accept(chunks: readonly Uint8Array[], reassembler = new Reassembler()) {
  return chunks.map((chunk) => {
    const frame = reassembler.accept(chunk);
    return typeof frame === 'string' ? frame : frame.length;
  });
}

test.each([1, PIECE, PIECE + 1, 3 * PIECE + 5, MAX_BYTES_BY_LANE.stream])(
  'a frame of %i bytes comes back whole, in chunks of the named size at most',
  (length) => {
    const reassembler = new Reassembler();
    const chunks = splitIntoChunks(frameOf(length));
    expect(Math.max(...chunks.map((chunk) => chunk.length))).toBeLessThanOrEqual(CHUNK_BYTES);
    const last = chunks.map((chunk) => reassembler.accept(chunk)).at(-1) as Uint8Array;
    // Compared as buffers, because a matcher takes seconds for a megabyte.
    expect(Buffer.compare(last, frameOf(length))).toBe(0);
  },
);

test('chunks share no memory with the frame', () => {
  const frame = frameOf(10);
  const [chunk] = splitIntoChunks(frame);
  frame.fill(0);
  expect(new Reassembler().accept(chunk!)).toEqual(frameOf(10));
});

test('a frame that never ends is garbage once it is too large, and the next one comes through', () => {
  const reassembler = new Reassembler();
  const [endless] = splitIntoChunks(frameOf(2 * PIECE)) as [Uint8Array];
  const most = Math.floor(MAX_BYTES_BY_LANE.stream / PIECE);
  const heard = accept(Array<Uint8Array>(most + 1).fill(endless), reassembler);
  expect(heard.indexOf('garbage')).toBe(most);
  expect(accept(splitIntoChunks(frameOf(7)), reassembler)).toEqual([7]);
});

test('random chunks never throw, and make no more than was received', async () => {
  const some = fc.tuple(fc.nat(2), fc.uint8Array({ maxLength: 9 }));
  await fc.assert(
    fc.property(fc.array(some), (chunks) => {
      const heard = accept(chunks.map(([first, rest]) => Uint8Array.of(first, ...rest)));
      const made = heard.reduce<number>((sum, one) => sum + (typeof one === 'number' ? one : 0), 0);
      expect(made).toBeLessThanOrEqual(chunks.reduce((sum, [, rest]) => sum + rest.length, 0));
    }),
  );
  expect(accept([new Uint8Array(0)])).toEqual(['garbage']);
});

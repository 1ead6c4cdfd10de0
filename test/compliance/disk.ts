import { expect, test } from 'vitest';
import type { shelf } from '../support/bare-pages/disk-shelf.ts';
import { testNodeId } from '../support/node-ids.ts';

type Shelf = typeof shelf;

/** Calls a function of the shelf, in its page. */
export type ShelfCall = <Name extends 'write' | 'writeLate' | 'record'>(
  name: Name,
  ...args: Parameters<Shelf[Name]>
) => Promise<Awaited<ReturnType<Shelf[Name]>>>;

/** What the product needs of IndexedDB. Chromium's has to pass it, and so does the virtual class's stand-in. */
export function diskCompliance(call: ShelfCall): void {
  test('batches are durable in their order, and keys come back as they were first put', async () => {
    const { order, found } = await call('write', testNodeId(900), [
      [
        ['z', 1],
        ['a', 2],
      ],
      [['m', 3]],
      [
        ['z', 4],
        ['a', null],
      ],
      [['a', 5]],
    ]);
    expect(order).toEqual([0, 1, 2, 3]);
    expect(found).toEqual([
      ['z', 4],
      ['m', 3],
      ['a', 5],
    ]);
  });

  test('DISK-3 a write of a tab whose disk was taken over is refused as a whole', async () => {
    expect(await call('writeLate', testNodeId(901))).toEqual({ fate: 'broken', found: [] });
  });

  test('a recording loses its evicted chunks, and deleting one leaves the others', async () => {
    expect(await call('record')).toEqual({ recordings: [['kept', 3, 'Otter']], texts: ['kept 2', 'kept 3'] });
  });
}

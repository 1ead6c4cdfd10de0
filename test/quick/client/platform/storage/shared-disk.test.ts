import 'fake-indexeddb/auto';
import { afterEach, expect, test, vi } from 'vitest';
import { type DiskPart, SharedDisk } from '#client/platform/storage/shared-disk.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** The disks of two nodes. Within a test, each call opens the same database, as a reloaded page does. */
async function open() {
  const shared = new SharedDisk(expect.getState().currentTestName!, new VirtualTime());
  const lost: string[] = [];
  const partOf = (index: number) => shared.openPart(testNodeId(index), () => lost.push(`node ${index}`));
  return { a: await partOf(0), b: await partOf(1), partOf, lost };
}

const write = (part: DiskPart, key: string, value: Json | undefined) =>
  new Promise<void>((resolve) => part.write([{ key, value }], resolve));

const entriesOf = (part: DiskPart) => [...part.load()].map(([key, value]) => `${key}=${JSON.stringify(value)}`);

test('after a reload each node finds its own entries, in the order of their first writes', async () => {
  const before = await open();
  await Promise.all([
    write(before.a, 'two words', 1),
    write(before.a, 'gone', 2),
    write(before.a, 'a', 3),
    write(before.b, 'a', 4),
  ]);
  await Promise.all([write(before.a, 'gone', undefined), write(before.a, 'two words', 5)]);
  const { a, b } = await open();
  expect([entriesOf(a), entriesOf(b)]).toEqual([['two words=5', 'a=3'], ['a=4']]);
});

test('amnesia empties one node’s disk for good, and no other', async () => {
  const { a, b } = await open();
  await Promise.all([write(a, 'key', 1), write(b, 'key', 2)]);
  await a.reset(false);
  const reloaded = await open();
  expect([a, b, reloaded.a, reloaded.b].map(entriesOf)).toEqual([[], ['key=2'], [], ['key=2']]);
});

test('the writes of many nodes share a transaction', async () => {
  const { partOf } = await open();
  const parts = await Promise.all(Array.from({ length: 20 }, (_, index) => partOf(2 + index)));
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
  await Promise.all(parts.map((part) => write(part, 'key', 1)));
  // The first write starts one at once, and all others wait for the next.
  expect(transactions).toHaveBeenCalledTimes(2);
});

test('SHARED-2 a crashed node isn’t told of its last write, and restarts with what is durable', async () => {
  const { a, b } = await open();
  const done = vi.fn();
  a.write([{ key: 'key', value: 1 }], done);
  await Promise.all([write(b, 'key', 2), a.reset(true)]);
  expect(done).not.toHaveBeenCalled();
  expect([entriesOf(a), entriesOf((await open()).a)]).toEqual([['key=1'], ['key=1']]);
});

test('SHARED-2 a node that has left can’t overwrite what its next incarnation has stored', async () => {
  const { a, b, partOf } = await open();
  a.close();
  await write(await partOf(0), 'key', 'new');
  void write(a, 'key', 'old');
  await write(b, 'key', 'later');
  expect(entriesOf((await open()).a)).toEqual(['key="new"']);
});

test('SHARED-2 one node’s error doesn’t keep the others waiting for their writes', async () => {
  const { a, b } = await open();
  const [reported, done] = [vi.fn(), vi.fn()];
  vi.stubGlobal('reportError', reported);
  const first = write(b, 'first', 1);
  a.write([], () => {
    throw new Error('a bug');
  });
  b.write([], done);
  await first;
  await write(b, 'last', 1);
  expect([done.mock.calls.length, reported.mock.calls]).toEqual([1, [[new Error('a bug')]]]);
});

test('if the database fails, every node that is still there is told, and none gets a disk again', async () => {
  const { a, b, partOf, lost } = await open();
  (await partOf(2)).close();
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
  await expect(a.reset(true)).rejects.toMatchObject({ problem: 'full' });
  expect(lost).toEqual(['node 0', 'node 1']);
  await expect(b.reset(true)).rejects.toMatchObject({ problem: 'full' });
  await expect(partOf(3)).rejects.toMatchObject({ problem: 'full' });
});

import 'fake-indexeddb/auto';
import { deleteDB, openDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import { TabDisk } from '#client/platform/storage/tab-disk.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { Json } from '#src/node/vocabulary.ts';

afterEach(() => vi.restoreAllMocks());

const nameOfDatabase = () => expect.getState().currentTestName!;

/** A disk with one entry. `closeBehindItsBack` does what Safari does to a tab in the background. */
async function openWithEntry() {
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const lost: string[] = [];
  const disk = await TabDisk.open(nameOfDatabase(), new VirtualTime(), (problem) => lost.push(problem));
  await write(disk, 'vote', 'Otter');
  const closeBehindItsBack = () => (transactions.mock.contexts.at(-1) as IDBDatabase).close();
  return { disk, lost, transactions, closeBehindItsBack };
}

const write = (disk: TabDisk, key: string, value: Json) =>
  new Promise<void>((resolve) => disk.write([{ key, value }], resolve));

test('a database that was closed is opened again, each time, and loses nothing', async () => {
  const { disk, lost, closeBehindItsBack } = await openWithEntry();
  closeBehindItsBack();
  await Promise.all([write(disk, 'term', 1), write(disk, 'term', 2)]);
  closeBehindItsBack();
  await disk.reset(true);
  expect([Object.fromEntries(disk.load()), lost]).toEqual([{ vote: 'Otter', term: 2 }, []]);
});

test.each([
  ['finds', true, { vote: 'Heron' }],
  ['with amnesia forgets', false, {}],
])('a restart %s a write that needed a second try', async (_what, keep, found) => {
  const { disk, transactions } = await openWithEntry();
  transactions.mockImplementationOnce(() => {
    throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
  });
  const written = write(disk, 'vote', 'Heron');
  await disk.reset(keep);
  expect(Object.fromEntries(disk.load())).toEqual(found);
  await written;
  await disk.reset(true);
  expect(Object.fromEntries(disk.load())).toEqual(found);
});

test('DISK-2 a database that was deleted isn’t replaced by an empty one', async () => {
  const { disk, lost, closeBehindItsBack } = await openWithEntry();
  closeBehindItsBack();
  await deleteDB(nameOfDatabase());
  const done = vi.fn();
  disk.write([{ key: 'term', value: 2 }], done);
  await expect.poll(() => lost).toEqual(['broken']);
  expect(done).not.toHaveBeenCalled();
});

test('DISK-2 there is only one second try', async () => {
  const { disk, lost, transactions } = await openWithEntry();
  transactions.mockClear().mockImplementation(() => {
    throw new DOMException('', 'UnknownError');
  });
  disk.write([{ key: 'term', value: 2 }], () => {});
  await expect.poll(() => lost).toEqual(['broken']);
  expect(transactions).toHaveBeenCalledTimes(2);
});

test('DISK-3 once a newer tab has taken over the disk, older ones can neither write nor empty it', async () => {
  const { disk: writer, lost } = await openWithEntry();
  const emptier = await TabDisk.open(nameOfDatabase(), new VirtualTime(), () => {});
  const newest = await TabDisk.open(nameOfDatabase(), new VirtualTime(), () => {}, true);
  await write(newest, 'term', 2);

  const done = vi.fn();
  writer.write([{ key: 'vote', value: 'Heron' }], done);
  await expect.poll(() => lost).toEqual(['broken']);
  await expect(emptier.reset(false)).rejects.toThrow('broken');

  await newest.reset(true);
  expect(Object.fromEntries(newest.load())).toEqual({ vote: 'Otter', term: 2 });
  expect(done).not.toHaveBeenCalled();
});

test('DISK-3 a duplicated tab that only opens the disk takes nothing from the original', async () => {
  const { disk, lost } = await openWithEntry();
  await TabDisk.open(nameOfDatabase(), new VirtualTime(), () => {});
  await disk.reset(false);
  expect(lost).toEqual([]);
});

test('a disk in another format is replaced by an empty one, which works', async () => {
  const entry = { order: 0, value: 'Otter' };
  const other = await openDB(nameOfDatabase(), 1, { upgrade: (created) => void created.createObjectStore('entries') });
  await other.put('entries', entry, 'vote');
  other.close();
  const open = () => TabDisk.open(nameOfDatabase(), new VirtualTime(), () => {}, true);
  const fresh = await open();
  expect([fresh.hadOtherFormat, [...fresh.load()]]).toEqual([true, []]);
  await new Promise<void>((resolve) => fresh.write([{ key: 'vote', value: 'Heron' }], resolve));
  fresh.close();
  const reopened = await open();
  expect([reopened.hadOtherFormat, [...reopened.load()]]).toEqual([false, [['vote', 'Heron']]]);
});

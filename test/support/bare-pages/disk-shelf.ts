import { diskName, type TabDisk, openNodeDisk, deleteOldDisks } from '#client/platform/storage/tab-disk.ts';
import { IdentityHolder } from '#client/platform/identity/identity.ts';
import { openRecordingStore, type RecordingInfo } from '#client/platform/storage/recording-store.ts';
import { TabTimers } from '#client/platform/time/timers.ts';
import type { Json, NodeId } from '#src/node/vocabulary.ts';
import { TEST_ROOM } from '../node-ids.ts';

/** The disks that a browser keeps, and their order, without any nodes. */

const timers = new TabTimers();
timers.start();

export const shelf = {
  /** Leaves a disk behind, like a tab that has closed. */
  async leave(id: NodeId): Promise<void> {
    (await open(id)).close();
  },

  /** Leaves a disk whose node's identity stays in use, like a living tab. */
  async hold(): Promise<NodeId> {
    const { id } = new IdentityHolder('node').identity;
    await shelf.leave(id);
    return id;
  },

  tidy: () => deleteOldDisks(timers),

  async kept(): Promise<(string | undefined)[]> {
    const names = (await indexedDB.databases()).map(({ name }) => name);
    return names.filter((name) => name !== 'netsplit.recordings').sort();
  },

  nameOf: (id: NodeId) => diskName(TEST_ROOM, id),

  /** Opens a disk twice, and writes through the older one. Returns what became of that, and what is found afterwards. */
  async writeLate(id: NodeId) {
    let resolve: (fate: string) => void = () => {};
    const fate = new Promise<string>((settle) => (resolve = settle));
    const older = await openNodeDisk(TEST_ROOM, id, timers, resolve);
    const newer = await openNodeDisk(TEST_ROOM, id, timers, () => {}, true);
    older.write([{ key: 'vote', value: 'stale' }], () => resolve('durable'));
    await fate;
    await newer.reset(true);
    newer.close();
    return { fate: await fate, found: [...newer.load()] };
  },

  /** Writes the batches. Returns the order in which they were durable, and what the next incarnation finds. */
  async write(id: NodeId, batches: readonly (readonly [string, Json | null])[][]) {
    const disk = await open(id);
    disk.load();
    const order: number[] = [];
    await Promise.all(
      batches.map(
        (batch, i) =>
          new Promise<void>((resolve) => {
            const writes = batch.map(([key, value]) => ({ key, value: value ?? undefined }));
            disk.write(writes, () => {
              order.push(i);
              resolve();
            });
          }),
      ),
    );
    disk.close();
    const again = await open(id);
    const found = [...again.load()];
    again.close();
    return { order, found };
  },

  /** Records three chunks twice, evicts each first one, and deletes the first recording. Returns what is left. */
  async record() {
    const store = await openRecordingStore();
    for (const id of ['deleted', 'kept'])
      for (const next of [1, 2, 3]) {
        const info = { id, nextChunk: next, names: new Map([['id', 'Otter']]) } as unknown as RecordingInfo;
        await store.append(
          info,
          { text: `${id} ${next}`, eventCount: 1, summaryCount: 0, hasBoardTexts: false },
          next === 3 ? [0] : [],
        );
      }
    await store.delete('deleted');
    const chunks = ['deleted', 'kept'].flatMap((id) => [0, 1, 2].map((number) => store.chunk(id, number)));
    const texts = (await Promise.all(chunks)).flatMap((chunk) => chunk?.text ?? []);
    const recordings = (await store.list()).map(({ id, nextChunk, names }) => [id, nextChunk, ...names.values()]);
    store.close();
    return { recordings, texts };
  },
};

function open(id: NodeId): Promise<TabDisk> {
  return openNodeDisk(TEST_ROOM, id, timers, (trouble) => {
    throw new Error(`the disk failed: ${trouble}`);
  });
}

declare global {
  interface Window {
    shelf?: typeof shelf;
  }
}

window.shelf = shelf;

import type { DiskWrite } from '#src/node/runtime/environment.ts';
import type { Json, NodeId } from '#src/node/vocabulary.ts';
import type { Timers } from '../time/timers.ts';
import { DiskFailure, type DiskProblem } from './disk-problem.ts';
import { TabDisk } from './tab-disk.ts';

/** One node's share of the database. To the node, it's a disk of its own. */
export type DiskPart = Pick<TabDisk, 'load' | 'write' | 'reset' | 'close'>;

/**
 * One database with a disk for each of a page's simulated students. Its keys are `<node id> <the node's key>`. The
 * nodes' writes share transactions, so a hundred nodes wait for the device's drive no more often than one.
 */
export class SharedDisk {
  readonly #openingDisk: Promise<TabDisk>;
  /** By node: its entries, as they will be once all writes are durable. */
  readonly #entries = new Map<NodeId, Map<string, Json>>();
  readonly #lossListeners = new Set<(problem: DiskProblem) => void>();
  #problem: DiskProblem | null = null;

  constructor(name: string, timers: Timers) {
    this.#openingDisk = TabDisk.open(name, timers, (problem) => {
      this.#problem = problem;
      for (const listener of [...this.#lossListeners]) listener(problem);
    }).then((disk) => {
      for (const [key, value] of disk.load()) {
        const spaceIndex = key.indexOf(' ');
        this.#entriesOf(key.slice(0, spaceIndex) as NodeId).set(key.slice(spaceIndex + 1), value);
      }
      return disk;
    });
    // This only prevents an unhandled rejection: `openPart` passes the failure on to each node.
    this.#openingDisk.catch(() => {});
  }

  /** Opens one node's disk. Rejects with a DiskFailure if there's no storage. `onLost` is called if it fails later. */
  async openPart(id: NodeId, onLost: (problem: DiskProblem) => void): Promise<DiskPart> {
    const disk = await this.#openingDisk;
    const entries = this.#entriesOf(id);
    /** Rises with each crash. Writes of an earlier incarnation may become durable, but nobody is told. */
    let incarnation = 0;
    let isClosed = false;

    const write = (batch: readonly DiskWrite[], done: () => void): void => {
      if (isClosed) return;
      for (const { key, value } of batch)
        if (value === undefined) entries.delete(key);
        else entries.set(key, value);
      const incarnationAtWrite = incarnation;
      disk.write(
        batch.map(({ key, value }) => ({ key: `${id} ${key}`, value })),
        () => {
          try {
            if (incarnationAtWrite === incarnation) done();
          } catch (error) {
            // Rethrowing would skip the callbacks of other nodes, which wait for the same transaction.
            reportError(error);
          }
        },
      );
    };

    // Prepares for a restart. A new incarnation begins with what is durable, so this waits for all earlier writes,
    // by queuing a write behind them. That write is empty, or deletes every key.
    const reset = (keepContents: boolean): Promise<void> =>
      new Promise((resolve, reject) => {
        incarnation += 1;
        const fail = (problem: DiskProblem) => reject(new DiskFailure(problem));
        if (this.#problem !== null) return fail(this.#problem);
        this.#lossListeners.add(fail);
        write(keepContents ? [] : [...entries.keys()].map((key) => ({ key, value: undefined })), () => {
          this.#lossListeners.delete(fail);
          resolve();
        });
      });

    await reset(/* keepContents */ true);
    this.#lossListeners.add(onLost);
    const close = (): void => {
      isClosed = true;
      incarnation += 1;
      this.#lossListeners.delete(onLost);
    };
    return { load: () => structuredClone([...entries]), write, reset, close };
  }

  #entriesOf(id: NodeId): Map<string, Json> {
    const entries = this.#entries.get(id) ?? new Map<string, Json>();
    this.#entries.set(id, entries);
    return entries;
  }
}

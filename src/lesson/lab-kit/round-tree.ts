import type { Milliseconds } from '../../node/vocabulary.ts';
import type { StoreClient } from '../../protocols/store/client.ts';

/** How long an ephemeral name outlives its silent node. */
const LEASE_MS: Milliseconds = 3_000;

interface CreateOptions {
  /** Adds a number to the name, higher than any before. */
  readonly numbered: boolean;
  /** The name isn't ephemeral: it stays until the round ends, even if the node that created it fails. */
  readonly lasting?: boolean | undefined;
}

/**
 * A list of names that a group shares, as in ZooKeeper: see `src/protocols/store/README.md`. A name is removed when the
 * node that created it restarts, or has been silent for 3 seconds. Calls wait while no majority of the group is there.
 */
export interface LabTree {
  /** Calls back with the name, or null if it's taken. */
  create(name: string, options: CreateOptions, onEnd: (name: string | null) => void): void;
  remove(name: string): void;
  /**
   * Calls back with all names, sorted, and the version of `name`, which is 0 if it doesn't exist. If `name` is empty,
   * you get the version of the whole list.
   */
  look(name: string, onEnd: (names: readonly string[], version: number) => void): void;
  /** Calls back once, as soon as the name's version differs from `version`. So you can't miss a change after `look`. */
  watch(name: string, version: number, onChange: () => void): void;
}

/** A player's view of its round's store. Each name is a child of the root. */
export class RoundTree implements LabTree {
  readonly #client: StoreClient;
  #isOver = false;

  constructor(client: StoreClient) {
    this.#client = client;
  }

  create(name: string, { numbered, lasting }: CreateOptions, onEnd: (name: string | null) => void): void {
    if (this.#isOver) return;
    this.#client.create(`/${name}`, { numbered, leaseMs: lasting ? null : LEASE_MS }, (outcome) => {
      if (!this.#isOver) onEnd('ok' in outcome && outcome.ok ? (outcome.value as string).slice(1) : null);
    });
  }

  remove(name: string): void {
    if (!this.#isOver) this.#client.remove(`/${name}`, () => {});
  }

  look(name: string, onEnd: (names: readonly string[], version: number) => void): void {
    this.#client.read('/', (root) => {
      if (this.#isOver) return;
      const names = root?.children ?? [];
      if (name === '') return onEnd(names, root?.version ?? 0);
      this.#client.read(`/${name}`, (entry) => {
        if (!this.#isOver) onEnd(names, entry?.version ?? 0);
      });
    });
  }

  watch(name: string, version: number, onChange: () => void): void {
    this.#client.watch(`/${name}`, version, () => {
      if (!this.#isOver) onChange();
    });
  }

  /** The player has ended, as by `host.crash`. Its node may go on as a member of Raft, so its names wouldn't expire. */
  end(): void {
    this.#isOver = true;
    this.#client.closeSession();
  }
}

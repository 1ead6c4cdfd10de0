import type { KvOutcome } from '../../protocols/store/commands.ts';
import type { TreeClient } from '../../protocols/store/client.ts';
import type { EntryView } from '../../protocols/store/tree.ts';

interface CreateOptions {
  /** Adds a number to the name, higher than any before. */
  readonly numbered: boolean;
  /** The name isn't ephemeral: it stays until the round ends, even if the node that created it fails. */
  readonly lasting?: boolean | undefined;
}

/**
 * A list of names that all nodes share, as in ZooKeeper: see `src/protocols/store/README.md`. A name is
 * removed when the node that created it restarts, or has been silent for 3 seconds.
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

/**
 * The branch of the class's shared tree that belongs to one round of a lab. Each name is a child of `root`, and has
 * null as its value. The branch is removed when the round ends.
 */
export class RoundTree implements LabTree {
  readonly #tree: TreeClient;
  readonly #root: string;
  #isOver = false;

  constructor(tree: TreeClient, root: string) {
    this.#tree = tree;
    this.#root = root;
  }

  create(name: string, options: CreateOptions, onEnd: (name: string | null) => void): void {
    this.#tree.create(
      `${this.#root}/${name}`,
      null,
      { numbered: options.numbered, ephemeral: !options.lasting },
      (outcome) => {
        if (this.#isOver) return;
        // `no-place` means that the parent doesn't exist yet.
        if (isRefused(outcome, 'no-place')) return this.#createRoot(() => this.create(name, options, onEnd));
        const path = 'ok' in outcome && outcome.ok ? (outcome.value as string) : null;
        onEnd(path?.slice(this.#root.length + 1) ?? null);
      },
    );
  }

  remove(name: string): void {
    this.#tree.remove(`${this.#root}/${name}`, /* deep */ false, () => {});
  }

  look(name: string, onEnd: (names: readonly string[], version: number) => void): void {
    this.#tree.look(this.#root, (outcome) => {
      if (this.#isOver) return;
      const rootEntry = entryOf(outcome);
      if (name === '') return onEnd(rootEntry?.children ?? [], rootEntry?.version ?? 0);
      this.#tree.look(`${this.#root}/${name}`, (entryOutcome) => {
        if (!this.#isOver) onEnd(rootEntry?.children ?? [], entryOf(entryOutcome)?.version ?? 0);
      });
    });
  }

  watch(name: string, version: number, onChange: () => void): void {
    this.#tree.watch(name === '' ? this.#root : `${this.#root}/${name}`, version, () => {
      if (!this.#isOver) onChange();
    });
  }

  end(): void {
    this.#isOver = true;
    this.#tree.remove(this.#root, /* deep */ true, () => {});
  }

  /** For all but the first node, this fails because the root already exists, and that's fine. */
  #createRoot(onCreated: () => void): void {
    this.#tree.create(this.#root, null, {}, () => {
      if (!this.#isOver) onCreated();
    });
  }
}

const isRefused = (outcome: KvOutcome, reason: string) => 'ok' in outcome && !outcome.ok && outcome.reason === reason;

const entryOf = (outcome: KvOutcome) => ('ok' in outcome && outcome.ok ? (outcome.value as EntryView | null) : null);

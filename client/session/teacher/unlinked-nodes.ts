import type { Milliseconds, NodeId } from '#src/vocabulary.ts';
import type { Timers } from '../../platform/timers.ts';

/** A node that joins a large class on a slow laptop needs up to half a minute for its first link. */
const UNLINKED_MS: Milliseconds = 60_000;

/** Nodes often come or go together. Then the server hears about all of them at once. */
const LOOK_EVERY_MS: Milliseconds = 5_000;

export interface UnlinkedNodesOptions {
  readonly timers: Timers;
  readonly look: () => readonly NodeId[];
  readonly changed: () => void;
}

/**
 * Finds nodes that have long had no link. Either they're no tabs at all, and only hold a seat, or the network keeps
 * them apart from everybody.
 */
export class UnlinkedNodes {
  /** The longest first. */
  ids: readonly NodeId[] = [];
  #since = new Map<NodeId, Milliseconds>();
  #options: UnlinkedNodesOptions;

  constructor(options: UnlinkedNodesOptions) {
    this.#options = options;
  }

  /** It ends with the timers. */
  start(): void {
    this.#look();
    this.#options.timers.after(LOOK_EVERY_MS, () => this.start());
  }

  #look(): void {
    const { timers, look, changed } = this.#options;
    const now = timers.now();
    const since = look().map((id) => [id, this.#since.get(id) ?? now] as const);
    this.#since = new Map(since.sort(([, a], [, b]) => a - b));
    const ids = [...this.#since.keys()].filter((id) => now - this.#since.get(id)! >= UNLINKED_MS);
    if (ids.join() === this.ids.join()) return;
    this.ids = ids;
    changed();
  }
}

import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Timers } from '../../platform/time/timers.ts';

/** In a large class, a slow laptop needs half a minute for its first link. */
const MIN_UNLINKED_MS: Milliseconds = 60_000;

/** Nodes often come or go together, so polling lets the server hear about all of them in one message. */
const POLL_EVERY_MS: Milliseconds = 5_000;

export interface UnlinkedNodesOptions {
  readonly timers: Timers;
  readonly unlinkedNow: () => readonly NodeId[];
  readonly onChange: () => void;
}

/**
 * Finds nodes that have had no link for a long time. Either they aren't real tabs and only fill up the room, or the
 * network keeps them apart from everybody.
 */
export class UnlinkedNodes {
  /** The node that has been unlinked the longest comes first. */
  ids: readonly NodeId[] = [];
  #unlinkedSince = new Map<NodeId, Milliseconds>();
  #options: UnlinkedNodesOptions;

  constructor(options: UnlinkedNodesOptions) {
    this.#options = options;
  }

  /** There is no `stop`: polling ends when the timers are stopped. */
  start(): void {
    this.#poll();
    this.#options.timers.after(POLL_EVERY_MS, () => this.start());
  }

  #poll(): void {
    const { timers, unlinkedNow, onChange } = this.#options;
    const now = timers.now();
    const entries = unlinkedNow().map((id) => [id, this.#unlinkedSince.get(id) ?? now] as const);
    this.#unlinkedSince = new Map(entries.sort(([, a], [, b]) => a - b));
    const ids = [...this.#unlinkedSince.keys()].filter((id) => now - this.#unlinkedSince.get(id)! >= MIN_UNLINKED_MS);
    if (ids.join() === this.ids.join()) return;
    this.ids = ids;
    onChange();
  }
}

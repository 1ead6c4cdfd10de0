import type { Milliseconds, NodeId } from '#src/vocabulary.ts';
import type { ObservedNode } from '../../observing/observed.ts';

/** A reloaded page is back within this time. A closed one isn't. */
export const GONE_AFTER_MS: Milliseconds = 10_000;

/** Distinguishes nodes that have left a round for good from those whose page is only reloading. */
export class Absences {
  #since = new Map<NodeId, Milliseconds>();

  /**
   * Which of `ids` have been disconnected for `GONE_AFTER_MS`. A tab that died without a goodbye stays in the roster
   * for minutes, so only its connection to the server or to this page counts.
   */
  gone(
    ids: readonly NodeId[],
    nodes: readonly Pick<ObservedNode, 'id' | 'present' | 'watched'>[],
    isServerConnected: boolean,
    now: Milliseconds,
  ): readonly NodeId[] {
    const connected = nodes
      .filter(({ present, watched }) => watched || (present && isServerConnected))
      .map(({ id }) => id);
    const missing = ids.filter((id) => !connected.includes(id));
    this.#since = new Map(missing.map((id) => [id, this.#since.get(id) ?? now]));
    return missing.filter((id) => now - this.#since.get(id)! >= GONE_AFTER_MS);
  }
}

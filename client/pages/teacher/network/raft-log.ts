import type { ElectionAnnotations } from '#src/node/trace/election-annotations.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** The newest entries of one node's Raft log, without their commands. */
export interface RaftLog {
  /** The index of the first entry in `terms`, counted from 1. */
  readonly firstIndex: number;
  readonly terms: readonly number[];
  readonly commitIndex: number;
}

/** Two lines of the side panel. */
export const MAX_SHOWN_ENTRIES = 20;

/** A node's log in the store's Raft, as it had reported it by then. Null if it has none. */
export function storeLogOf(elections: ElectionAnnotations, id: NodeId, at: Milliseconds): RaftLog | null {
  const log = elections.logAt(id, at);
  if (log === null) return null;
  const { ranges, baseIndex, configuration } = log;
  const lastIndex = ranges.at(-1)?.to ?? baseIndex;
  const firstIndex = Math.max(baseIndex, lastIndex - MAX_SHOWN_ENTRIES) + 1;
  const termAt = (index: number) => ranges.find(({ to }) => index <= to)!.term;
  // Each configuration counts its positions anew.
  const committed = elections.committed.at(id, at);
  const commitIndex = committed?.['configuration'] === configuration ? Number(committed['index']) : 0;
  const terms = Array.from({ length: Math.max(0, lastIndex - firstIndex + 1) }, (_, nth) => termAt(firstIndex + nth));
  return { firstIndex, terms, commitIndex };
}

import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';

/** A version vector: how often each node has written, as far as somebody knows. */
type Versions = { readonly [id: string]: number };

/** Text that somebody has written into a line of the notebook. It replaces what they saw there. */
export interface Write {
  readonly line: string;
  readonly text: string;
  readonly by: NodeId;
  /** The time of day, by the writer's clock. */
  readonly at: Milliseconds;
  /** Every write that the writer knew about, including this one. */
  readonly seen: Versions;
}

export interface Copy {
  readonly writes: readonly Write[];
  /** Counts writes that have been replaced, too. */
  readonly seen: Versions;
}

const knows = (seen: Versions, { by, seen: its }: Write) => (seen[by] ?? 0) >= its[by]!;

/** Whether the first of two writes replaces the second. Both are in the same line. */
type Rule = (one: Write, other: Write) => boolean;

/** The later timestamp wins. If they're equal, the higher id does. */
const lastWriteWins: Rule = (one, other) => one.at > other.at || (one.at === other.at && one.by > other.by);

/** Keeps both as siblings, unless one writer had seen the other's write. */
const keepBoth: Rule = (one, other) => one !== other && knows(one.seen, other);

/**
 * Each name on the list has its own line, and so has each payment, so writes rarely collide. The list
 * is an observed-remove set: if you cross out a name, that only removes the writes that you've seen,
 * and concurrent ones stay. The money is a counter: it adds up its lines. But there can only be one
 * captain, so there the last write wins.
 */
const crdt: Rule = (one, other) => (one.line === 'captain' ? lastWriteWins : keepBoth)(one, other);

export const RULES = {
  'the last write wins': lastWriteWins,
  'keep both': keepBoth,
  'a CRDT': crdt,
} as const;

/** You can merge copies in any order, and as often as you like: in the end, all are equal. */
export function merge(mine: Copy, theirs: Copy, replaces: Rule): Copy {
  const all = [...mine.writes, ...newTo(mine.seen, theirs)];
  const isReplaced = (write: Write) => all.some((other) => other.line === write.line && replaces(other, write));
  const seen = { ...theirs.seen };
  for (const [id, count] of Object.entries(mine.seen)) seen[id] = Math.max(seen[id] ?? 0, count);
  return { writes: all.filter((write) => !isReplaced(write)), seen };
}

export const hasMore = (seen: Versions, than: Versions): boolean =>
  Object.entries(seen).some(([id, count]) => count > (than[id] ?? 0));

/** The writes that somebody with this version vector doesn't have yet. */
export const newTo = (seen: Versions, { writes }: Copy): Write[] => writes.filter((write) => !knows(seen, write));

/** Whether a write is gone although nobody who had seen it has replaced it. */
export const isLost = (write: Write, { writes }: Copy): boolean =>
  !writes.some((other) => other.line === write.line && knows(other.seen, write));

/** The texts of all lines of this kind, such as 'paid'. */
export const textsOf = ({ writes }: Copy, kind: string): readonly string[] =>
  writes.filter(({ line }) => line.startsWith(kind)).map(({ text }) => text);

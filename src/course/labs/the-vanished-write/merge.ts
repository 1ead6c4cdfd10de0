import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';

/**
 * How two copies of a notebook merge. A notebook is a map from the name of a line to its text. Each copy has a version
 * vector, and a rule decides which of two writes to the same line survives.
 */

/** For each node's id: how often that node has written, as far as somebody knows. */
type VersionVector = { readonly [id: string]: number };

/** Text that somebody has written into a line of the notebook. It replaces what they saw there. */
export interface NotebookWrite {
  readonly line: string;
  readonly text: string;
  readonly author: NodeId;
  /** The time of day, by the writer's clock. */
  readonly timestamp: Milliseconds;
  /** The version vector of every write that the writer knew about, including this one. */
  readonly seen: VersionVector;
}

export interface NotebookCopy {
  readonly writes: readonly NotebookWrite[];
  /** The version vector of every write that this copy has ever had, even if it has been replaced since. */
  readonly seen: VersionVector;
}

/** Whether a version vector includes this write. */
const includesWrite = (seen: VersionVector, { author, seen: writeVector }: NotebookWrite) =>
  (seen[author] ?? 0) >= writeVector[author]!;

/** Whether the first of two writes replaces the second. Both are in the same line. */
type ReplaceRule = (write: NotebookWrite, other: NotebookWrite) => boolean;

/** The later timestamp wins. If they're equal, the higher id does. */
const lastWriteWins: ReplaceRule = (write, other) =>
  write.timestamp > other.timestamp || (write.timestamp === other.timestamp && write.author > other.author);

/** Keeps both as siblings, unless one writer had seen the other's write. */
const keepBoth: ReplaceRule = (write, other) => write !== other && includesWrite(write.seen, other);

/**
 * The notebook as CRDTs. Each node records its payment in lines of its own, so those writes never collide: the ‘paid’
 * lines are a set of names, and the ‘money’ lines a counter that adds them up. But there can only be one captain, so in
 * that line the last write wins.
 */
const crdt: ReplaceRule = (write, other) => (write.line === 'captain' ? lastWriteWins : keepBoth)(write, other);

export const REPLACE_RULES = {
  'the last write wins': lastWriteWins,
  'keep both': keepBoth,
  'a CRDT': crdt,
} as const;

/** You can merge copies in any order, and as often as you like: in the end, all are equal. */
export function merge(mine: NotebookCopy, theirs: NotebookCopy, replaces: ReplaceRule): NotebookCopy {
  const allWrites = [...mine.writes, ...missingWrites(mine.seen, theirs)];
  const isReplaced = (write: NotebookWrite) =>
    allWrites.some((other) => other.line === write.line && replaces(other, write));
  const seen = { ...theirs.seen };
  for (const [id, count] of Object.entries(mine.seen)) seen[id] = Math.max(seen[id] ?? 0, count);
  return { writes: allWrites.filter((write) => !isReplaced(write)), seen };
}

/** Whether the first version vector includes a write that the second doesn't. */
export const hasNewerWrites = (seen: VersionVector, otherSeen: VersionVector): boolean =>
  Object.entries(seen).some(([id, count]) => count > (otherSeen[id] ?? 0));

/** The writes that somebody with this version vector doesn't have yet. */
export const missingWrites = (seen: VersionVector, { writes }: NotebookCopy): NotebookWrite[] =>
  writes.filter((write) => !includesWrite(seen, write));

/** A write is lost if the copy has neither the write itself, nor one in its line by somebody who had seen it. */
export const isLost = (write: NotebookWrite, { writes }: NotebookCopy): boolean =>
  !writes.some((other) => other.line === write.line && includesWrite(other.seen, write));

/** The texts of all lines whose name begins with `kind`, such as 'paid'. */
export const textsOf = ({ writes }: NotebookCopy, kind: string): readonly string[] =>
  writes.filter(({ line }) => line.startsWith(kind)).map(({ text }) => text);

import * as v from 'valibot';
import { arrayUpTo, integerBetween } from '../../node/wire/bounds.ts';
import { MAX_EDITION } from '../../room/protocol-options.ts';
import { compareHybrid, type HybridTime, hybridTimeOf, MAX_LOGICAL, MAX_PHYSICAL } from '../../node/clocks/hybrid.ts';
import { MAX_BATCH_ITEMS, MAX_HOPS, MAX_NAMED_RECIPIENTS, MAX_SOURCES } from '../gossip/messages.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import { bytesUpTo, MAX_PROOF_BYTES } from '../../node/wire/schema.ts';
import { nameSchema } from '../../node/wire/signaling-messages.ts';
import { effectSchema } from '../merge/effect.ts';
import { BOARD_ENGINES, decoderOf } from '../merge/engine.ts';
import { escaped, mapStrings, unescaped } from '../merge/escaping.ts';
import { actionSchema } from '../merge/edit.ts';
import { MAX_EDITS, MAX_REPLICAS, replicaSchema, type Replica } from '../../node/replica.ts';

/**
 * The messages of the shared board, a document that all nodes edit, and the form in which an edit is sent and stored.
 * Edits travel in batches: consecutive edits of one author, with one signature. Plumtree pushes the batches, and
 * anti-entropy repairs what it misses.
 */

/** The most edits in one batch. Even the shortest edits fill a message before there are this many. */
export const MAX_BATCH_EDITS = 2_048;

/** A larger batch wouldn't fit into a node's storage. */
const MAX_EDIT_BATCH_BYTES = 640 * 1024;

/** A batch's SHA-256 hash is cut to this length, at which a collision is still too hard to find. */
export const HASH_BYTES = 16;

/** `node` and `incarnation`, which name an author. */
const authorEntries = replicaSchema.entries;

/** An entry of a version vector: how many of this author's edits a node has. */
const countSchema = v.object({ ...authorEntries, count: integerBetween(1, MAX_EDITS) });
export type EditCount = Replica & { readonly count: number };

export const editSchema = v.object({
  ...authorEntries,
  number: integerBetween(1, MAX_EDITS),
  /** The edits that it directly follows, besides its author's previous one (`EditLog.causesOfNext`). */
  causes: arrayUpTo(countSchema, MAX_REPLICAS),
  wallClockMs: v.pipe(
    v.number(),
    v.check((number: number) => Number.isFinite(number)),
  ),
  action: actionSchema,
  /**
   * What the edit did in each merge engine that its author runs, such as last write wins or a CRDT. `wasVisible` says
   * whether its author's board showed it, and `removedSpans` which letters or items it removed.
   */
  effects: arrayUpTo(effectSchema, BOARD_ENGINES.length),
  /** What its author is called. Only the author's first edit has it, and the first after a change of name. */
  name: v.exactOptional(nameSchema),
  /**
   * What its author's hybrid logical clock read, unless that's just the wall clock's time. It's needed to merge the
   * edits again later, by last write wins with hybrid clocks.
   */
  hybrid: v.exactOptional(
    v.object({ physical: integerBetween(0, MAX_PHYSICAL), logical: integerBetween(0, MAX_LOGICAL) }),
  ),
});
export type WireEdit = v.InferOutput<typeof editSchema>;

/**
 * An edit is encoded as lists, because the names of its fields would be half of its bytes. The action's strings are
 * escaped, because UTF-8 can't carry some of them, such as half an emoji.
 */
export function encodeEdit({
  node,
  incarnation,
  number,
  causes,
  wallClockMs,
  action,
  effects,
  ...optionalFields
}: WireEdit): Uint8Array {
  return encodeBody([
    node,
    incarnation,
    number,
    causes.map((seen) => [seen.node, seen.incarnation, seen.count]),
    wallClockMs,
    mapStrings(action, escaped),
    effects.map(({ engine, operation, wasVisible, removedSpans }) => [engine, operation, wasVisible, removedSpans]),
    optionalFields,
  ]);
}

const anything = v.unknown();
const rows = (limit: number) => arrayUpTo(v.array(anything), limit);

/** Turns the lists of `encodeEdit` back into an object, without checking the values. `editSchema` does that. */
const editFromListsSchema = v.pipe(
  v.tuple([
    anything,
    anything,
    anything,
    rows(MAX_REPLICAS),
    anything,
    v.looseObject({}),
    rows(BOARD_ENGINES.length),
    v.looseObject({}),
  ]),
  v.transform(([node, incarnation, number, causes, wallClockMs, action, effects, optionalFields]): unknown => ({
    ...optionalFields,
    node,
    incarnation,
    number,
    causes: causes.map(([node, incarnation, count]) => ({ node, incarnation, count })),
    wallClockMs,
    action: mapStrings(action, unescaped),
    effects: effects.map(([engine, operation, wasVisible, removedSpans]) => ({
      engine,
      operation,
      wasVisible,
      removedSpans,
    })),
  })),
);

export const decodeEdit = decoderOf(v.pipe(editFromListsSchema, editSchema));

const hashSchema = bytesUpTo(HASH_BYTES);

/**
 * A batch's head: its author, the numbers of its first and last edit, a hash of those edits and of the author's
 * previous batch, and the author's signature of all this (`proof`).
 */
export const headSchema = v.object({
  ...authorEntries,
  first: integerBetween(1, MAX_EDITS),
  last: integerBetween(1, MAX_EDITS),
  hash: hashSchema,
  proof: bytesUpTo(MAX_PROOF_BYTES),
});
export type BatchHead = v.InferOutput<typeof headSchema>;

const batchSchema = v.object({
  ...headSchema.entries,
  /** Each edit is kept as its author encoded it, so that every node hashes and reads the same bytes. */
  edits: v.pipe(
    arrayUpTo(bytesUpTo(MAX_EDIT_BATCH_BYTES), MAX_BATCH_EDITS),
    v.check((edits) => edits.reduce((sum, { length }) => sum + length, 0) <= MAX_EDIT_BATCH_BYTES, 'too many bytes'),
  ),
});
export type EditBatch = v.InferOutput<typeof batchSchema>;

const pushedBatchSchema = v.object({
  ...batchSchema.entries,
  /** How many links the batch had crossed before the current link. */
  hops: v.exactOptional(integerBetween(0, MAX_HOPS)),
  /** Set on an author's first batch after a pause. Receivers then build that author's spanning tree anew. */
  resetsTree: v.exactOptional(v.literal(true)),
  /** All nodes to which the sender pushes this author's batches. It's left out if they haven't changed. */
  sentTo: v.exactOptional(arrayUpTo(authorEntries.node, MAX_NAMED_RECIPIENTS)),
});
export type PushedBatch = v.InferOutput<typeof pushedBatchSchema>;

/** The authors whose spanning trees a prune or a graft is about. */
const originsSchema = arrayUpTo(authorEntries.node, MAX_SOURCES);

/** Like `countSchema`, but for a list, because names would be half of the bytes of an offer or a digest. */
const countItems = [authorEntries.node, authorEntries.incarnation, countSchema.entries.count] as const;

const offeredSchema = arrayUpTo(v.tuple(countItems), MAX_BATCH_ITEMS);

/** `MAX_BATCH_ITEMS` limits the signed items in one message, because each signature takes time to check. */
const batchesSchema = arrayUpTo(batchSchema, MAX_BATCH_ITEMS);

export const editionSchema = integerBetween(0, MAX_EDITION);

/** Which board a message is about. The number rises whenever the board is cleared. 0 is left out to save bytes. */
const optionalEditionSchema = v.exactOptional(editionSchema);

const digestEntries = {
  /** For each author: how many of its edits the sender has, and the hash of the last batch. */
  chains: arrayUpTo(v.tuple([...countItems, hashSchema]), MAX_REPLICAS),
  /** The authors whose edits the sender has dropped, because they signed contradicting batches (a fork). */
  forked: arrayUpTo(replicaSchema, MAX_REPLICAS),
};

const headsSchema = arrayUpTo(headSchema, MAX_BATCH_ITEMS);

export const boardSchema = v.variant('type', [
  /** Plumtree's GOSSIP: new batches, on their way along their authors' spanning trees. */
  v.object({
    type: v.literal('tell'),
    edition: optionalEditionSchema,
    batches: arrayUpTo(pushedBatchSchema, MAX_BATCH_ITEMS),
  }),
  /** Plumtree's PRUNE and GRAFT: they ask the receiver to stop pushing these authors' batches, or to begin. */
  v.object({ type: v.literal('prune'), edition: optionalEditionSchema, origins: originsSchema }),
  v.object({ type: v.literal('graft'), edition: optionalEditionSchema, origins: originsSchema }),
  /** Plumtree's IHAVE: the sender has these authors' edits up to these numbers, and pushes them on request. */
  v.object({ type: v.literal('offer'), edition: optionalEditionSchema, counts: offeredSchema }),
  /** Takes up an offer, and grafts the link into those authors' trees. */
  v.object({ type: v.literal('want'), edition: optionalEditionSchema, counts: offeredSchema }),
  /** Anti-entropy: stands for the sender's digest. A receiver whose own has another checksum sends that. */
  v.object({ type: v.literal('checksum'), edition: optionalEditionSchema, checksum: hashSchema }),
  /** Anti-entropy: what the sender has, so that it gets what it lacks. Unless `isReply`, a digest may come back. */
  v.object({
    type: v.literal('digest'),
    edition: optionalEditionSchema,
    ...digestEntries,
    isReply: v.boolean(),
  }),
  /** Anti-entropy: batches that the receiver's digest lacked, and whether there are more. */
  v.object({ type: v.literal('repair'), edition: optionalEditionSchema, batches: batchesSchema, hasMore: v.boolean() }),
  /** Evidence of a fork: two heads that contradict each other, or one that contradicts the receiver's digest. */
  v.object({ type: v.literal('evidence'), edition: optionalEditionSchema, heads: headsSchema }),
]);
export type BoardMessage = v.InferOutput<typeof boardSchema>;
export type BoardMessageOf<Type extends BoardMessage['type']> = Extract<BoardMessage, { type: Type }>;

/** A part of a board's log: evidence of forks, and batches in causal order. Recordings hold these. */
export const logPartSchema = v.object({ edition: editionSchema, heads: headsSchema, batches: batchesSchema });
export type LogPart = Omit<v.InferOutput<typeof logPartSchema>, 'edition'>;
export const decodeLogPart = decoderOf(logPartSchema);

/** Between the teacher's page and a node, each way: the sender's digest, with what the other lacks (`reader.ts`). */
export const observerSyncSchema = v.object({ ...logPartSchema.entries, ...digestEntries });
export type ObserverSync = v.InferOutput<typeof observerSyncSchema>;
export const decodeObserverSync = decoderOf(observerSyncSchema);

/** An edit's `hybrid` field for this reading of the hybrid clock. It's left out if the wall clock reads the same. */
export function hybridFieldOf(hybrid: HybridTime, wallClockMs: Milliseconds): Pick<WireEdit, 'hybrid'> {
  return compareHybrid(hybrid, hybridTimeOf(wallClockMs)) === 0 ? {} : { hybrid };
}

/** Null unless the batch has exactly the edits that its head names. */
export function decodeEditsOf({ node, incarnation, first, last, edits }: EditBatch): WireEdit[] | null {
  const decoded = edits.map(decodeEdit).filter((wireEdit) => wireEdit !== null);
  const matchesHead = decoded.every(
    (wireEdit, i) => wireEdit.node === node && wireEdit.incarnation === incarnation && wireEdit.number === first + i,
  );
  return matchesHead && decoded.length > 0 && decoded.length === edits.length && last === first + decoded.length - 1
    ? decoded
    : null;
}

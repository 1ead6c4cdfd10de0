import * as v from 'valibot';
import { MAX_EDITION } from '../../room/choices.ts';
import { compareHybrid, type HybridTime, hybridTimeOf, MAX_LOGICAL, MAX_PHYSICAL } from '../../node/clocks/hybrid.ts';
import { MAX_BATCH_ITEMS, MAX_HOPS, MAX_NAMED_RECIPIENTS, MAX_SOURCES } from '../gossip/messages.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import { bytesUpTo, MAX_PROOF_BYTES } from '../../node/wire/schema.ts';
import { nameSchema } from '../../node/wire/signaling-messages.ts';
import { atMost, effectSchema, type Effect } from '../merge/effect.ts';
import { ENGINES, readerOf } from '../merge/engine.ts';
import { escaped, mapStrings, unescaped } from '../merge/escaping.ts';
import {
  actionSchema,
  integer,
  keyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  replicaOf,
  replicaSchema,
  type Edit,
  type Replica,
  type Seen,
} from '../merge/edit.ts';

/** An edit as it's sent and stored, and the messages between neighbours. */

/** The most edits in one run. Even if they're as short as possible, this many fill a message of the usual size. */
export const MAX_RUN_EDITS = 2_048;

/** A larger run wouldn't fit into a node's storage. */
const MAX_RUN_BYTES = 640 * 1024;

/** Nobody can find two runs with the same hash of this length. */
export const HASH_BYTES = 16;

const replica = replicaSchema.entries;

const countSchema = v.object({ ...replica, count: integer(1, MAX_EDITS) });
export type EditCount = Replica & { readonly count: number };

export const editSchema = v.object({
  ...replica,
  number: integer(1, MAX_EDITS),
  /** The edits that its author had received from others since its previous edit. */
  news: atMost(countSchema, MAX_REPLICAS),
  wall: v.pipe(
    v.number(),
    v.check((number: number) => Number.isFinite(number)),
  ),
  action: actionSchema,
  effects: atMost(effectSchema, ENGINES.length),
  /** What its author is called. Only the author's first edit has it, and the first after a change of name. */
  name: v.exactOptional(nameSchema),
  /** What its author's hybrid clock read, unless that's just the wall clock's time. No replay could work it out. */
  hybrid: v.exactOptional(v.object({ physical: integer(0, MAX_PHYSICAL), logical: integer(0, MAX_LOGICAL) })),
});
export type WireEdit = v.InferOutput<typeof editSchema>;

/**
 * An edit is encoded as lists, because the names of its fields would be half of its bytes. The action's strings are
 * escaped, so that every node reads exactly what the author's own engines got.
 */
export function encodeEdit({ node, incarnation, number, news, wall, action, effects, ...rare }: WireEdit): Uint8Array {
  return encodeBody([
    node,
    incarnation,
    number,
    news.map((seen) => [seen.node, seen.incarnation, seen.count]),
    wall,
    mapStrings(action, escaped),
    effects.map(({ engine, bytes, shown, took }) => [engine, bytes, shown, took]),
    rare,
  ]);
}

const anything = v.unknown();
const rows = (limit: number) => atMost(v.array(anything), limit);

/** Only turns the lists back into fields. `editSchema` checks those. */
const listedEditSchema = v.pipe(
  v.tuple([
    anything,
    anything,
    anything,
    rows(MAX_REPLICAS),
    anything,
    v.looseObject({}),
    rows(ENGINES.length),
    v.looseObject({}),
  ]),
  v.transform(([node, incarnation, number, news, wall, action, effects, rare]): unknown => ({
    ...rare,
    node,
    incarnation,
    number,
    news: news.map(([node, incarnation, count]) => ({ node, incarnation, count })),
    wall,
    action: mapStrings(action, unescaped),
    effects: effects.map(([engine, bytes, shown, took]) => ({ engine, bytes, shown, took })),
  })),
);

export const readEdit = readerOf(v.pipe(listedEditSchema, editSchema));

const hash = bytesUpTo(HASH_BYTES);

/** Says which edits a run has, and is signed by their author. `runs.ts` explains it. */
export const headSchema = v.object({
  ...replica,
  first: integer(1, MAX_EDITS),
  last: integer(1, MAX_EDITS),
  hash,
  proof: bytesUpTo(MAX_PROOF_BYTES),
});
export type RunHead = v.InferOutput<typeof headSchema>;

const runSchema = v.object({
  ...headSchema.entries,
  /** Each as its author encoded it, so that every node hashes and reads the same bytes. */
  edits: v.pipe(
    atMost(bytesUpTo(MAX_RUN_BYTES), MAX_RUN_EDITS),
    v.check((edits) => edits.reduce((sum, { length }) => sum + length, 0) <= MAX_RUN_BYTES, 'too many bytes'),
  ),
});
export type SignedRun = v.InferOutput<typeof runSchema>;

const pushedRunSchema = v.object({
  ...runSchema.entries,
  /** How many links it had come over before this one. */
  hops: v.exactOptional(integer(0, MAX_HOPS)),
  /** Its author has been quiet, and its tree is found anew. */
  restarts: v.exactOptional(v.literal(true)),
  /** Who else the sender pushes this author's runs to. It's only said when that has changed. */
  told: v.exactOptional(atMost(replica.node, MAX_NAMED_RECIPIENTS)),
});
export type PushedRun = v.InferOutput<typeof pushedRunSchema>;

const origins = atMost(replica.node, MAX_SOURCES);

/** Each run has a signature to check, so a message has the same limit as a batch of gossip. */
const runs = atMost(runSchema, MAX_BATCH_ITEMS);

export const editionSchema = integer(0, MAX_EDITION);

/** Which board a message is about. It's left out for a room's first, which saves bytes. */
const edition = v.exactOptional(editionSchema);

export const boardSchema = v.variant('type', [
  /** New runs, on their way along their authors' trees. */
  v.object({ type: v.literal('tell'), edition, runs: atMost(pushedRunSchema, MAX_BATCH_ITEMS) }),
  /** Asks the receiver to stop pushing these authors' runs, or to begin. */
  v.object({ type: v.literal('prune'), edition, origins }),
  v.object({ type: v.literal('graft'), edition, origins }),
  /** What the sender has, to get what it lacks. `answer` means that it replies to a digest. */
  v.object({
    type: v.literal('digest'),
    edition,
    log: atMost(v.object({ ...countSchema.entries, hash }), MAX_REPLICAS),
    /** The authors whose edits it has dropped. */
    forked: atMost(replicaSchema, MAX_REPLICAS),
    answer: v.boolean(),
  }),
  /** Runs that the digest lacked, and whether there are more. */
  v.object({ type: v.literal('repair'), edition, runs, more: v.boolean() }),
  /** Evidence of a fork: two heads that contradict each other, or one that contradicts the receiver's digest. */
  v.object({ type: v.literal('evidence'), edition, heads: atMost(headSchema, MAX_BATCH_ITEMS) }),
]);
export type BoardMessage = v.InferOutput<typeof boardSchema>;
export type Kind<Type extends BoardMessage['type']> = Extract<BoardMessage, { type: Type }>;

/**
 * The wire form only lists what the author has seen since its previous edit. Every receiver has that one, and so knows
 * the rest.
 */
export function toWireEdit({ author, number, seen, wall, action }: Edit, before: Seen, effects: Effect[]): WireEdit {
  const self = keyOf(author);
  const news = [...seen]
    .filter(([key, count]) => key !== self && count > (before.get(key) ?? 0))
    .map(([key, count]) => ({ ...replicaOf(key), count }));
  return { ...author, number, news, wall, action, effects };
}

/** @param before what the author had seen at its previous edit */
export function fromWireEdit({ node, incarnation, number, news, wall, action }: WireEdit, before: Seen): Edit {
  const author = { node, incarnation };
  const seen = new Map([...before, ...news.map((other) => [keyOf(other), other.count] as const)]);
  return { author, number, seen: seen.set(keyOf(author), number), wall, action };
}

/** The field for this reading of a hybrid clock. There's none while all clocks are right. */
export function hybridFieldOf(hybrid: HybridTime, wall: Milliseconds): Pick<WireEdit, 'hybrid'> {
  return compareHybrid(hybrid, hybridTimeOf(wall)) === 0 ? {} : { hybrid };
}

/** Null unless the run has exactly the edits that its head names. */
export function editsOf({ node, incarnation, first, last, edits }: SignedRun): WireEdit[] | null {
  const read = edits.map(readEdit).filter((wireEdit) => wireEdit !== null);
  const isNamed = read.every(
    (wireEdit, i) => wireEdit.node === node && wireEdit.incarnation === incarnation && wireEdit.number === first + i,
  );
  return isNamed && read.length > 0 && read.length === edits.length && last === first + read.length - 1 ? read : null;
}

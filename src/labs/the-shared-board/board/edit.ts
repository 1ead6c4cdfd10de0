import * as v from 'valibot';
import { MAX_TOGETHER } from '../../../services/gossip/messages.ts';
import { bytesUpTo, checkOf, MAX_PROOF_BYTES, REFUSED } from '../../../wire/schema.ts';
import { ENGINES, readerOf, type Atom } from './engine.ts';
import {
  actionSchema,
  integer,
  intentIdSchema,
  keyOf,
  MAX_INTENTS,
  MAX_REPLICAS,
  MAX_TAKEN,
  replicaOf,
  replicaSchema,
  type Intent,
  type IntentId,
  type Replica,
  type Seen,
} from './intent.ts';

/** An edit as it's sent and stored, and the messages between neighbours. */

/** All engines' operations together fit into a frame. */
export const MAX_OPERATION_BYTES = 64 * 1024;

/** When siblings are united, more can disappear than was erased. */
const MAX_ATOMS = 2 * MAX_TAKEN;

/** This many of the shortest edits make a message of the usual size. */
export const MAX_RUN_EDITS = 2_048;

/** A larger run wouldn't fit into a node's storage. */
const MAX_RUN_BYTES = 640 * 1024;

/** Nobody can find two runs with the same hash of this length. */
export const HASH_BYTES = 16;

const atMost = <Item>(item: v.GenericSchema<unknown, Item>, limit: number) => v.pipe(v.array(item), v.maxLength(limit));

const replica = replicaSchema.entries;

const countSchema = v.object({ ...replica, count: integer(1, MAX_INTENTS) });
export type Count = Replica & { readonly count: number };

/** Atoms of one edit with consecutive numbers: its id, the first and the last number. */
const RUN = /^(\S+) \d{1,3} \d{1,3}$/;
const checkId = checkOf(intentIdSchema);
const isRun = (run: unknown) => typeof run === 'string' && checkId(RUN.exec(run)?.[1]) !== REFUSED;

export function packed(atoms: readonly Atom[]): string[] {
  const runs: [intent: IntentId, first: number, last: number][] = [];
  for (const { intent, index } of atoms) {
    const run = runs.at(-1);
    if (run?.[0] === intent && run[2] === index - 1) run[2] = index;
    else runs.push([intent, index, index]);
  }
  return runs.map((run) => run.join(' '));
}

export function unpacked(runs: readonly string[]): Atom[] {
  return runs.flatMap((run) => {
    const [intent, first] = run.split(' ') as [IntentId, string];
    return Array.from({ length: atomsIn(run) }, (_, nth) => ({ intent, index: Number(first) + nth }));
  });
}

function atomsIn(run: string): number {
  const [, first, last] = run.split(' ');
  return Math.max(0, Number(last) - Number(first) + 1);
}

const effect = v.object({
  engine: v.picklist(ENGINES),
  /** The engine's operation. Null if there was nothing to do. */
  bytes: v.custom<Uint8Array | null>(
    (value) => value === null || (value instanceof Uint8Array && value.length <= MAX_OPERATION_BYTES),
    'not an operation',
  ),
  /**
   * Whether its author's board showed everything that it made. With a slow clock, a write can be
   * hidden immediately.
   */
  shown: v.boolean(),
  /** What it removed from its author's board. */
  took: v.pipe(
    atMost(v.custom<string>(isRun, 'not a run of atoms'), MAX_ATOMS),
    v.check((runs) => runs.reduce((sum, run) => sum + atomsIn(run), 0) <= MAX_ATOMS, 'too many atoms'),
  ),
});
/** What an edit did in one of its author's engines. */
export type Effect = v.InferOutput<typeof effect>;

export const editSchema = v.object({
  ...replica,
  number: integer(1, MAX_INTENTS),
  /** The edits that its author had received from others since its previous edit. */
  news: atMost(countSchema, MAX_REPLICAS),
  wall: v.pipe(
    v.number(),
    v.check((number: number) => Number.isFinite(number)),
  ),
  deed: actionSchema,
  effects: atMost(effect, ENGINES.length),
});
export type Edit = v.InferOutput<typeof editSchema>;

export const readEdit = readerOf(editSchema);

const hash = bytesUpTo(HASH_BYTES);

/** Says which edits a run has, and is signed by their author. `runs.ts` explains it. */
export const headSchema = v.object({
  ...replica,
  first: integer(1, MAX_INTENTS),
  last: integer(1, MAX_INTENTS),
  hash,
  proof: bytesUpTo(MAX_PROOF_BYTES),
});
export type Head = v.InferOutput<typeof headSchema>;

const runSchema = v.object({
  ...headSchema.entries,
  /** Each as its author encoded it, so that every node hashes and reads the same bytes. */
  edits: v.pipe(
    atMost(bytesUpTo(MAX_RUN_BYTES), MAX_RUN_EDITS),
    v.check((edits) => edits.reduce((sum, { length }) => sum + length, 0) <= MAX_RUN_BYTES, 'too many bytes'),
  ),
});
export type Run = v.InferOutput<typeof runSchema>;

/** As many signatures in one message as gossip has. */
const runs = atMost(runSchema, MAX_TOGETHER);

export const boardSchema = v.variant('type', [
  /** New runs, in causal order. Passed on by every node that hadn't heard of them. */
  v.object({ type: v.literal('tell'), runs }),
  /** What the sender has, to get what it lacks. `answer` means that it replies to a digest. */
  v.object({
    type: v.literal('digest'),
    log: atMost(v.object({ ...countSchema.entries, hash }), MAX_REPLICAS),
    /** The authors whose edits it has dropped. */
    forked: atMost(replicaSchema, MAX_REPLICAS),
    answer: v.boolean(),
  }),
  /** Runs that the digest lacked, and whether there are more. */
  v.object({ type: v.literal('repair'), runs, more: v.boolean() }),
  /** Heads that contradict each other, or one that the digest named. */
  v.object({ type: v.literal('evidence'), heads: atMost(headSchema, MAX_TOGETHER) }),
]);
export type BoardMessage = v.InferOutput<typeof boardSchema>;
export type Kind<Type extends BoardMessage['type']> = Extract<BoardMessage, { type: Type }>;

/**
 * Only includes what its author has seen since its previous edit. Every receiver has that one, and
 * so knows the rest.
 */
export function toEdit({ author, number, seen, wall, deed }: Intent, before: Seen, effects: Effect[]): Edit {
  const self = keyOf(author);
  const news = [...seen]
    .filter(([key, count]) => key !== self && count > (before.get(key) ?? 0))
    .map(([key, count]) => ({ ...replicaOf(key), count }));
  return { ...author, number, news, wall, deed, effects };
}

/** @param before what the author had seen at its previous edit */
export function intentOf({ node, life, number, news, wall, deed }: Edit, before: Seen): Intent {
  const author = { node, life };
  const seen = new Map([...before, ...news.map((other) => [keyOf(other), other.count] as const)]);
  return { author, number, seen: seen.set(keyOf(author), number), wall, deed };
}

/** Null unless the run has exactly the edits that its head names. */
export function editsOf({ node, life, first, last, edits }: Run): Edit[] | null {
  const read = edits.map(readEdit).filter((edit) => edit !== null);
  const isNamed = read.every((edit, i) => edit.node === node && edit.life === life && edit.number === first + i);
  return isNamed && read.length > 0 && read.length === edits.length && last === first + read.length - 1 ? read : null;
}

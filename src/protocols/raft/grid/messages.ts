import * as v from 'valibot';
import type { NodeId } from '../../../node/vocabulary.ts';
import { arrayUpTo, integerBetween } from '../../../node/wire/bounds.ts';
import { bytesUpTo, MAX_PROOF_BYTES } from '../../../node/wire/schema.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import { MAX_VOTERS } from '../../../room/live/live-class.ts';
import { MAX_LOG_LENGTH } from './standing.ts';

/** The messages of Raft in the live class. `grid-raft.ts` says how they travel. */

/** A count from outside can be this high, and one more is still exact. The teacher can start afresh from 0. */
const count = integerBetween(0, 2 ** 40);

const logIndex = integerBetween(0, MAX_LOG_LENGTH);

const text = (maxLength: number) => v.pipe(v.string(), v.maxLength(maxLength));

/** Who votes. Each but the first is a stop sign that the one before has committed. */
export const configurationSchema = v.object({
  /** It changes when the teacher starts afresh. Nodes of different lineages ignore each other. */
  lineage: integerBetween(0, Number.MAX_SAFE_INTEGER),
  /** Counts the configurations of a lineage, from 0. */
  epoch: count,
  voters: arrayUpTo(nodeIdSchema, MAX_VOTERS),
  /** The leader that has proposed it, and its signature. Null in the first. */
  proposer: v.nullable(v.object({ id: nodeIdSchema, proof: text(2 * MAX_PROOF_BYTES) })),
});
export type Configuration = v.InferOutput<typeof configurationSchema>;

/** Enough for a configuration as JSON. */
const MAX_COMMAND_LENGTH = 1_000;

const entrySchema = v.object({
  /** Raft takes 0 for the term of an entry that isn't there. */
  term: v.pipe(count, v.minValue(1)),
  command: v.object({
    client: nodeIdSchema,
    number: count,
    does: v.literal('put'),
    key: v.literal('configuration'),
    value: text(MAX_COMMAND_LENGTH),
  }),
});

/** The RPCs of `../contract.ts`, and the probe by which a leader learns whether it can reach a node. */
const questionSchema = v.variant('type', [
  v.object({ type: v.literal('vote'), body: v.object({ term: count, lastIndex: logIndex, lastTerm: count }) }),
  v.object({
    type: v.literal('append'),
    body: v.object({
      term: count,
      prevIndex: logIndex,
      prevTerm: count,
      entries: arrayUpTo(entrySchema, MAX_LOG_LENGTH),
      commit: logIndex,
    }),
  }),
  v.object({ type: v.literal('probe') }),
]);
export type Question = v.InferOutput<typeof questionSchema>;

/** Equal questions travel as one. A voter is named by its index in the configuration, and another node by its id. */
const requestSchema = v.object({
  question: questionSchema,
  to: arrayUpTo(v.union([integerBetween(0, MAX_VOTERS - 1), nodeIdSchema]), 2 * MAX_VOTERS),
});

/** A leader's followers differ in a few ways at most: by how much of its log they have. */
export const MAX_REQUESTS_PER_FLOOD = 8;

/** Names one flood. */
const floodEntries = { origin: nodeIdSchema, incarnation: count, number: count };

export const floodSchema = v.object({
  ...floodEntries,
  lineage: configurationSchema.entries.lineage,
  epoch: count,
  requests: arrayUpTo(requestSchema, MAX_REQUESTS_PER_FLOOD),
});
export type Flood = v.InferOutput<typeof floodSchema>;

/** Most of the grid's messages are replies, so they travel without the names of their fields. */
export const replySchema = v.tuple([
  floodEntries.origin,
  floodEntries.incarnation,
  floodEntries.number,
  integerBetween(0, MAX_REQUESTS_PER_FLOOD - 1),
  nodeIdSchema,
  count,
  v.boolean(),
]);
export type Reply = [
  origin: NodeId,
  incarnation: number,
  number: number,
  requestIndex: number,
  voter: NodeId,
  term: number,
  yes: boolean,
];

const proof = bytesUpTo(MAX_PROOF_BYTES);

export const gridRaftSchema = v.variant('type', [
  /** `proof` is the origin's signature. */
  v.object({ type: v.literal('flood'), flood: floodSchema, proof }),
  /** `proof` is the voter's MAC for the origin. */
  v.object({ type: v.literal('reply'), reply: replySchema, proof }),
  v.object({ type: v.literal('configuration'), configuration: configurationSchema }),
]);
export type GridRaftMessage = v.InferOutput<typeof gridRaftSchema>;
export type GridRaftMessageOf<Type extends GridRaftMessage['type']> = Extract<GridRaftMessage, { type: Type }>;

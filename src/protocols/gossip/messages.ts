import * as v from 'valibot';
import { MAX_INCARNATION, TICKS_PER_INCARNATION } from '../../node/clocks/vector-clock.ts';
import { bytesUpTo, MAX_PROOF_BYTES, payloadSchema } from '../../node/wire/schema.ts';
import { MAX_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/** Enough for a long text or a small drawing. Every node forwards a payload, so a class of 12 carries it 11 times. */
export const MAX_PAYLOAD_BYTES = 64 * 1024;

/** Enough for a vector clock with an entry for each node of a lecture. */
export const MAX_STAMP_BYTES = 4 * 1024;

/** How many sources (incarnations of nodes) a node remembers: enough for 60 nodes that have each started four times. */
export const MAX_SOURCES = 256;

/** The size of a batch, so that no message blocks a link for long. */
export const MAX_BATCH_BYTES = 64 * 1024;

/**
 * Each broadcast's signature takes a millisecond to check, and five on an old phone. A larger batch would block the
 * page.
 */
export const MAX_BATCH_ITEMS = 32;

/** Cuts a list into parts that fit into a message each. */
export function inParts<Item>(
  items: readonly Item[],
  bytesOf: (item: Item) => number,
  maxItems = MAX_BATCH_ITEMS,
): Item[][] {
  const parts: Item[][] = [];
  let freeBytes = 0;
  for (const item of items) {
    const bytes = bytesOf(item);
    if (bytes > freeBytes || parts.at(-1)!.length === maxItems) {
      parts.push([]);
      freeBytes = MAX_BATCH_BYTES;
    }
    parts.at(-1)!.push(item);
    freeBytes -= bytes;
  }
  return parts;
}

/** The most runs in one message. A healed room has fewer gaps than this, and further runs go into the next message. */
export const MAX_RUNS = 256;

/** The most runs of each source in a digest. Later runs are listed once the gaps before them are closed. */
export const MAX_DIGEST_RUNS = 8;

/** How many of its other recipients a push can name. */
export const MAX_NAMED_RECIPIENTS = MAX_CAPACITY;

/** Beyond this, hops are no longer counted. */
export const MAX_HOPS = 65_535;

const incarnation = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_INCARNATION));
/** An incarnation has no more broadcasts than events. */
const sequence = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(TICKS_PER_INCARNATION));
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** One incarnation of one node. Its broadcasts are counted from 1. */
const source = { origin: nodeIdSchema, incarnation };

function atMost<Item>(item: v.GenericSchema<unknown, Item>, limit: number) {
  return v.pipe(v.array(item), v.maxLength(limit));
}

const run = v.object({ first: sequence, last: sequence });
const sourceRun = v.object({ ...source, first: sequence, last: sequence });
const runs = atMost(sourceRun, MAX_RUNS);
const past = v.object({ ...source, upTo: sequence });
const pasts = atMost(past, MAX_SOURCES);
/** The sequence numbers that a node has of one source: all up to `upTo`, and the runs `beyond` a gap. */
const heard = v.object({ ...source, upTo: count, beyond: atMost(run, MAX_DIGEST_RUNS) });
const origins = atMost(nodeIdSchema, MAX_SOURCES);

const broadcastSchema = v.object({
  ...source,
  sequence,
  payload: payloadSchema(MAX_PAYLOAD_BYTES),
  /** What a service on top adds to the payload, such as clocks. It's signed, too. */
  stamp: v.optional(payloadSchema(MAX_STAMP_BYTES)),
  /** The broadcasts that its origin had delivered before; empty while causal delivery is off. */
  after: pasts,
  proof: bytesUpTo(MAX_PROOF_BYTES),
  /** How many links the sender's copy came over. */
  hops: v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(MAX_HOPS)),
  /**
   * The sender's recipients of this broadcast, so that they don't send it to each other. Empty if the list hasn't
   * changed.
   */
  told: atMost(nodeIdSchema, MAX_NAMED_RECIPIENTS),
});
const broadcasts = atMost(broadcastSchema, MAX_BATCH_ITEMS);

export const gossipSchema = v.variant('type', [
  v.object({ type: v.literal('tell'), how: v.picklist(['eager', 'graft']), broadcasts }),
  /** Tree: I have these, and I didn't send them to you (IHAVE). */
  v.object({ type: v.literal('have'), runs }),
  /** Tree: send me these, and from now on every broadcast of these origins. */
  v.object({ type: v.literal('graft'), origins, runs }),
  /** Tree: somebody else sends me the broadcasts of these origins. */
  v.object({ type: v.literal('prune'), origins }),
  /** Anti-entropy: a hash of what I have. */
  v.object({ type: v.literal('summary'), hash: count, count }),
  /** Anti-entropy: what I have, as an `answer` to a digest or to get one. */
  v.object({ type: v.literal('digest'), heard: atMost(heard, MAX_SOURCES), answer: v.boolean() }),
  /** Anti-entropy: send me these. */
  v.object({ type: v.literal('want'), runs }),
  /** Anti-entropy: some of the wanted broadcasts, whether there are more, and which are no longer kept. */
  v.object({ type: v.literal('repair'), broadcasts, more: v.boolean(), lost: pasts }),
]);
export type GossipMessage = v.InferOutput<typeof gossipSchema>;
export type Kind<Type extends GossipMessage['type']> = Extract<GossipMessage, { type: Type }>;

export type SentBroadcast = v.InferOutput<typeof broadcastSchema>;
export type SourceDigest = v.InferOutput<typeof heard>;
/** Consecutive sequence numbers, both ends included. */
export type SequenceRun = Readonly<v.InferOutput<typeof run>>;
export type SourceRun = Readonly<v.InferOutput<typeof sourceRun>>;
/** All of one source's broadcasts up to a number. */
export type Past = Readonly<v.InferOutput<typeof past>>;
export type Source = Pick<SourceRun, 'origin' | 'incarnation'>;
export type BroadcastRef = Pick<SentBroadcast, 'origin' | 'incarnation' | 'sequence'>;

import * as v from 'valibot';
import { TICKS_PER_INCARNATION } from '../../node/clocks/event-clock.ts';
import { arrayUpTo } from '../../node/wire/bounds.ts';
import { bytesUpTo, MAX_PROOF_BYTES, payloadSchema } from '../../node/wire/schema.ts';
import { MAX_ROOM_CAPACITY, MAX_KNOWN_NODES } from '../../node/room-size.ts';
import { incarnationSchema, nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/**
 * The messages of reliable broadcast: those of Plumtree, which pushes broadcasts along a spanning tree, and those of
 * anti-entropy, which repairs what the tree has missed. A source is one incarnation of one node, and numbers its
 * broadcasts from 1.
 */

/** Enough for a long text or a small drawing. Every node forwards a payload, so a class of 12 carries it 11 times. */
export const MAX_PAYLOAD_BYTES = 64 * 1024;

/** Enough for a broadcast's `stamp` to hold a vector clock with an entry for each node of the largest class. */
export const MAX_STAMP_BYTES = 4 * 1024;

/** How many sources (incarnations of nodes) a node remembers. */
export const MAX_SOURCES = MAX_KNOWN_NODES;

/** The most bytes of broadcasts in one message, so that no message blocks a link for long. */
export const MAX_BATCH_BYTES = 64 * 1024;

/**
 * The most broadcasts in one message. Each signature takes a millisecond to check, and five on an old phone, so more
 * would block the page.
 */
export const MAX_BATCH_ITEMS = 32;

/** Cuts a list into parts that fit into a message each. */
export function splitIntoMessages<Item>(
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

/**
 * The most ranges of sequence numbers in one message. Even after a split there are usually fewer gaps than this, and
 * further ranges go into a later message.
 */
export const MAX_RANGES = 256;

/** The most ranges of each source in a digest. Later ranges are listed once the gaps before them are closed. */
export const MAX_DIGEST_RANGES = 8;

/** The most nodes in a broadcast's `sentTo`. */
export const MAX_NAMED_RECIPIENTS = MAX_ROOM_CAPACITY;

/** Beyond this, hops are no longer counted. */
export const MAX_HOPS = 65_535;

/** A broadcast's number within its source. Its limit is the most events that a vector clock counts per incarnation. */
const sequence = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(TICKS_PER_INCARNATION));
const naturalNumber = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const source = { origin: nodeIdSchema, incarnation: incarnationSchema };

const range = v.object({ first: sequence, last: sequence });
const sourceRange = v.object({ ...source, first: sequence, last: sequence });
const ranges = arrayUpTo(sourceRange, MAX_RANGES);
/** All of one source's broadcasts, from 1 up to a number. */
const prefix = v.object({ ...source, upTo: sequence });
const prefixes = arrayUpTo(prefix, MAX_SOURCES);
/** The sequence numbers that a node has of one source: all up to `upTo`, and the ranges `beyond` the first gap. */
const sourceDigest = v.object({ ...source, upTo: naturalNumber, beyond: arrayUpTo(range, MAX_DIGEST_RANGES) });
const origins = arrayUpTo(nodeIdSchema, MAX_SOURCES);

const broadcastSchema = v.object({
  ...source,
  sequence,
  payload: payloadSchema(MAX_PAYLOAD_BYTES),
  /** Metadata that a protocol on top of gossip adds to the payload, such as a vector clock. It's signed, too. */
  stamp: v.optional(payloadSchema(MAX_STAMP_BYTES)),
  /** The broadcasts that its origin had delivered before; empty while causal delivery is off. */
  causes: prefixes,
  /** The origin's signature. */
  proof: bytesUpTo(MAX_PROOF_BYTES),
  /** How many links the sender's copy came over. */
  hops: v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(MAX_HOPS)),
  /**
   * All nodes to which the sender pushes this broadcast, so that they don't send it to each other. Empty if they're the
   * same as for the origin's last broadcast.
   */
  sentTo: arrayUpTo(nodeIdSchema, MAX_NAMED_RECIPIENTS),
});
const broadcasts = arrayUpTo(broadcastSchema, MAX_BATCH_ITEMS);

export const gossipSchema = v.variant('type', [
  /** Plumtree's GOSSIP: broadcasts that are pushed over an eager link, or sent in reply to a graft. */
  v.object({
    type: v.literal('tell'),
    how: v.picklist(['eager', 'graft']),
    broadcasts,
    /** The sender has checked their signatures. It only says so after a `doubt`. */
    isVouched: v.exactOptional(v.literal(true)),
  }),
  /** You have brought me a false signature, so vouch for what you push from now on. */
  v.object({ type: v.literal('doubt') }),
  /** Plumtree's IHAVE: I have these broadcasts, and I didn't send them to you. */
  v.object({ type: v.literal('have'), ranges }),
  /** Plumtree's GRAFT: send me these broadcasts, and from now on every broadcast of these origins. */
  v.object({ type: v.literal('graft'), origins, ranges }),
  /** Plumtree's PRUNE: stop pushing me the broadcasts of these origins, because another node does. */
  v.object({ type: v.literal('prune'), origins }),
  /** Anti-entropy: a hash of the sequence numbers that I have, and how many they are. */
  v.object({ type: v.literal('summary'), hash: naturalNumber, count: naturalNumber }),
  /** Anti-entropy: the sequence numbers that I have. Unless it `isReply` to a digest, the receiver may send its own. */
  v.object({ type: v.literal('digest'), sources: arrayUpTo(sourceDigest, MAX_SOURCES), isReply: v.boolean() }),
  /** Anti-entropy: send me these broadcasts. */
  v.object({ type: v.literal('want'), ranges }),
  /** Anti-entropy: some of the wanted broadcasts, whether there are more, and which are no longer kept. */
  v.object({ type: v.literal('repair'), broadcasts, hasMore: v.boolean(), lost: prefixes }),
]);
export type GossipMessage = v.InferOutput<typeof gossipSchema>;
export type GossipMessageOf<Type extends GossipMessage['type']> = Extract<GossipMessage, { type: Type }>;

export type WireBroadcast = v.InferOutput<typeof broadcastSchema>;
export type SourceDigest = v.InferOutput<typeof sourceDigest>;
/** Consecutive sequence numbers, both ends included. */
export type SequenceRange = Readonly<v.InferOutput<typeof range>>;
export type SourceRange = Readonly<v.InferOutput<typeof sourceRange>>;
export type SourcePrefix = Readonly<v.InferOutput<typeof prefix>>;
export type BroadcastSource = Pick<SourceRange, 'origin' | 'incarnation'>;
export type BroadcastRef = Pick<WireBroadcast, 'origin' | 'incarnation' | 'sequence'>;

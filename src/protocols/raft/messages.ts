import * as v from 'valibot';
import { MAX_SLOWDOWN } from '../../room/protocol-options.ts';
import { foundingSchema } from '../../room/founding.ts';
import { NODE_ID_LENGTH, type Incarnation, type NodeId } from '../../node/vocabulary.ts';
import { bytesUpTo, jsonSchema, MAX_PROOF_BYTES } from '../../node/wire/schema.ts';
import { incarnationSchema, nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import {
  commandSchema as storeCommandSchema,
  nodeIncarnationSchema,
  operationSchema,
  replySchemaOf,
} from '../store/commands.ts';
import { snapshotSchema } from '../store/tree.ts';

/**
 * The messages of Raft, and the configurations that they carry. A configuration is a fixed set of members with a log of
 * its own. When the members must change, its log ends, and the next configuration begins.
 */

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/**
 * A member's name: its node, and the incarnation in which its disk was new. A node that loses its disk has forgotten
 * its votes, so it counts as another member.
 */
export const memberName = (id: NodeId, diskIncarnation: Incarnation): string => `${id}.${diskIncarnation}`;
/** The node id at the start of a member's name, or of any other `id.incarnation`. */
export const nodeIdIn = (name: string): NodeId => name.slice(0, NODE_ID_LENGTH) as NodeId;

/** More members would make each write slower. A class is unlikely to lose half of this many at once. */
export const MAX_MEMBERS = 25;
export const membersSchema = v.pipe(
  v.array(nodeIncarnationSchema),
  v.minLength(1),
  v.maxLength(MAX_MEMBERS),
  v.check((members) => new Set(members.map(nodeIdIn)).size === members.length, 'a node is a member twice'),
);

/** The highest term and log index that a configuration may start from. It's far below `MAX_SAFE_INTEGER`. */
export const MAX_CARRIED_OVER = 2 ** 40;
const startingCount = v.pipe(count, v.maxValue(MAX_CARRIED_OVER));

/** Identifies a configuration. `epoch` counts configurations, and `by` is the node that is to lead this one first. */
export const configurationIdSchema = v.object({
  ...foundingSchema.entries,
  /**
   * Names the chain of configurations that this one belongs to, each begun by the log of the one before. It's the epoch
   * and first leader of the chain's first configuration.
   */
  lineage: v.pipe(v.string(), v.maxLength(64), v.regex(/^[\w.]*$/)),
  /** Covers the members, slowdown, term and state, so nobody can pass on another state under this id. */
  hash: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
});
export type ConfigurationId = v.InferOutput<typeof configurationIdSchema>;

export const configurationSchema = v.object({
  ...configurationIdSchema.entries,
  members: membersSchema,
  /** The state of the store before the first entry of this configuration's log. Null for an empty store. */
  state: v.nullable(snapshotSchema),
  /** Multiplies Raft's timeouts, to suit the size of the class. All members must use the same factor. */
  slowdown: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_SLOWDOWN)),
  /** The term that this log starts from. Terms go on rising from one configuration to the next. */
  term: startingCount,
  /** How many log entries all earlier configurations had. */
  entriesBefore: startingCount,
});
export type Configuration = v.InferOutput<typeof configurationSchema>;

/** `Command` of `contract.ts`. The store's own command travels as JSON in `value`. */
export const commandSchema = v.object({
  client: v.string(),
  number: count,
  does: v.picklist(['get', 'put', 'append']),
  key: v.string(),
  value: v.string(),
});
export const entrySchema = v.object({ term: count, command: commandSchema });
/** The most log entries in one message. */
export const MAX_ENTRIES = 256;

/** `what` is the kind of request. `vote` and `append` are Raft's RequestVote and AppendEntries. */
const requestSchema = v.variant('what', [
  v.object({ what: v.literal('vote'), term: count, lastIndex: count, lastTerm: count }),
  v.object({
    what: v.literal('append'),
    term: count,
    prevIndex: count,
    prevTerm: count,
    entries: v.pipe(v.array(entrySchema), v.maxLength(MAX_ENTRIES)),
    commit: count,
  }),
  /** A client's command, with its sequence number. The leader takes the client's name from the sender. */
  v.object({ what: v.literal('command'), number: count, operation: operationSchema }),
  /**
   * Asks who leads, and shows that the sender is alive. `applied` is the last log index that the sender has applied.
   * `wants` says why it asks: only to know, to become the next leader, or to get the class its first configuration.
   */
  v.object({ what: v.literal('who'), applied: count, wants: v.picklist(['to know', 'to lead', 'a configuration']) }),
  /** Asks for the receiver's whole configuration, because the sender is in another one. */
  v.object({ what: v.literal('configuration') }),
]);
export type RaftRequest = v.InferOutput<typeof requestSchema>;
export type RequestOf<What extends RaftRequest['what']> = Extract<RaftRequest, { what: What }>;

const leader = v.nullable(nodeIdSchema);
/** `to` is the kind of request that is answered. `yes` is Raft's voteGranted or success. */
const replySchema = v.variant('to', [
  v.object({ to: v.picklist(['vote', 'append']), term: count, yes: v.boolean() }),
  /** Without the store's reply, the command hasn't taken effect, but it still may. */
  v.object({ to: v.literal('command'), reply: v.nullable(replySchemaOf(jsonSchema)), leader }),
  v.object({
    to: v.literal('who'),
    leader,
    term: count,
    /** Whether the sender itself is the leader, and takes commands. */
    leads: v.boolean(),
    /**
     * If the sender is a member: the committed commands after the asker's `applied` entry. Null stands for any other
     * entry, such as the one that ends a log.
     */
    commands: v.pipe(v.array(v.nullable(storeCommandSchema)), v.maxLength(MAX_ENTRIES)),
  }),
  v.object({ to: v.literal('configuration'), configuration: v.nullable(configurationSchema) }),
]);
export type RaftReply = v.InferOutput<typeof replySchema>;
export type ReplyTo<What> = Extract<RaftReply, { to: What }>;

/** What a message says about its sender. `diskIncarnation` is the incarnation in which the sender's disk was new. */
const senderStatus = {
  configuration: v.nullable(configurationIdSchema),
  diskIncarnation: incarnationSchema,
  incarnation: incarnationSchema,
  /** The node may be suspended at any moment, like a phone whose page is hidden. It makes a poor member. */
  mayStop: v.boolean(),
};

/** A request travels as `question`, and its reply as `answer`, with the same `number`. */
const requestMessageSchema = v.object({
  type: v.literal('ask'),
  ...senderStatus,
  number: count,
  question: requestSchema,
});
const replyMessageSchema = v.object({ type: v.literal('answer'), ...senderStatus, number: count, answer: replySchema });

export const messageSchema = v.variant('type', [
  requestMessageSchema,
  replyMessageSchema,
  /** Announces a configuration, because the sender has just begun it, or because the receiver is in an older one. */
  v.object({ type: v.literal('begin'), ...senderStatus, next: configurationSchema }),
  /** In a class that is too large for a full mesh, a member relays messages between two nodes that have no link. */
  v.object({
    type: v.literal('pass'),
    from: nodeIdSchema,
    to: nodeIdSchema,
    /** The message as JSON, exactly as its sender has authenticated it. */
    json: v.string(),
    /** The sender's message authentication code of `json`, which only the final receiver can check. */
    proof: bytesUpTo(MAX_PROOF_BYTES),
  }),
]);
/** The messages that may be relayed. */
export const relayableSchema = v.variant('type', [requestMessageSchema, replyMessageSchema]);
export type RaftWireMessage = v.InferOutput<typeof messageSchema>;
export type RequestMessage = Extract<RaftWireMessage, { type: 'ask' }>;
export type RelayMessage = Extract<RaftWireMessage, { type: 'pass' }>;
export type DirectMessage = Exclude<RaftWireMessage, RelayMessage>;
export type SenderStatus = Pick<DirectMessage, keyof typeof senderStatus>;

import * as v from 'valibot';
import { MAX_SLOWDOWN } from '../../room/choices.ts';
import { versionedChoiceSchema } from '../../room/versioned-choice.ts';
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

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/**
 * A member's name: its node, and the incarnation in which its disk was new. A node that loses its disk has forgotten
 * its votes, so it counts as another member.
 */
export const memberOf = (id: NodeId, diskIncarnation: Incarnation): string => `${id}.${diskIncarnation}`;
export const nodeOf = (of: string): NodeId => of.slice(0, NODE_ID_LENGTH) as NodeId;

/** More members would make each write slower. A class is unlikely to lose half of this many at once. */
export const MAX_MEMBERS = 25;
export const membersSchema = v.pipe(
  v.array(nodeIncarnationSchema),
  v.minLength(1),
  v.maxLength(MAX_MEMBERS),
  v.check((members) => new Set(members.map(nodeOf)).size === members.length, 'a node is a member twice'),
);

/** A configuration begins with a term and an index up to this, far below the highest number that JavaScript can add 1 to. */
export const MAX_CARRIED_OVER = 2 ** 40;
const carriedOver = v.pipe(count, v.maxValue(MAX_CARRIED_OVER));

/** `hash` covers its members, slowdown, term and first state, so nobody can pass on another state in its name. */
export const configurationIdSchema = v.object({
  ...versionedChoiceSchema.entries,
  /**
   * The name of its first ancestor: that configuration's epoch and founder. The field `by` is something else: the node
   * that is to lead this configuration first.
   */
  lineage: v.pipe(v.string(), v.maxLength(64), v.regex(/^[\w.]*$/)),
  hash: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
});
export type ConfigurationId = v.InferOutput<typeof configurationIdSchema>;

export const configurationSchema = v.object({
  ...configurationIdSchema.entries,
  members: membersSchema,
  state: v.nullable(snapshotSchema),
  /** How many times slower it is for the size of its class. Leases are only safe if all members agree on that. */
  slowdown: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_SLOWDOWN)),
  /** The term and the index go on rising from one configuration to the next. */
  term: carriedOver,
  entriesBefore: carriedOver,
});
export type Configuration = v.InferOutput<typeof configurationSchema>;

export const commandSchema = v.object({
  client: v.string(),
  number: count,
  does: v.picklist(['get', 'put', 'append']),
  key: v.string(),
  value: v.string(),
});
export const entrySchema = v.object({ term: count, command: commandSchema });
export const MAX_ENTRIES = 256;

const questionSchema = v.variant('what', [
  v.object({ what: v.literal('vote'), term: count, lastIndex: count, lastTerm: count }),
  v.object({
    what: v.literal('append'),
    term: count,
    prevIndex: count,
    prevTerm: count,
    entries: v.pipe(v.array(entrySchema), v.maxLength(MAX_ENTRIES)),
    commit: count,
  }),
  /** A client's command. It doesn't name its client, because the leader derives that from the sender. */
  v.object({ what: v.literal('command'), number: count, operation: operationSchema }),
  /** Who leads? I'm here, and have followed the log up to this entry. */
  v.object({ what: v.literal('who'), applied: count, wants: v.picklist(['to know', 'to lead', 'a configuration']) }),
  /** I'm in another configuration. What is yours? */
  v.object({ what: v.literal('configuration') }),
]);
export type RaftRequest = v.InferOutput<typeof questionSchema>;
export type QuestionOf<What extends RaftRequest['what']> = Extract<RaftRequest, { what: What }>;

const leader = v.nullable(nodeIdSchema);
const answerSchema = v.variant('to', [
  v.object({ to: v.picklist(['vote', 'append']), term: count, yes: v.boolean() }),
  /** Without a reply, the command hasn't taken effect, but it still may. */
  v.object({ to: v.literal('command'), reply: v.nullable(replySchemaOf(jsonSchema)), leader }),
  v.object({
    to: v.literal('who'),
    leader,
    term: count,
    leads: v.boolean(),
    /**
     * If the sender is a member: the committed commands after the asker's `applied` entry. Null stands for an entry
     * that is no command.
     */
    commands: v.pipe(v.array(v.nullable(storeCommandSchema)), v.maxLength(MAX_ENTRIES)),
  }),
  v.object({ to: v.literal('configuration'), configuration: v.nullable(configurationSchema) }),
]);
export type RaftReply = v.InferOutput<typeof answerSchema>;
export type AnswerTo<What> = Extract<RaftReply, { to: What }>;

/**
 * Every message says this about its sender: its configuration, the incarnation in which its disk was new, and its
 * current incarnation.
 */
const status = {
  configuration: v.nullable(configurationIdSchema),
  diskIncarnation: incarnationSchema,
  incarnation: incarnationSchema,
  /** The node may soon stop, like a phone in a pocket. */
  mayStop: v.boolean(),
};

const askSchema = v.object({ type: v.literal('ask'), ...status, number: count, question: questionSchema });
const answerToSchema = v.object({ type: v.literal('answer'), ...status, number: count, answer: answerSchema });

export const messageSchema = v.variant('type', [
  askSchema,
  answerToSchema,
  /** The sender has begun the next configuration, or the receiver is behind. */
  v.object({ type: v.literal('begin'), ...status, next: configurationSchema }),
  /** In a large class, a member passes messages between two nodes that have no link. */
  v.object({
    type: v.literal('pass'),
    from: nodeIdSchema,
    to: nodeIdSchema,
    /** The message as JSON, exactly as its sender has authenticated it. */
    said: v.string(),
    proof: bytesUpTo(MAX_PROOF_BYTES),
  }),
]);
export const passedSchema = v.variant('type', [askSchema, answerToSchema]);
export type ElectionMessage = v.InferOutput<typeof messageSchema>;
export type Ask = Extract<ElectionMessage, { type: 'ask' }>;
export type Passed = Extract<ElectionMessage, { type: 'pass' }>;
export type DirectMessage = Exclude<ElectionMessage, Passed>;
export type Status = Pick<DirectMessage, keyof typeof status>;

import * as v from 'valibot';
import { jsonSchema } from '../../node/wire/schema.ts';
import { incarnationSchema, nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { entrySchema, MAX_ENTRIES } from '../raft/messages.ts';
import { operationSchema, REFUSAL_REASONS } from './commands.ts';

/** The messages between the members of a store: Raft's two RPCs, and a client's request to the leader. */

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const raftReply = { term: count, yes: v.boolean() };

const storeReplySchema = v.variant('ok', [
  v.object({ ok: v.literal(true), value: jsonSchema }),
  v.object({ ok: v.literal(false), reason: v.picklist(REFUSAL_REASONS) }),
]);

/** A reply has the `id` of its request. `incarnation` is the sender's. */
const messageOf = <const Type extends string, Body extends v.ObjectEntries>(type: Type, body: Body) =>
  v.object({
    type: v.literal(type),
    round: v.number(),
    incarnation: incarnationSchema,
    id: count,
    body: v.object(body),
  });

export const messageSchema = v.variant('type', [
  messageOf('vote', { term: count, lastIndex: count, lastTerm: count }),
  messageOf('vote reply', raftReply),
  messageOf('append', {
    term: count,
    prevIndex: count,
    prevTerm: count,
    entries: v.pipe(v.array(entrySchema), v.maxLength(MAX_ENTRIES)),
    commit: count,
  }),
  messageOf('append reply', raftReply),
  /** `number` is a write's sequence number. */
  messageOf('request', { number: count, operation: operationSchema }),
  /** Without the store's reply, this attempt has had no effect, and the client retries at `leader`. */
  messageOf('request reply', { reply: v.nullable(storeReplySchema), leader: v.nullable(nodeIdSchema) }),
  /** A node that abstains sends this in place of its replies to the leader. */
  messageOf('keep-alive', {}),
]);
export type StoreMessage = v.InferOutput<typeof messageSchema>;

export type RpcType = 'vote' | 'append' | 'request';
export type BodyOf<Type extends StoreMessage['type']> = Extract<StoreMessage, { type: Type }>['body'];

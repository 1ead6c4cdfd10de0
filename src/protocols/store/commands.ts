import * as v from 'valibot';
import { NODE_ID_LENGTH, type Incarnation, type Json, type NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { isJson, isWellFormed } from '../../node/wire/schema.ts';

/**
 * The operations of the replicated store, with their limits and results. The store is a tree of small values, like
 * ZooKeeper's, and each write is an entry of Raft's log.
 */

export const MAX_PATH_LENGTH = 256;
const PATH_SEGMENT = /^[^/\p{Cc}]{1,128}$/u;

export function isPath(path: unknown): path is string {
  if (typeof path !== 'string' || path.length > MAX_PATH_LENGTH || !isWellFormed(path)) return false;
  const [beforeRoot, ...parts] = path.split('/');
  return beforeRoot === '' && (path === '/' || parts.every((part) => PATH_SEGMENT.test(part)));
}

/** As JSON. A compare-and-set with the longest path and two such values fits into an entry of Raft's log. */
export const MAX_VALUE_BYTES = 256;

/** A reply wraps a value in a few more levels, and the whole must stay within `MAX_JSON_DEPTH`. */
const MAX_VALUE_DEPTH = 8;

const isValue = (value: unknown): value is Json =>
  isJson(value, MAX_VALUE_DEPTH) && isWellFormed(value) && encodedBytes(JSON.stringify(value)) <= MAX_VALUE_BYTES;

/** A numbered entry is like a sequential znode in ZooKeeper. With ten digits, names sort like numbers. */
export const numberedPath = (path: string, number: number): string => path + String(number).padStart(10, '0');

export const entryNumberIn = (path: string): number => Number(path.slice(-10));

/** Each incarnation of a node is a client of its own. It numbers its writes, and owns its ephemeral entries. */
export const clientName = (id: NodeId, incarnation: Incarnation): string => `${id}.${incarnation}`;

export const nodeIdIn = (client: string): NodeId => client.slice(0, NODE_ID_LENGTH) as NodeId;

export const incarnationIn = (client: string): Incarnation => Number(client.slice(NODE_ID_LENGTH + 1));

const path = v.custom<string>(isPath, 'not a path');
const value = v.custom<Json>(isValue, 'not a value');
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const writeSchemas = [
  v.object({
    kind: v.literal('create'),
    path,
    /** Whether a rising number is appended to the name. */
    numbered: v.boolean(),
    /** For an ephemeral entry: it's removed when its client restarts, or has been silent for this long. */
    leaseMs: v.nullable(count),
  }),
  /**
   * Writes a value, or removes the entry if the value is null. With `from`, the expected value, it's a compare-and-set,
   * in which null stands for a missing entry.
   */
  v.object({ kind: v.literal('put'), path, value, from: v.optional(value) }),
  v.object({ kind: v.literal('remove'), path }),
  /** Sets a lock's value, unless a higher token than this one has held the lock. */
  v.object({ kind: v.literal('fencedWrite'), path, value, token: count }),
  /** Removes the client's ephemeral entries. */
  v.object({ kind: v.literal('closeSession') }),
] as const;

/** What a client may ask for. Reads and watches never enter the log. */
export const operationSchema = v.variant('kind', [
  v.object({ kind: v.literal('read'), path }),
  /** The reply only comes once the entry has another version than this, and carries no value. */
  v.object({ kind: v.literal('watch'), path, version: count }),
  ...writeSchemas,
]);
export type StoreOperation = v.InferOutput<typeof operationSchema>;

/** An entry of the log. A retried write has the same sequence `number`, so it takes effect once. */
export const commandSchema = v.object({
  client: v.pipe(v.string(), v.maxLength(64)),
  number: count,
  operation: v.variant('kind', [
    ...writeSchemas,
    /** The leader adds this if the client was silent for `silentMs`. Its entries whose lease has run out are removed. */
    v.object({ kind: v.literal('expire'), silentMs: count }),
  ]),
});
export type StoreCommand = v.InferOutput<typeof commandSchema>;

/** Why an operation had no effect, and never will. */
export const REFUSAL_REASONS = [
  /** A compare-and-set has found another value. */
  'no-match',
  /** The tree or the log has no room. */
  'full',
  'exists',
  /** The entry or its parent is missing, or that parent is ephemeral. */
  'no-entry',
  'not-empty',
  /** The store has already taken a later write of this client. */
  'superseded',
  'no-leader',
  /** The client has too many calls open. */
  'busy',
  'bad-path',
  'bad-value',
] as const;
export type RefusalReason = (typeof REFUSAL_REASONS)[number];

/** What the state machine answers. A refused operation had no effect, and never will. */
export type StoreReply =
  { readonly ok: true; readonly value: Json } | { readonly ok: false; readonly reason: RefusalReason };

/** How a call has ended, as its caller sees it. If that's unknown, the call may still take effect. */
export type Outcome = StoreReply | { readonly unknown: true };

export const isOk = (outcome: object): outcome is { readonly ok: true; readonly value: Json } =>
  'ok' in outcome && outcome.ok === true;

export const refusal = <const Reason extends string>(reason: Reason) => ({ ok: false, reason }) as const;

export const DONE: StoreReply = { ok: true, value: null };

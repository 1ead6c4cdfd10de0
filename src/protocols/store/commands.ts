import * as v from 'valibot';
import { MAX_INCARNATION } from '../../node/clocks/event-clock.ts';
import { isNodeId, type Json } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { isJson, isWellFormed, MAX_JSON_DEPTH } from '../../node/wire/schema.ts';

/**
 * The operations of the replicated store, with their limits and results. The store is a tree of small values, like
 * ZooKeeper's, and each write is an entry of Raft's log.
 */

export const MAX_PATH_LENGTH = 256;
export const MAX_VALUE_BYTES = 4 * 1024;
const PATH_SEGMENT = /^[^/\p{Cc}]{1,128}$/u;

export function isPath(path: unknown): path is string {
  if (typeof path !== 'string' || path.length > MAX_PATH_LENGTH || !isWellFormed(path)) return false;
  const [beforeRoot, ...parts] = path.split('/');
  return beforeRoot === '' && (path === '/' || parts.every((part) => PATH_SEGMENT.test(part)));
}

/**
 * A snapshot of the store, as Raft saves it, wraps each value in five levels of JSON, and a fenced write adds one more.
 * The whole must stay within `MAX_JSON_DEPTH`.
 */
export const MAX_VALUE_DEPTH = MAX_JSON_DEPTH - 6;

/** `MAX_VALUE_BYTES` counts MessagePack. In Raft's log a value is JSON text, which can be several times as long. */
const MAX_VALUE_TEXT_BYTES = 2 * MAX_VALUE_BYTES;

export const isValue = (value: unknown): value is Json =>
  isJson(value, MAX_VALUE_DEPTH) &&
  isWellFormed(value) &&
  encodedBytes(value) <= MAX_VALUE_BYTES &&
  encodedBytes(JSON.stringify(value)) <= MAX_VALUE_TEXT_BYTES;

/** A numbered entry is like a sequential znode in ZooKeeper. With ten digits, names sort like numbers. */
export const MAX_ENTRY_NUMBER = 9_999_999_999;

export const numberedPath = (path: string, number: number): string => path + String(number).padStart(10, '0');

export const entryNumberIn = (path: string): number => Number(path.slice(-10));

/** A key is stored as an entry under `/kv`. A key may contain slashes, but the name of an entry can't. */
export const keyPath = (key: string): string =>
  `/kv/${typeof key === 'string' ? key.replaceAll('%', '%25').replaceAll('/', '%2F') : ''}`;

export const pathSchema = v.custom<string>(isPath, 'not a path');
const path = pathSchema;
const value = v.custom<Json>(isValue, 'not a value');
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** A node's id, a full stop, and one of its incarnations. */
export const nodeIncarnationSchema = v.custom<string>((text) => {
  const [, id, incarnation] = (typeof text === 'string' && /^(.+)\.([1-9]\d*)$/.exec(text)) || [];
  return isNodeId(id) && Number(incarnation) <= MAX_INCARNATION;
}, 'not a node and its incarnation');
const owner = nodeIncarnationSchema;

export const clientSchema = v.pipe(v.string(), v.maxLength(64), v.regex(/^[\w.]*$/));

export const operationSchema = v.variant('kind', [
  /**
   * A read. With `known`, the version that the client has seen, it's a watch: the reply only comes once the entry has
   * another version, and carries no value.
   */
  v.object({ kind: v.literal('look'), path, known: v.optional(count) }),
  v.object({
    kind: v.literal('create'),
    path,
    value,
    /** Whether a rising number is appended to the name. */
    numbered: v.boolean(),
    /** For an ephemeral entry: it's removed when this incarnation ends, or has been silent for `leaseMs`. */
    owner: v.nullable(owner),
    leaseMs: count,
  }),
  /** Changes the value of an entry that exists. */
  v.object({ kind: v.literal('set'), path, value }),
  /**
   * Writes a value, or removes the entry if the value is null. With `from`, the expected value, it's a compare-and-set,
   * in which null stands for a missing entry.
   */
  v.object({ kind: v.literal('put'), path, value, from: v.optional(value) }),
  /** With `deep`, everything under the entry is removed too. */
  v.object({ kind: v.literal('remove'), path, deep: v.boolean() }),
  /** The leader proposes this if an owner was silent for `silentMs`. Entries whose lease has run out are removed. */
  v.object({ kind: v.literal('expire'), owner, silentMs: count }),
  /** A fenced write: sets a lock's value, unless a higher token than this one has held the lock. */
  v.object({ kind: v.literal('guard'), path, value, token: count }),
]);
export type StoreOperation = v.InferOutput<typeof operationSchema>;

/** `number` is the client's sequence number. A retried command has the same one, so it takes effect once. */
export const commandSchema = v.object({ client: clientSchema, number: count, operation: operationSchema });
export type StoreCommand = v.InferOutput<typeof commandSchema>;

/** Why an operation had no effect, and never will. */
export const REFUSAL_TEXTS = {
  'no-match': 'The key holds another value than the one that was asked for.',
  full: 'The store has no room for it: delete something, or put less.',
  exists: 'That name is already taken.',
  'no-place':
    'There’s nothing at that path, or above it. An entry that ends with its node can’t have others beneath it.',
  'not-empty': 'It has entries beneath it. Delete those first.',
  superseded: 'The store has already taken a later write of this node.',
  'no-leader': 'Nobody who leads was found in time. Try again when there is a leader.',
  busy: 'Too much is under way. Wait for some of the answers, and try again.',
  'bad-key': 'A key is text of 1 to 128 characters.',
  'bad-path': 'A path begins with / and has parts of 1 to 128 characters, 256 in all.',
  'bad-value': 'A value is plain JSON of at most 4 KiB, nested at most ten deep.',
  'declared-dead': 'Most nodes have declared this one dead. It can write again once they hear from it.',
} as const;
export type RefusalReason = keyof typeof REFUSAL_TEXTS;

export function replySchemaOf<Value extends Json>(valueSchema: v.GenericSchema<unknown, Value>) {
  return v.variant('ok', [
    v.object({ ok: v.literal(true), value: valueSchema }),
    v.object({ ok: v.literal(false), reason: v.picklist(Object.keys(REFUSAL_TEXTS) as RefusalReason[]) }),
  ]);
}

/** What the state machine answers to a command. */
export type StoreReply =
  { readonly ok: true; readonly value: Json } | { readonly ok: false; readonly reason: RefusalReason };

/** How a call has ended, as its caller sees it. */
export type KvOutcome =
  /** A read has a `value`. */
  | { readonly ok: true; readonly value?: Json }
  /** The call had no effect, and never will. */
  | { readonly ok: false; readonly reason: RefusalReason; readonly why: string }
  /** The call may still take effect. */
  | { readonly unknown: true };

export const isOk = (outcome: object): outcome is { readonly ok: true; readonly value?: Json } =>
  'ok' in outcome && outcome.ok === true;

export const refusal = (reason: RefusalReason) => ({ ok: false, reason, why: REFUSAL_TEXTS[reason] }) as const;

export const UNKNOWN: KvOutcome = { unknown: true };

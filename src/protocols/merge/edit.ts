import * as v from 'valibot';
import { integerBetween } from '../../node/wire/bounds.ts';
import {
  MAX_WRITING_INCARNATION,
  type Replica,
  type ReplicaKey,
  replicaKeyOf,
  type VersionVector,
} from '../../node/replica.ts';
import { isNodeId, type Milliseconds } from '../../node/vocabulary.ts';

/**
 * The edits of the shared board, which is the class's replicated document, with their ids and their limits. An edit is
 * what somebody wanted to do, in terms that favour no merge rule: 'set title to Lab', not 'this cell has this
 * timestamp'. Each engine (a way of merging, such as last write wins or Yjs) makes its own operation from it.
 */

declare const brand: unique symbol;

/** `node/incarnation/number` */
export type EditId = string & { readonly [brand]: 'EditId' };

/** A board consists of fields, each named by its kind and its key. So 'title' can be both a text and a counter. */
export const FIELD_KINDS = ['value', 'counter', 'set', 'text', 'list'] as const;
export type FieldKind = (typeof FIELD_KINDS)[number];

const MAX_KEY_LENGTH = 64;
/** Enough for a name, a colour or a short sentence. */
const MAX_VALUE_LENGTH = 1_000;
/** Enough for what people type or paste at once. */
export const MAX_TYPED_LENGTH = 1_000;
/** The longest text or list. No lesson needs a longer one. */
export const MAX_POSITION = 100_000;
/** Keeps the sum of a full board's increments exact in JavaScript. */
export const MAX_INCREMENT = 1_000_000_000;

const keySchema = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_KEY_LENGTH));
const itemSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_VALUE_LENGTH));
const positionSchema = integerBetween(0, MAX_POSITION);
export type Scalar = null | boolean | number | string;
const scalarSchema = v.custom<Scalar>((value) => {
  if (typeof value === 'string') return value.length <= MAX_VALUE_LENGTH;
  return value === null || typeof value === 'boolean' || Number.isFinite(value);
}, 'not a value of a field');

/**
 * What an edit does to the field `key`. `KIND_BY_ACTION` says which kind of field each action is for.
 *
 * Positions count a text's UTF-16 units or a list's items, as the author saw them. If engines show different texts,
 * each applies the position to its own text, and a position past the end means the end.
 */
export const actionSchema = v.variant('do', [
  v.object({ do: v.literal('set'), key: keySchema, value: scalarSchema }),
  v.object({ do: v.literal('increment'), key: keySchema, by: integerBetween(-MAX_INCREMENT, MAX_INCREMENT) }),
  v.object({ do: v.literal('add'), key: keySchema, item: itemSchema }),
  v.object({ do: v.literal('remove'), key: keySchema, item: itemSchema }),
  v.object({
    do: v.literal('type'),
    key: keySchema,
    position: positionSchema,
    text: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_TYPED_LENGTH)),
  }),
  v.object({
    do: v.literal('erase'),
    key: keySchema,
    position: positionSchema,
    count: integerBetween(1, MAX_POSITION),
  }),
  v.object({ do: v.literal('insert'), key: keySchema, position: positionSchema, item: itemSchema }),
  v.object({ do: v.literal('drop'), key: keySchema, position: positionSchema }),
  v.object({ do: v.literal('move'), key: keySchema, from: positionSchema, to: positionSchema }),
]);
export type BoardAction = v.InferOutput<typeof actionSchema>;

const KIND_BY_ACTION: { readonly [Do in BoardAction['do']]: FieldKind } = {
  set: 'value',
  increment: 'counter',
  add: 'set',
  remove: 'set',
  type: 'text',
  erase: 'text',
  insert: 'list',
  drop: 'list',
  move: 'list',
};

export function fieldKindOf(action: BoardAction): FieldKind {
  return KIND_BY_ACTION[action.do];
}

export function isRemoval({ do: verb }: BoardAction): boolean {
  return verb === 'remove' || verb === 'erase' || verb === 'drop';
}

export function fieldId({ kind, key }: { readonly kind: FieldKind; readonly key: string }): string {
  return `${kind} ${key}`;
}

export function fieldIdOf(action: BoardAction): string {
  return fieldId({ kind: fieldKindOf(action), key: action.key });
}

/** One action on the board, with its author and its causal past. */
export interface Edit {
  readonly author: Replica;
  /** Counts its author's edits, from 1. */
  readonly number: number;
  /** The author's version vector right after making this edit, so `hasSeenEdit(edit.seen, edit)` is true. */
  readonly seen: VersionVector;
  /** The author's wall clock, even if it was wrong. */
  readonly wallClockMs: Milliseconds;
  readonly action: BoardAction;
}

export function editIdOf({ author, number }: Pick<Edit, 'author' | 'number'>): EditId {
  return `${replicaKeyOf(author)}/${number}` as EditId;
}

export function hasSeenEdit(seen: VersionVector, { author, number }: Pick<Edit, 'author' | 'number'>): boolean {
  return (seen.get(replicaKeyOf(author)) ?? 0) >= number;
}

/** Whether neither author had seen the other's edit. Two entries of their vector clocks are enough to tell. */
export function areConcurrent(a: Edit, b: Edit): boolean {
  return !hasSeenEdit(a.seen, b) && !hasSeenEdit(b.seen, a);
}

export function replicaKeyIn(id: EditId): ReplicaKey {
  return id.slice(0, id.lastIndexOf('/')) as ReplicaKey;
}

export function hasSeenId(seen: VersionVector, id: EditId): boolean {
  const key = replicaKeyIn(id);
  return (seen.get(key) ?? 0) >= Number(id.slice(key.length + 1));
}

const EDIT_ID_PATTERN = /^([^/]+)\/([1-9]\d{0,15})\/([1-9]\d{0,5})$/;

export const editIdSchema = v.custom<EditId>((text) => {
  const parts = typeof text === 'string' ? EDIT_ID_PATTERN.exec(text) : null;
  return parts !== null && isNodeId(parts[1]) && Number(parts[2]) <= MAX_WRITING_INCARNATION;
}, 'not an edit id');

/** The message says why the board has rejected the edit, and what to do. */
export class EditRefused extends Error {
  override readonly name = 'EditRefused';
}

/**
 * The most letters that one edit can erase. The edit is sent with a list of them, which must still fit into a message
 * if each letter was typed by a different edit.
 */
export const MAX_ERASED_LENGTH = 4_000;

/** What to tell the user if this property of an action is invalid. */
const ADVICE_BY_PROPERTY = new Map([
  ['key', `A key is a text of 1 to ${MAX_KEY_LENGTH} characters.`],
  ['value', `A value is null, true, false, a finite number or a text of up to ${MAX_VALUE_LENGTH} characters.`],
  ['by', 'A counter goes up or down by a whole number.'],
  ['item', `An item is a text of 1 to ${MAX_VALUE_LENGTH} characters.`],
  ['text', `What is typed at once is a text of 1 to ${MAX_TYPED_LENGTH} characters: type a longer one in parts.`],
  ['count', `How many to erase is a whole number from 1 to ${MAX_ERASED_LENGTH}: erase more in parts.`],
]);

/** Validates an action from a page or the console. Throws an `EditRefused` that says what is wrong. */
export function checkedAction(input: unknown): BoardAction {
  const result = v.safeParse(actionSchema, input);
  if (!result.success) throw new EditRefused(whyInvalid(input, result.issues[0]));
  const action = result.output;
  if (action.do === 'erase' && action.count > MAX_ERASED_LENGTH) throw new EditRefused(ADVICE_BY_PROPERTY.get('count'));
  return action;
}

function whyInvalid(input: unknown, issue: v.BaseIssue<unknown>): string {
  const property = issue.path?.[0]?.key;
  if (property === undefined || property === 'do') {
    const verb = typeof input === 'object' && input !== null && 'do' in input ? input.do : undefined;
    const quotedVerb = typeof verb === 'string' ? `"${verb.slice(0, 40)}"` : 'that';
    return `A board cannot do ${quotedVerb}. It can: ${Object.keys(KIND_BY_ACTION).join(', ')}.`;
  }
  return ADVICE_BY_PROPERTY.get(String(property)) ?? `A position is a whole number from 0 to ${MAX_POSITION}.`;
}

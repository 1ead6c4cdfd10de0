import * as v from 'valibot';
import { isNodeId, type Incarnation, type Milliseconds, type NodeId } from '../../node/vocabulary.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/**
 * An edit is what somebody wanted to do, in terms that favour no merge rule: 'set title to Lab', not 'this cell has
 * this timestamp'. Each engine makes its own operation from it. The ledger compares edits with what an engine shows in
 * the end, to find lost ones.
 */

/** One incarnation of a node. Its edits are numbered from 1, so a count says which are known. */
export interface Replica {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

declare const brand: unique symbol;

/** `node/incarnation` */
export type ReplicaKey = string & { readonly [brand]: 'ReplicaKey' };

/** `node/incarnation/number` */
export type EditId = string & { readonly [brand]: 'EditId' };

/** How many edits of each replica are known: a vector clock of edits. */
export type Seen = ReadonlyMap<ReplicaKey, number>;

/** Together with its key, this names a field. So 'title' can be both a text and a counter. */
export const KINDS = ['value', 'counter', 'set', 'text', 'list'] as const;
export type FieldKind = (typeof KINDS)[number];

const MAX_KEY_LENGTH = 64;
/** Enough for a name, a colour or a short sentence. */
const MAX_VALUE_LENGTH = 1_000;
/** Enough for what people type or paste at once. */
export const MAX_TYPED_LENGTH = 1_000;
/** The longest text or list. No lesson needs a longer one. */
export const MAX_POSITION = 100_000;
/** Keeps the sum of a full board's increments exact in JavaScript. */
export const MAX_INCREMENT = 1_000_000_000;
/** The most edits on a board. A class of 30 that edits once a second fills it in an hour. */
export const MAX_EDITS = 100_000;
/** The most incarnations that may edit a board: enough for a class of 30 that has reloaded each tab thirty times. */
export const MAX_REPLICAS = 1_024;
/**
 * Later incarnations of a node can't write, so one node takes at most a tenth of the replicas. The limit is on the
 * incarnation's number, and not on how many incarnations have written, because every board must decide alike, whatever
 * the order in which edits reach it.
 */
export const MAX_WRITING_INCARNATION = 100;

export const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));

const key = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_KEY_LENGTH));
const item = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_VALUE_LENGTH));
const position = integer(0, MAX_POSITION);
export type Scalar = null | boolean | number | string;
const scalar = v.custom<Scalar>((value) => {
  if (typeof value === 'string') return value.length <= MAX_VALUE_LENGTH;
  return value === null || typeof value === 'boolean' || Number.isFinite(value);
}, 'not a value of a field');

/**
 * Positions count a text's UTF-16 units or a list's items, as the author saw them in that engine.
 * If engines show different texts, each uses the position in its own, cut to its length.
 */
export const actionSchema = v.variant('do', [
  v.object({ do: v.literal('set'), key, value: scalar }),
  v.object({ do: v.literal('increment'), key, by: integer(-MAX_INCREMENT, MAX_INCREMENT) }),
  v.object({ do: v.literal('add'), key, item }),
  v.object({ do: v.literal('remove'), key, item }),
  v.object({
    do: v.literal('type'),
    key,
    position,
    text: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_TYPED_LENGTH)),
  }),
  v.object({ do: v.literal('erase'), key, position, count: integer(1, MAX_POSITION) }),
  v.object({ do: v.literal('insert'), key, position, item }),
  v.object({ do: v.literal('drop'), key, position }),
  v.object({ do: v.literal('move'), key, from: position, to: position }),
]);
export type BoardAction = v.InferOutput<typeof actionSchema>;

const KIND_OF: { readonly [Do in BoardAction['do']]: FieldKind } = {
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

export function kindOf(action: BoardAction): FieldKind {
  return KIND_OF[action.do];
}

export function isRemoval({ do: what }: BoardAction): boolean {
  return what === 'remove' || what === 'erase' || what === 'drop';
}

/** A field's name among all kinds. */
export function fieldId({ kind, key }: { readonly kind: FieldKind; readonly key: string }): string {
  return `${kind} ${key}`;
}

export function fieldOf(action: BoardAction): string {
  return fieldId({ kind: kindOf(action), key: action.key });
}

/** One action on the board, with its author and its causal past. */
export interface Edit {
  readonly author: Replica;
  readonly number: number;
  /** All edits that its author had received by then, including its own earlier ones. */
  readonly seen: Seen;
  /** The author's wall clock, even if it was wrong. */
  readonly wall: Milliseconds;
  readonly action: BoardAction;
}

export function keyOf({ node, incarnation }: Replica): ReplicaKey {
  return `${node}/${incarnation}` as ReplicaKey;
}

export function idOf({ author, number }: Pick<Edit, 'author' | 'number'>): EditId {
  return `${keyOf(author)}/${number}` as EditId;
}

export function replicaOf(key: ReplicaKey): Replica {
  const [node, incarnation] = key.split('/');
  return { node: node as NodeId, incarnation: Number(incarnation) };
}

export function knows(seen: Seen, { author, number }: Pick<Edit, 'author' | 'number'>): boolean {
  return (seen.get(keyOf(author)) ?? 0) >= number;
}

/** Whether neither author had seen the other's edit. */
export function areConcurrent(a: Edit, b: Edit): boolean {
  return !knows(a.seen, b) && !knows(b.seen, a);
}

export function knowsId(seen: Seen, id: EditId): boolean {
  const at = id.lastIndexOf('/');
  return (seen.get(id.slice(0, at) as ReplicaKey) ?? 0) >= Number(id.slice(at + 1));
}

export const replicaSchema = v.object({
  node: nodeIdSchema,
  incarnation: integer(1, MAX_WRITING_INCARNATION),
});

const EDIT_ID_PATTERN = /^([^/]+)\/([1-9]\d{0,15})\/([1-9]\d{0,5})$/;

export const editIdSchema = v.custom<EditId>((text) => {
  const parts = typeof text === 'string' ? EDIT_ID_PATTERN.exec(text) : null;
  return parts !== null && isNodeId(parts[1]) && Number(parts[2]) <= MAX_WRITING_INCARNATION;
}, 'not an edit id');

/** Thrown when the board rejects an edit. The message says why, and what to do. */
export class EditRefused extends Error {
  override readonly name = 'EditRefused';
}

/** The most that one edit can erase, even if every letter was typed separately. */
export const MAX_TAKEN = 4_000;

const ADVICE = new Map([
  ['key', `A key is a text of 1 to ${MAX_KEY_LENGTH} characters.`],
  ['value', `A value is null, true, false, a finite number or a text of up to ${MAX_VALUE_LENGTH} characters.`],
  ['by', 'A counter goes up or down by a whole number.'],
  ['item', `An item is a text of 1 to ${MAX_VALUE_LENGTH} characters.`],
  ['text', `What is typed at once is a text of 1 to ${MAX_TYPED_LENGTH} characters: type a longer one in parts.`],
  ['count', `How many to erase is a whole number from 1 to ${MAX_TAKEN}: erase more in parts.`],
]);

export function checkedAction(input: unknown): BoardAction {
  const result = v.safeParse(actionSchema, input);
  if (!result.success) throw new EditRefused(whyInvalid(input, result.issues[0]));
  const action = result.output;
  if (action.do === 'erase' && action.count > MAX_TAKEN) throw new EditRefused(ADVICE.get('count'));
  return action;
}

function whyInvalid(input: unknown, issue: v.BaseIssue<unknown>): string {
  const field = issue.path?.[0]?.key;
  if (field === undefined || field === 'do') {
    const asked = typeof input === 'object' && input !== null && 'do' in input ? input.do : undefined;
    const what = typeof asked === 'string' ? `"${asked.slice(0, 40)}"` : 'that';
    return `A board cannot do ${what}. It can: ${Object.keys(KIND_OF).join(', ')}.`;
  }
  return ADVICE.get(String(field)) ?? `A position is a whole number from 0 to ${MAX_POSITION}.`;
}

/** Raises `seen` until it holds everything that `other` holds too. */
export function mergeSeen(seen: Map<ReplicaKey, number>, other: Seen | undefined): void {
  for (const [key, count] of other ?? []) seen.set(key, Math.max(count, seen.get(key) ?? 0));
}

/** How many edits have been seen. */
export function sizeOf(seen: Seen): number {
  return [...seen.values()].reduce((sum, count) => sum + count, 0);
}

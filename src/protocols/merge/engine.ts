import * as v from 'valibot';
import { integerBetween } from '../../node/wire/bounds.ts';
import type { HybridTime } from '../../node/clocks/hybrid.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import {
  fieldIdOf,
  editIdSchema,
  fieldKindOf,
  MAX_TYPED_LENGTH,
  type BoardAction,
  type Edit,
  type EditId,
  fieldId,
  type FieldKind,
  type Scalar,
} from './edit.ts';
import type { Replica } from '../../node/replica.ts';

/**
 * The contract of a merge engine: one replica of the shared board (the class's replicated document), with one rule for
 * concurrent edits. A board consists of fields: values, counters, sets, texts and lists. An engine is given each edit
 * once, after all edits that its author had seen. All engines pass one test suite (`test/compliance/merge-engine.ts`).
 */

/**
 * The engines that a node can run: last write wins by wall clocks (`lww`) or by hybrid logical clocks, Dynamo's
 * siblings, our own CRDTs, and two libraries. Usually a node runs `lww` and one CRDT.
 */
export const BOARD_ENGINES = ['lww', 'lww-hybrid', 'siblings', 'crdt', 'yjs', 'automerge'] as const;
export type BoardEngineName = (typeof BOARD_ENGINES)[number];

/**
 * The three additional engines only run in a page that compares engines (`comparison/replay.ts`), never in a node: last
 * write wins for each paragraph, Yjs with a naive counter, and the library Loro.
 */
export const ALL_ENGINES = [...BOARD_ENGINES, 'lww-paragraph', 'yjs-read-write', 'loro'] as const;
export type EngineName = (typeof ALL_ENGINES)[number];

/** An engine's own encoding of an edit, such as a Yjs update. It's sent to other replicas along with the edit. */
export type EngineOperation = Uint8Array;

/**
 * What a board shows, by kind of field and then by key. A `value` field holds an array if it keeps several concurrent
 * values. Fields that nobody has edited are missing.
 */
export interface BoardValue {
  readonly value: ReadonlyMap<string, Scalar | readonly Scalar[]>;
  readonly counter: ReadonlyMap<string, number>;
  readonly set: ReadonlyMap<string, readonly string[]>;
  readonly text: ReadonlyMap<string, string>;
  readonly list: ReadonlyMap<string, readonly string[]>;
}

/** A field with several concurrent values, and the edits they're from. */
export interface Conflict {
  readonly kind: FieldKind;
  readonly key: string;
  readonly between: readonly EditId[];
}

/**
 * Identifies the smallest piece that an edit adds to the board: one letter (UTF-16 unit), item, value or increment.
 * Engines list a field's atoms, so that we can tell which edits have survived a merge.
 */
export interface Atom {
  /** The edit that added it. */
  readonly edit: EditId;
  /** A letter's index in the text that this edit typed. 0 for all other atoms. */
  readonly index: number;
}

export const atomSchema = v.object({ edit: editIdSchema, index: integerBetween(0, MAX_TYPED_LENGTH) });

/** A fixed order of atoms, which isn't their order on the board. */
export function compareAtoms(a: Atom, b: Atom): number {
  if (a.edit !== b.edit) return a.edit < b.edit ? -1 : 1;
  return a.index - b.index;
}

export function atomKey({ edit, index }: Atom): string {
  return `${edit} ${index}`;
}

/** The atoms of `before` that aren't in `after`, in their order. */
export function missingFrom<Item extends Atom>(after: readonly Atom[], before: readonly Item[]): Item[] {
  // An edit leaves most of a long text alone, so identical objects are ruled out first: that's quicker than by key.
  const afterObjects = new Set(after);
  const candidates = before.filter((atom) => !afterObjects.has(atom));
  const afterKeys = new Set(candidates.length > 0 ? after.map(atomKey) : []);
  return candidates.filter((atom) => !afterKeys.has(atomKey(atom)));
}

/**
 * How a field has changed. An atom that is in both lists counts as unchanged. So an engine may list all atoms from
 * before the edit as removed, and all from after it as added: that's correct, but slow.
 */
export interface FieldDifference<Item extends Atom = Atom> {
  /** In the order that they had on the board. */
  readonly removed: readonly Item[];
  readonly added: readonly Item[];
}

/** What a local edit has done. `operation` is null if it changed nothing. */
export interface EditOutcome extends FieldDifference {
  readonly operation: EngineOperation | null;
}

/** What a field consists of now. */
export interface FieldContent {
  /** All concurrent values, the numbers that a counter adds up, the items, or the parts of a text. */
  readonly contents: readonly unknown[];
  /** An atom that appears twice is listed twice. The list may be computed lazily, so read it before the next edit. */
  readonly atoms: readonly Atom[];
  /**
   * The `atoms` that are stored but not displayed. If two people move a list item at once, it has two places, and only
   * one shows.
   */
  readonly hidden?: readonly Atom[];
  /** If the engine keeps whole versions side by side, the atoms of each. */
  readonly versions?: readonly (readonly Atom[])[];
  /** Groups of atoms from concurrent edits that conflict. By default, a `value` field's atoms are one group. */
  readonly conflictGroups?: readonly (readonly Atom[])[];
}

export interface BoardField extends FieldContent {
  readonly kind: FieldKind;
  readonly key: string;
}

/** What an engine is told about the node that it runs on. */
export interface EngineContext {
  readonly self: Replica;
  readonly wallClock: () => Milliseconds;
  /** In a replay of recorded edits, this is the author's hybrid logical time at the current edit, if it's known. */
  readonly hybridTime?: () => HybridTime | undefined;
}

export abstract class MergeEngine {
  abstract readonly name: EngineName;
  /** Every field that an edit has changed, keyed by its id (`fieldIdOf`). */
  readonly #touchedFields = new Map<string, Pick<BoardField, 'kind' | 'key'>>();

  /** Applies a local edit, and returns what other replicas need to repeat it. Null if it changes nothing. */
  apply(edit: Edit): EngineOperation | null {
    const operation = this.applyLocal(edit);
    if (operation !== null) this.#touch(edit.action);
    return operation;
  }

  /**
   * Like `apply`, but also says what the edit added and removed. This lists the whole field twice, so the engines
   * that run at every keystroke have a quicker way for texts.
   */
  applyWithDifference(edit: Edit): EditOutcome {
    const atoms = () => this.read(fieldIdOf(edit.action), fieldKindOf(edit.action)).atoms;
    const removed = atoms();
    const operation = this.apply(edit);
    return { operation, removed, added: atoms() };
  }

  /** Applies another replica's edit. Returns false, without any effect, if `operation` isn't valid for that edit. */
  receive(edit: Edit, operation: EngineOperation): boolean {
    const isValid = this.applyRemote(edit, operation);
    if (isValid) this.#touch(edit.action);
    return isValid;
  }

  /** Every field ever touched, even empty ones, sorted. */
  fields(): readonly BoardField[] {
    return this.#sortedFields.map(([field, { kind, key }]) => ({ kind, key, ...this.read(field, kind) }));
  }

  value(): BoardValue {
    const board = emptyBoard();
    for (const [field, { kind, key }] of this.#sortedFields)
      board[kind].set(key, displayValueOf(kind, this.read(field, kind)));
    return board;
  }

  /** In UTF-16 units. The engines that run at every keystroke know it without reading the text. */
  textLength(field: string): number {
    return this.read(field, 'text').contents.join('').length;
  }

  /** All letters or items that a text or list has ever had, in order. Only `CrdtEngine` knows them. */
  atomsWithTombstones(_field: string): readonly Atom[] {
    return [];
  }

  /** The size of everything visible: texts, items and values. */
  get contentBytes(): number {
    return encodedBytes(this.#sortedFields.map(([field, { kind }]) => this.#displayTextOf(field, kind)).join(''));
  }

  /** Whether `contentBytes` exceeds `bytes`. It only reads the texts if they're long enough to make a difference. */
  showsMoreThan(bytes: number): boolean {
    const unitCount = this.#sortedFields.reduce(
      (sum, [field, { kind }]) =>
        sum + (kind === 'text' ? this.textLength(field) : this.#displayTextOf(field, kind).length),
      0,
    );
    return MAX_HEADER_BYTES + MAX_UNIT_BYTES * unitCount > bytes && this.contentBytes > bytes;
  }

  conflicts(): readonly Conflict[] {
    return this.fields().flatMap(({ kind, key, atoms, conflictGroups = kind === 'value' ? [atoms] : [] }) =>
      conflictGroups
        .filter(({ length }) => length > 1)
        .map((group) => ({ kind, key, between: group.map(({ edit }) => edit).sort() })),
    );
  }

  /** Runs a function that receives several edits as one transaction, so that a library only cleans up once. */
  inTransaction<Result>(receive: () => Result): Result {
    return receive();
  }

  /**
   * How many removed letters and items the engine still remembers, to merge edits that come late. Null if it keeps its
   * whole history instead.
   */
  get tombstoneCount(): number | null {
    return null;
  }

  /** Frees what a library holds in WebAssembly's memory. The engine can't be used afterwards. */
  dispose(): void {}

  /** The size of the saved document. Only libraries have one: our own engines are rebuilt from edits. */
  savedBytes?(): number;

  /** @param field its id, from `fieldIdOf` */
  abstract read(field: string, kind: FieldKind): FieldContent;
  protected abstract applyLocal(edit: Edit): EngineOperation | null;
  protected abstract applyRemote(edit: Edit, operation: EngineOperation): boolean;

  get #sortedFields() {
    return [...this.#touchedFields].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  #displayTextOf(field: string, kind: FieldKind): string {
    return [displayValueOf(kind, this.read(field, kind))].flat().join('');
  }

  #touch(action: BoardAction): void {
    const field = fieldIdOf(action);
    if (!this.#touchedFields.has(field)) this.#touchedFields.set(field, { kind: fieldKindOf(action), key: action.key });
  }
}

/** An encoded string has a header with its length, and then UTF-8 for each of its UTF-16 units. */
const MAX_HEADER_BYTES = 5;
const MAX_UNIT_BYTES = 3;

export const EMPTY_CONTENT: FieldContent = { contents: [], atoms: [] };

export function emptyBoard() {
  return { value: new Map(), counter: new Map(), set: new Map(), text: new Map(), list: new Map() };
}

/** The value that people see for a field of this kind. */
function displayValueOf(kind: FieldKind, { contents }: FieldContent) {
  switch (kind) {
    case 'value': {
      const values = contents.map((value) => (isScalar(value) ? value : null));
      return values.length === 1 ? values[0] : values.sort(compareScalars);
    }
    case 'counter':
      return contents.reduce((sum: number, increment) => sum + (Number(increment) || 0), 0);
    case 'set':
      return [...new Set(contents.map(String))].sort();
    case 'text':
      return contents.join('');
    case 'list':
      return contents.map(String);
  }
}

/** Sorts by type (`TYPE_ORDER`), and then by value, so that all nodes list concurrent values alike. */
function compareScalars(a: Scalar, b: Scalar): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  const rank = (scalar: Scalar) => TYPE_ORDER.indexOf(scalar === null ? 'null' : typeof scalar);
  return rank(a) - rank(b) || (String(a) < String(b) ? -1 : 1);
}

const TYPE_ORDER = ['null', 'boolean', 'number', 'string'];

function isScalar(value: unknown): value is Scalar {
  return value === null || TYPE_ORDER.includes(typeof value);
}

/** Clamps an action's positions to the field, as some libraries require. Null if the action would do nothing. */
export function clampToField(action: BoardAction, engine: MergeEngine): BoardAction | null {
  const [field, kind] = [fieldIdOf(action), fieldKindOf(action)];
  const { contents } = kind === 'set' || kind === 'list' ? engine.read(field, kind) : EMPTY_CONTENT;
  const length = kind === 'text' ? engine.textLength(field) : contents.length;
  switch (action.do) {
    case 'remove':
      return contents.includes(action.item) ? action : null;
    case 'type':
    case 'insert':
      return { ...action, position: Math.min(action.position, length) };
    case 'erase':
      return action.position < length ? { ...action, count: Math.min(action.count, length - action.position) } : null;
    case 'drop':
      return action.position < length ? action : null;
    case 'move': {
      const to = Math.min(action.to, length - 1);
      return action.from < length && action.from !== to ? { ...action, to } : null;
    }
    default:
      return action;
  }
}

/** The ids of the edits whose items or values are visible in a field. */
export function editsIn(engine: MergeEngine, kind: FieldKind, key: string): ReadonlySet<EditId> {
  return new Set(engine.read(fieldId({ kind, key }), kind).atoms.map(({ edit }) => edit));
}

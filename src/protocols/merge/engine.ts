import * as v from 'valibot';
import type { HybridTime } from '../../node/clocks/hybrid.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { decodeBody, encodedBytes } from '../../node/wire/frame.ts';
import {
  fieldOf,
  integer,
  editIdSchema,
  kindOf,
  MAX_TYPED_LENGTH,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Replica,
  type Scalar,
} from './edit.ts';

/**
 * The contract of a merge engine: one replica of the board, with one rule for concurrent edits. The
 * log gives it each edit once, after everything its author had seen. All engines pass one suite
 * (`test/compliance/merge-engine.ts`). README.md has MERGE-1 to MERGE-10.
 */

/** A node's board can run these. Usually it runs two: last write wins, and one CRDT. */
export const ENGINES = ['lww', 'lww-hybrid', 'siblings', 'crdt', 'yjs', 'automerge'] as const;
export type BoardEngineName = (typeof ENGINES)[number];

/** The additional engines only run in a page that compares them (`replay.ts`), so they cost a class nothing. */
export const ALL_ENGINES = [...ENGINES, 'lww-paragraph', 'yjs-read-write', 'loro'] as const;
export type EngineName = (typeof ALL_ENGINES)[number];

/** What other replicas need besides the edit. */
export type EngineOperation = Uint8Array;

/** A value can be several concurrent ones. Fields that nobody has touched are missing. */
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
 * The smallest piece that an edit adds to the board, or removes. `index` counts the characters
 * typed; otherwise it's 0.
 */
export interface Atom {
  readonly edit: EditId;
  readonly index: number;
}

export const atomSchema = v.object({ edit: editIdSchema, index: integer(0, MAX_TYPED_LENGTH) });

/** A fixed order of atoms, which isn't their order on the board. */
export function compareAtoms(a: Atom, b: Atom): number {
  if (a.edit !== b.edit) return a.edit < b.edit ? -1 : 1;
  return a.index - b.index;
}

export function atomKey({ edit, index }: Atom): string {
  return `${edit} ${index}`;
}

/** Those of `had` that aren't among `has`, in their order. */
export function missingFrom<Item extends Atom>(has: readonly Atom[], had: readonly Item[]): Item[] {
  // An edit leaves most of a long text alone, and comparing objects is quick.
  const same = new Set(has);
  const changed = had.filter((atom) => !same.has(atom));
  const here = new Set(changed.length > 0 ? has.map(atomKey) : []);
  return changed.filter((atom) => !here.has(atomKey(atom)));
}

/**
 * How a field has changed. An atom that is in both lists counts as unchanged. So an engine may list all atoms from
 * before the edit as removed, and all from after it as added: that's correct, but slow.
 */
export interface Difference<Item extends Atom = Atom> {
  /** In the order that they had on the board. */
  readonly removed: readonly Item[];
  readonly added: readonly Item[];
}

/** What a local edit has done. */
export interface EditOutcome extends Difference {
  readonly operation: EngineOperation | null;
}

/** What a field consists of now. */
export interface Content {
  /** All concurrent values, the numbers that a counter adds up, the items, or the parts of a text. */
  readonly contents: readonly unknown[];
  /**
   * An atom that appears twice is listed twice. An engine may compute the list lazily, so read it before the next edit.
   */
  readonly atoms: readonly Atom[];
  /** Those of `atoms` that are kept, but not shown: the other places of an item that two people have moved. */
  readonly hidden?: readonly Atom[];
  /** If the engine keeps whole versions side by side, the atoms of each. */
  readonly versions?: readonly (readonly Atom[])[];
  /** Groups of concurrent edits that compete. By default, these are the atoms of a value. */
  readonly rivals?: readonly (readonly Atom[])[];
}

export interface BoardField extends Content {
  readonly kind: FieldKind;
  readonly key: string;
}

export interface EngineWorld {
  readonly self: Replica;
  readonly wallClock: () => Milliseconds;
  /** In a replay: what the author's hybrid clock read at the edit that is being made, if that's known. */
  readonly hybridTime?: () => HybridTime | undefined;
}

export abstract class MergeEngine {
  abstract readonly name: EngineName;
  /** Every field that an edit has changed, keyed by `fieldOf`. */
  private readonly touched = new Map<string, Pick<BoardField, 'kind' | 'key'>>();

  /**
   * Applies a local edit, and returns what the other replicas need to do the same. Null if it
   * changes nothing, such as erasing from an empty text.
   */
  apply(edit: Edit): EngineOperation | null {
    const operation = this.applyLocal(edit);
    if (operation !== null) this.touch(edit.action);
    return operation;
  }

  /**
   * Like `apply`, but also says what the edit added and removed. This lists the whole field twice, so the engines
   * that run at every keystroke have a quicker way for texts.
   */
  applyWithDifference(edit: Edit): EditOutcome {
    const atoms = () => this.read(fieldOf(edit.action), kindOf(edit.action)).atoms;
    const removed = atoms();
    const operation = this.apply(edit);
    return { operation, removed, added: atoms() };
  }

  /**
   * Applies another replica's edit. Returns false, without any effect, if this isn't a valid operation of this engine
   * for this edit.
   */
  receive(edit: Edit, operation: EngineOperation): boolean {
    const isValid = this.applyRemote(edit, operation);
    if (isValid) this.touch(edit.action);
    return isValid;
  }

  /** Every field ever touched, even empty ones, sorted. */
  fields(): readonly BoardField[] {
    return this.sorted.map(([field, { kind, key }]) => ({ kind, key, ...this.read(field, kind) }));
  }

  value(): BoardValue {
    const board = emptyBoard();
    for (const [field, { kind, key }] of this.sorted) board[kind].set(key, shown(kind, this.read(field, kind)));
    return board;
  }

  /** In UTF-16 units. The engines that run at every keystroke know it without reading the text. */
  textLength(field: string): number {
    return this.read(field, 'text').contents.join('').length;
  }

  /** All letters or items that a text or list has ever had, in order. Only our CRDTs know them. */
  everyPlace(_field: string): readonly Atom[] {
    return [];
  }

  /** The size of everything visible: texts, items and values. */
  get contentBytes(): number {
    return encodedBytes(this.sorted.map(([field, { kind }]) => this.shownAsText(field, kind)).join(''));
  }

  /** Whether `contentBytes` exceeds `bytes`. It only reads the texts if they're long enough to make a difference. */
  showsMoreThan(bytes: number): boolean {
    const units = this.sorted.reduce(
      (sum, [field, { kind }]) =>
        sum + (kind === 'text' ? this.textLength(field) : this.shownAsText(field, kind).length),
      0,
    );
    return MAX_HEADER_BYTES + MAX_UNIT_BYTES * units > bytes && this.contentBytes > bytes;
  }

  conflicts(): readonly Conflict[] {
    return this.fields().flatMap(({ kind, key, atoms, rivals = kind === 'value' ? [atoms] : [] }) =>
      rivals
        .filter(({ length }) => length > 1)
        .map((group) => ({ kind, key, between: group.map(({ edit }) => edit).sort() })),
    );
  }

  /** Runs `receive` as one transaction, for libraries that would clean up after each edit. */
  inTransaction<Result>(receive: () => Result): Result {
    return receive();
  }

  /**
   * How many removed letters and items it still keeps a trace of, to merge edits that come late. Null if it keeps its
   * whole history instead.
   */
  get tombstones(): number | null {
    return null;
  }

  /** Frees what a library holds in WebAssembly's memory. The engine can't be used afterwards. */
  dispose(): void {}

  /** The size of the saved document. Only libraries have one: our own engines are rebuilt from edits. */
  savedBytes?(): number;

  /** @param field from `fieldOf` */
  abstract read(field: string, kind: FieldKind): Content;
  protected abstract applyLocal(edit: Edit): EngineOperation | null;
  protected abstract applyRemote(edit: Edit, operation: EngineOperation): boolean;

  private get sorted() {
    return [...this.touched].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  private shownAsText(field: string, kind: FieldKind): string {
    return [shown(kind, this.read(field, kind))].flat().join('');
  }

  private touch(action: BoardAction): void {
    const field = fieldOf(action);
    if (!this.touched.has(field)) this.touched.set(field, { kind: kindOf(action), key: action.key });
  }
}

/** An encoded string has a header with its length, and then UTF-8 for each of its UTF-16 units. */
const MAX_HEADER_BYTES = 5;
const MAX_UNIT_BYTES = 3;

export const NOTHING: Content = { contents: [], atoms: [] };

export function emptyBoard() {
  return { value: new Map(), counter: new Map(), set: new Map(), text: new Map(), list: new Map() };
}

/** The value that people see for a field of this kind. */
function shown(kind: FieldKind, { contents }: Content) {
  switch (kind) {
    case 'value': {
      const values = contents.map((value) => (isScalar(value) ? value : null));
      return values.length === 1 ? values[0] : values.sort(compareScalars);
    }
    case 'counter':
      return contents.reduce((sum: number, by) => sum + (Number(by) || 0), 0);
    case 'set':
      return [...new Set(contents.map(String))].sort();
    case 'text':
      return contents.join('');
    case 'list':
      return contents.map(String);
  }
}

/** Numbers before texts, and 9 before 10: the same order at all nodes. */
function compareScalars(a: Scalar, b: Scalar): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  const rank = (scalar: Scalar) => RANKS.indexOf(scalar === null ? 'null' : typeof scalar);
  return rank(a) - rank(b) || (String(a) < String(b) ? -1 : 1);
}

const RANKS = ['null', 'boolean', 'number', 'string'];

function isScalar(value: unknown): value is Scalar {
  return value === null || RANKS.includes(typeof value);
}

/**
 * Clamps an action's positions to the field, for libraries that only accept positions that exist. Null if there's
 * nothing to do.
 */
export function fitted(action: BoardAction, engine: MergeEngine): BoardAction | null {
  const [field, kind] = [fieldOf(action), kindOf(action)];
  const { contents } = kind === 'set' || kind === 'list' ? engine.read(field, kind) : NOTHING;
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

/** Reads what `encodeBody` has written, or returns null if it doesn't fit the schema. */
export function readerOf<Content>(
  schema: v.GenericSchema<unknown, Content>,
): (operation: EngineOperation) => Content | null {
  return (operation) => {
    const body = decodeBody(operation);
    if (!body.ok) return null;
    const parsed = v.safeParse(schema, body.value, { abortEarly: true });
    return parsed.success ? parsed.output : null;
  };
}

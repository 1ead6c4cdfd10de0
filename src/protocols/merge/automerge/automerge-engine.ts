import type * as Automerge from '@automerge/automerge/slim';
import { encodeBody } from '../../../node/wire/frame.ts';
import {
  clampToField,
  MergeEngine,
  EMPTY_CONTENT,
  type Atom,
  type FieldContent,
  type EngineContext,
  type EngineOperation,
  type EditOutcome,
  type FieldDifference,
} from '../engine.ts';
import { escaped, escaperOf, escapeForLibrary, SurrogatePlaceholders, unescaped, unescapedValue } from '../escaping.ts';
import {
  fieldIdOf,
  editIdOf,
  fieldKindOf,
  hasSeenId,
  MAX_ERASED_LENGTH,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Scalar,
} from '../edit.ts';
import { replicaKeyOf, type ReplicaKey } from '../../../node/replica.ts';
import { unpackedSizeOf } from './unpacked-size.ts';

/**
 * Automerge is a megabyte of WebAssembly, so it's only loaded when a lesson needs it. The engine's constructor is given
 * the library, already initialised.
 */
export type AutomergeLibrary = typeof Automerge;

type DecodedChange = ReturnType<AutomergeLibrary['decodeChange']>;

/** The Automerge document: each field under its escaped id. A set is a map of its items. */
type BoardDocument = { [field: string]: unknown };

/** Another replica's edit, with its Automerge change as bytes (`operation`) and decoded. */
interface ReceivedEdit {
  readonly edit: Edit;
  readonly operation: EngineOperation;
  readonly change: DecodedChange;
}

/** Automerge's id for the document's root object. */
const ROOT = '_root';

/**
 * The most fields that one replica may write in. Every change copies the document's root, which has all fields, so a
 * thousand new ones would hold up each node for seconds. The limit is for each replica, because all nodes must decide
 * alike, in whatever order the edits come.
 */
export const MAX_FIELDS_PER_REPLICA = 64;

/** Automerge finds a text by a path with slashes, so a text's name must not have any. Other fields may keep theirs. */
const escapedTextName = escaperOf(/\//);

/**
 * Keeps one replica of the shared board in Automerge, as any application would. The board consists of fields: values,
 * counters, sets, texts and lists. An edit's operation, which other replicas get, is an Automerge change. All
 * concurrent values are kept.
 *
 * Beside the document, the engine tracks atoms: for each letter, item, value and increment, the edit that added it.
 * Atoms show which edits have survived a merge.
 */
export class AutomergeEngine extends MergeEngine {
  readonly name = 'automerge';
  readonly #automerge: AutomergeLibrary;
  readonly #actor: string;
  /** Null until `doc` is first used. */
  #currentDoc: Automerge.Doc<BoardDocument> | null = null;
  /** All accepted changes, from which a corrupted document is rebuilt. */
  readonly #changes: Uint8Array[] = [];
  /** The edits that wrote values and items of sets, by Automerge's operation id. */
  readonly #editsByOperation = new Map<string, EditId>();
  /** The edit that made each change, by the change's hash. Null for a change that creates a field's object. */
  readonly #editByHash = new Map<string, EditId | null>();
  /** By actor: the hashes of its changes. One that repeats a number would corrupt the document. */
  readonly #hashesByActor = new Map<string, Set<string>>();
  /**
   * Edits of texts that the document doesn't have yet, or null outside `inTransaction`. Automerge reads a whole text
   * whenever it receives changes, however few, so it's given all edits of one message at once.
   */
  #deferredEdits: ReceivedEdit[] | null = null;
  /** The atoms of texts, lists and counters, by the field's name in the document. */
  readonly #atoms = new Map<string, Atom[]>();
  /** The document's texts have a placeholder for each half of an emoji. This puts the real ones back. */
  readonly #placeholders = new SurrogatePlaceholders();
  /** The fields in which each replica has written. */
  readonly #fieldsByAuthor = new Map<ReplicaKey, Set<string>>();
  /** What the latest edit did to the atoms of its text or list. */
  #latestDifference: FieldDifference = { removed: [], added: [] };

  constructor({ self }: Pick<EngineContext, 'self'>, automerge: AutomergeLibrary) {
    super();
    this.#automerge = automerge;
    this.#actor = actorIdOf(replicaKeyOf(self));
  }

  /**
   * The document is created at its first use, because a broken library can throw here too, and the wrapper that catches
   * an engine's errors (`GuardedEngine`) doesn't cover its constructor.
   */
  get #doc(): Automerge.Doc<BoardDocument> {
    return (this.#currentDoc ??= this.#automerge.init({ actor: this.#actor }));
  }

  override savedBytes(): number {
    return this.#automerge.save(this.#doc).length;
  }

  override dispose(): void {
    if (this.#currentDoc) this.#automerge.free(this.#currentDoc);
  }

  override inTransaction<Result>(receive: () => Result): Result {
    this.#deferredEdits = [];
    try {
      return receive();
    } finally {
      this.#flush();
      this.#deferredEdits = null;
    }
  }

  override read(field: string, kind: FieldKind): FieldContent {
    this.#flush();
    const name = escapedName(field, kind);
    const stored = this.#doc[name];
    if (stored === undefined) return EMPTY_CONTENT;
    if (kind === 'value') return this.#valuesAt(ROOT, name);
    if (kind === 'set') {
      const items = Object.keys(stored as object).sort();
      return {
        // Each key begins with the prefix that `itemKey` has added.
        contents: items.map((item) => unescaped(item.slice(1))),
        atoms: items.flatMap((item) => this.#valuesAt(objectIdOf(name), item).atoms),
      };
    }
    const atoms = [...this.#atomsOf(name)];
    if (kind === 'text') return { contents: [this.#placeholders.restored(stored as string, () => atoms)], atoms };
    const contents = kind === 'list' ? (stored as unknown[]).map((item) => unescaped(String(item))) : [stored];
    return { contents, atoms };
  }

  override textLength(field: string): number {
    this.#flush();
    return (this.#doc[escapedTextName(field)] as string | undefined)?.length ?? 0;
  }

  /** Applies a local edit, and also returns the atoms that it removed and added. */
  override applyWithDifference(edit: Edit): EditOutcome {
    if (fieldKindOf(edit.action) !== 'text') return super.applyWithDifference(edit);
    const operation = this.apply(edit);
    return { operation, ...(operation === null ? { removed: [], added: [] } : this.#latestDifference) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const automerge = this.#automerge;
    this.#flush();
    const action = clampToField(edit.action, this);
    if (action === null || !this.#admitField(edit)) return null;
    this.#createFieldObject(action);
    // Automerge only stores whole seconds, and nothing depends on them.
    const options = { time: Math.floor(edit.wallClockMs / 1_000), patchCallback: this.#trackAtoms(edit) };
    this.#currentDoc = automerge.change(
      this.#doc,
      options,
      (draft) => void applyAction(automerge, draft, escapeForLibrary(action)),
    );
    const change = automerge.getLastLocalChange(this.#doc)!;
    this.#changes.push(change);
    // A local change depends on all earlier ones, so it's the only head.
    this.#recordAuthorship(edit, automerge.getHeads(this.#doc)[0]!, () => automerge.decodeChange(change));
    return change;
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    if (!this.#admitField(edit)) return false;
    const change = readChange(this.#automerge, edit.action, operation);
    // No change that creates a field's object is ever sent, so each replica makes it itself.
    this.#createFieldObject(edit.action);
    if (change === null || !this.#isApplicable(edit, change)) return false;
    const received = { edit, operation, change };
    // A field's first edit is applied at once, because its success decides whether the field is on the board.
    if (
      this.#deferredEdits &&
      fieldKindOf(edit.action) === 'text' &&
      this.#atomsOf(documentKeyOf(edit.action)).length > 0
    ) {
      this.#deferredEdits.push(received);
      this.#recordAuthorship(edit, change.hash, () => change);
      return true;
    }
    this.#flush();
    return this.#applyReceived(received);
  }

  /** Adds the edit's field to those that its author has written in. False if the author has too many already. */
  #admitField({ author, action }: Edit): boolean {
    const fields = this.#fieldsByAuthor.get(replicaKeyOf(author)) ?? new Set<string>();
    this.#fieldsByAuthor.set(replicaKeyOf(author), fields);
    if (fields.size < MAX_FIELDS_PER_REPLICA) fields.add(fieldIdOf(action));
    return fields.has(fieldIdOf(action));
  }

  /** Gives the document the edits of texts that have been put off. */
  #flush(): void {
    const deferredEdits = this.#deferredEdits?.splice(0) ?? [];
    if (deferredEdits.length === 0 || this.#applyTextEdits(deferredEdits)) return;
    // One of the waiting changes is forged. Adding them one by one shows which.
    for (const { change } of deferredEdits) {
      this.#editByHash.delete(change.hash);
      this.#hashesByActor.get(change.actor)!.delete(change.hash);
    }
    for (const received of deferredEdits) this.#applyReceived(received);
  }

  #applyReceived(received: ReceivedEdit): boolean {
    const { edit, operation, change } = received;
    // A change on which it depends may have been dropped since it came.
    if (!this.#isApplicable(edit, change)) return false;
    const isText = fieldKindOf(edit.action) === 'text';
    if (!(isText ? this.#applyTextEdits([received]) : this.#applyChanges([operation], this.#trackAtoms(edit))))
      return false;
    this.#recordAuthorship(edit, change.hash, () => change);
    return true;
  }

  /**
   * Applies changes to texts in one go, and updates their atoms. Automerge's patches don't say which change a new
   * letter is from, so new letters first get a placeholder atom. Then each letter's cursor, which is the id of its
   * operation, gives the real one.
   */
  #applyTextEdits(edits: readonly ReceivedEdit[]): boolean {
    const automerge = this.#automerge;
    const placeholderAtom: Atom = { edit: editIdOf(edits[0]!.edit), index: 0 };
    const fields = new Set<string>();
    const isAdded = this.#applyChanges(
      edits.map(({ operation }) => operation),
      (patches) => {
        for (const patch of patches) {
          const [field, position] = patch.path as [string, number];
          fields.add(field);
          if (patch.action === 'del') this.#atomsOf(field).splice(position, patch.length ?? 1);
          if (patch.action === 'splice')
            insertCopies(this.#atomsOf(field), position, patch.value.length, placeholderAtom);
        }
      },
    );
    if (!isAdded) return false;

    const atomsByOperation = new Map(edits.flatMap(atomsByOperationOf));
    for (const field of fields) {
      const atoms = this.#atomsOf(field);
      for (
        let position = atoms.indexOf(placeholderAtom);
        position !== -1;
        position = atoms.indexOf(placeholderAtom, position + 1)
      )
        for (const [unit, atom] of (
          atomsByOperation.get(automerge.getCursor(this.#doc, [field], position)) ?? []
        ).entries())
          atoms[position + unit] = atom;
    }
    return true;
  }

  /** All concurrent values under a key, and who wrote them. */
  #valuesAt(object: string, key: string): FieldContent {
    const values = this.#automerge.getBackend(this.#doc).getAll(object, key);
    return {
      // Each is [type, value, operation id].
      contents: values.map(([, value]) => unescapedValue(value)),
      atoms: values.map((value) => ({ edit: this.#editsByOperation.get(value.at(-1) as string)!, index: 0 })),
    };
  }

  /**
   * Creates a field's missing object, by a change that is identical at every replica. Otherwise two replicas that start
   * at once would create two objects, and Automerge would only show one.
   */
  #createFieldObject(action: BoardAction): void {
    const field = documentKeyOf(action);
    if (this.#doc[field] !== undefined || action.do === 'set') return;
    const creation = creationChangeOf(this.#automerge, field, fieldKindOf(action));
    this.#applyChanges([creation]);
    this.#editByHash.set(this.#automerge.decodeChange(creation).hash, null);
  }

  /** Adds all of these changes, or none. */
  #applyChanges(newChanges: Uint8Array[], patchCallback?: Automerge.PatchCallback<BoardDocument>): boolean {
    const automerge = this.#automerge;
    const changes = this.#changes;
    try {
      [this.#currentDoc] = automerge.applyChanges(this.#doc, newChanges, patchCallback && { patchCallback });
    } catch {
      // A readable change contradicted its author's other changes and corrupted the document, which must be rebuilt.
      [this.#currentDoc] = automerge.applyChanges(automerge.init<BoardDocument>({ actor: this.#actor }), changes);
      return false;
    }
    for (const change of newChanges) changes.push(change);
    return true;
  }

  /**
   * Whether a change can be applied: it's the next one of the edit's author, only depends on changes that the author had
   * seen, and only touches the edit's field. One that inserts an item does nothing else.
   */
  #isApplicable({ author, action, seen }: Edit, { actor, seq, hash, deps, ops }: DecodedChange): boolean {
    const field = documentKeyOf(action);
    const isInField = ({ obj, key }: DecodedChange['ops'][number]) =>
      action.do === 'set' || action.do === 'increment' ? obj === ROOT && key === field : obj === objectIdOf(field);
    const isSeen = (dep: string) => {
      const id = this.#editByHash.get(dep);
      return id === null || (id !== undefined && hasSeenId(seen, id));
    };
    return (
      actor === actorIdOf(replicaKeyOf(author)) &&
      seq === (this.#hashesByActor.get(actor)?.size ?? 0) + 1 &&
      deps.every(isSeen) &&
      !this.#editByHash.has(hash) &&
      ops.every(isInField) &&
      (action.do !== 'insert' || ops.every((op) => 'insert' in op && op.insert === true)) &&
      (fieldKindOf(action) !== 'text' || ops.every((op) => op.action === 'del' || insertedLetterOf(op) !== ''))
    );
  }

  /** Returns a patch callback that does to a field's atoms what Automerge does to its text or list. */
  #trackAtoms(edit: Edit): Automerge.PatchCallback<BoardDocument> {
    const id = editIdOf(edit);
    const atoms = this.#atomsOf(documentKeyOf(edit.action));
    const [removed, added]: [Atom[], Atom[]] = [[], []];
    this.#latestDifference = { removed, added };
    return (patches) => {
      for (const patch of patches) {
        const position = Number(patch.path[1]);
        const inserted = patch.action === 'splice' ? patch.value : patch.action === 'insert' ? patch.values : [];
        const removedCount = patch.action === 'del' ? (patch.length ?? 1) : 0;
        const newAtoms = Array.from({ length: inserted.length }, (_, offset) => ({
          edit: id,
          index: added.length + offset,
        }));
        for (const atom of atoms.splice(position, removedCount, ...newAtoms)) removed.push(atom);
        added.push(...newAtoms);
      }
    };
  }

  #atomsOf(field: string): Atom[] {
    const atoms = this.#atoms.get(field) ?? [];
    this.#atoms.set(field, atoms);
    return atoms;
  }

  /**
   * Remembers which edit made a change, and the values that it wrote.
   * @param decode is only called when needed, because it's slow and texts don't need it
   */
  #recordAuthorship(edit: Edit, hash: string, decode: () => DecodedChange): void {
    const { action } = edit;
    const id = editIdOf(edit);
    this.#editByHash.set(hash, id);
    const actor = actorIdOf(replicaKeyOf(edit.author));
    this.#hashesByActor.set(actor, (this.#hashesByActor.get(actor) ?? new Set<string>()).add(hash));
    this.#placeholders.remember(edit);
    if (action.do === 'set' || action.do === 'add') {
      const { ops, startOp } = decode();
      for (const offset of ops.keys()) this.#editsByOperation.set(`${startOp + offset}@${actor}`, id);
    }
    // A counter only stores the sum of its increments, not who made them.
    if (action.do === 'increment') {
      const atoms = this.#atomsOf(documentKeyOf(action));
      atoms.push({ edit: id, index: 0 });
      atoms.sort((a, b) => (a.edit < b.edit ? -1 : 1));
    }
  }
}

function escapedName(field: string, kind: FieldKind): string {
  return kind === 'text' ? escapedTextName(field) : escaped(field);
}

/** The name that an action's field has in the document. */
function documentKeyOf(action: BoardAction): string {
  return escapedName(fieldIdOf(action), fieldKindOf(action));
}

/** What an operation inserts into a text. Empty if it does anything else. */
function insertedLetterOf(op: DecodedChange['ops'][number]): string {
  return op.action === 'set' && 'insert' in op && op.insert && typeof op.value === 'string' ? op.value : '';
}

/** The atoms of each letter that an edit typed, by the id of its operation: one for each UTF-16 unit. */
function atomsByOperationOf({ edit, change }: ReceivedEdit): [string, Atom[]][] {
  const id = editIdOf(edit);
  let index = 0;
  return change.ops.map((op, offset) => [
    `${change.startOp + offset}@${change.actor}`,
    Array.from({ length: insertedLetterOf(op).length }, () => ({ edit: id, index: index++ })),
  ]);
}

/** Inserts in slices, because `splice` can't take as many arguments as a long text has letters. */
function insertCopies<Item>(list: Item[], position: number, count: number, item: Item): void {
  const sliceLength = 1_000;
  for (let insertedCount = 0; insertedCount < count; insertedCount += sliceLength)
    list.splice(position, 0, ...new Array<Item>(Math.min(sliceLength, count - insertedCount)).fill(item));
}

/** The action must change something, and its positions must exist (see `clampToField`). */
function applyAction(automerge: AutomergeLibrary, draft: BoardDocument, action: BoardAction): unknown {
  const field = documentKeyOf(action);
  // Reading a text from a draft would rebuild all of it.
  const list = (fieldKindOf(action) === 'list' ? draft[field] : []) as unknown[];
  switch (action.do) {
    case 'set':
      return overwrite(draft, field, toAutomergeValue(automerge, action.value));
    case 'increment':
      return (draft[field] as Automerge.Counter).increment(action.by);
    case 'add':
      return overwrite(draft[field] as BoardDocument, itemKey(action.item), true);
    case 'remove':
      return delete (draft[field] as BoardDocument)[itemKey(action.item)];
    case 'type':
      return automerge.splice(draft, [field], action.position, 0, action.text);
    case 'erase':
      return automerge.splice(draft, [field], action.position, action.count);
    case 'insert':
      return automerge.insertAt(list, action.position, new automerge.ImmutableString(action.item));
    case 'drop':
      return automerge.deleteAt(list, action.position);
    case 'move': {
      const item = new automerge.ImmutableString(String(list[action.from]));
      automerge.deleteAt(list, action.from);
      return automerge.insertAt(list, action.to, item);
    }
  }
}

/** The map key for an item of a set. It has a prefix, because Automerge refuses the key `__proto__`. */
function itemKey(item: string): string {
  return `=${item}`;
}

/**
 * Wraps a value, because Automerge would treat plain strings as shared texts, and large numbers as integers that
 * JavaScript can't read.
 */
function toAutomergeValue(automerge: AutomergeLibrary, value: Scalar): unknown {
  if (typeof value === 'string') return new automerge.ImmutableString(value);
  if (typeof value === 'number' && !Number.isSafeInteger(value)) return new automerge.Float64(value);
  return value;
}

/** Deletes the old value first, or Automerge would ignore a deliberate write of the same value. */
function overwrite(draft: BoardDocument, key: string, value: unknown): void {
  if (draft[key] !== undefined) delete draft[key];
  draft[key] = value;
}

/**
 * The change that creates a field's empty object. Its actor and time only depend on the field, so every replica makes
 * the same bytes.
 */
export function creationChangeOf(automerge: AutomergeLibrary, field: string, kind: FieldKind): Uint8Array {
  const empty = automerge.init<BoardDocument>({ actor: actorIdOf(field) });
  const created = automerge.change(empty, { time: 0 }, (doc) => {
    doc[field] = { value: null, counter: new automerge.Counter(0), set: {}, text: '', list: [] }[kind];
  });
  const change = automerge.getLastLocalChange(created)!;
  automerge.free(created);
  return change;
}

/** Automerge's id for a field's object, which is the first operation of the actor in `creationChangeOf`. */
function objectIdOf(field: string): string {
  return `1@${actorIdOf(field)}`;
}

/**
 * Null for an invalid or damaged change. Automerge itself throws halfway through, and ignores the checksum. Null also if
 * it unpacks to much more than its size: only erased letters take no bytes, and no key is named more than twice.
 */
function readChange(
  automerge: AutomergeLibrary,
  action: BoardAction,
  operation: EngineOperation,
): DecodedChange | null {
  const erasedCount = action.do === 'erase' ? Math.min(action.count, MAX_ERASED_LENGTH) : 0;
  try {
    if (unpackedSizeOf(operation) > 2 * operation.length + erasedCount) return null;
    const change = automerge.decodeChange(operation);
    // A change begins with four magic bytes, followed by the first four bytes of its hash.
    const checksum = operation.slice(4, 8);
    return change.hash.startsWith(hex(checksum)) ? change : null;
  } catch {
    return null;
  }
}

/** An Automerge actor id, for a replica's key or for the name of the field whose object the actor creates. */
export function actorIdOf(name: string): string {
  return hex(encodeBody(name));
}

function hex(bytes: Iterable<number>): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

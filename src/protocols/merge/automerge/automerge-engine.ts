import type * as Automerge from '@automerge/automerge/slim';
import { encodeBody } from '../../../node/wire/frame.ts';
import {
  fitted,
  MergeEngine,
  NOTHING,
  type Atom,
  type Content,
  type EngineWorld,
  type EngineOperation,
  type EditOutcome,
  type Difference,
} from '../engine.ts';
import { escaped, escaperOf, forLibrary, StandIns, unescaped, unescapedValue } from '../escaping.ts';
import {
  fieldOf,
  idOf,
  keyOf,
  kindOf,
  knowsId,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type ReplicaKey,
  type Scalar,
} from '../edit.ts';

/**
 * Automerge is a megabyte of WebAssembly, so it's only loaded when a lesson needs it. The engine's constructor is given
 * the library, already initialised.
 */
export type AutomergeLibrary = typeof Automerge;

type DecodedChange = ReturnType<AutomergeLibrary['decodeChange']>;

/** The board: each field by its name. A set is a map of its items. */
type Draft = { [field: string]: unknown };

/** Another replica's edit. */
interface Received {
  readonly edit: Edit;
  readonly operation: EngineOperation;
  readonly change: DecodedChange;
}

const ROOT = '_root';

/**
 * Every change copies the document's root, which has all fields, so a thousand new ones would hold up each classmate for
 * seconds. The limit is for each replica, because all of them must decide alike, in whatever order the edits come.
 */
export const MAX_FIELDS_PER_REPLICA = 64;

/** Automerge finds a text by a path with slashes. Stored boards have slashes in the names of their other fields. */
const escapedTextName = escaperOf(/\//);

/**
 * Automerge, used as in any application: an operation is its change. For concurrent values, it
 * shows one and keeps both. README.md has AUTOMERGE-1 to AUTOMERGE-8.
 */
export class AutomergeEngine extends MergeEngine {
  readonly name = 'automerge';
  private readonly automerge: AutomergeLibrary;
  private readonly actor: string;
  /** Null until `doc` is first used. */
  private opened: Automerge.Doc<Draft> | null = null;
  /** All accepted changes, from which a corrupted document is rebuilt. */
  private readonly changes: Uint8Array[] = [];
  /** The edits that wrote values and items of sets, by Automerge's operation id. */
  private readonly writers = new Map<string, EditId>();
  /** The edit that made each change, by the change's hash. Null for a change that creates a field's object. */
  private readonly editByHash = new Map<string, EditId | null>();
  /**
   * Edits of texts that the document doesn't have yet, or null outside `inTransaction`. Automerge reads a whole text
   * whenever it receives changes, however few, so it gets all of a message at once.
   */
  private waiting: Received[] | null = null;
  /** The atoms of texts, lists and counters, by the field's name in the document. */
  private readonly atoms = new Map<string, Atom[]>();
  private readonly standIns = new StandIns();
  /** The fields in which each replica has written. */
  private readonly fieldsByAuthor = new Map<ReplicaKey, Set<string>>();
  /** What the latest edit did to the atoms of its text or list. */
  private latest: Difference = { removed: [], added: [] };

  constructor({ self }: Pick<EngineWorld, 'self'>, automerge: AutomergeLibrary) {
    super();
    this.automerge = automerge;
    this.actor = actorOf(keyOf(self));
  }

  /**
   * The document is created at its first use, because a broken library can throw here too, and `GuardedEngine` can't
   * catch errors of a constructor.
   */
  private get doc(): Automerge.Doc<Draft> {
    return (this.opened ??= this.automerge.init({ actor: this.actor }));
  }

  override savedBytes(): number {
    return this.automerge.save(this.doc).length;
  }

  override dispose(): void {
    if (this.opened) this.automerge.free(this.opened);
  }

  override inTransaction<Result>(receive: () => Result): Result {
    this.waiting = [];
    try {
      return receive();
    } finally {
      this.flush();
      this.waiting = null;
    }
  }

  override read(field: string, kind: FieldKind): Content {
    this.flush();
    const name = escapedName(field, kind);
    const present = this.doc[name];
    if (present === undefined) return NOTHING;
    if (kind === 'value') return this.written(ROOT, name);
    if (kind === 'set') {
      const items = Object.keys(present as object).sort();
      return {
        contents: items.map((item) => unescaped(item.slice(1))),
        atoms: items.flatMap((item) => this.written(objectOf(name), item).atoms),
      };
    }
    const atoms = [...this.atomsOf(name)];
    if (kind === 'text') return { contents: [this.standIns.restored(present as string, () => atoms)], atoms };
    const contents = kind === 'list' ? (present as unknown[]).map((item) => unescaped(String(item))) : [present];
    return { contents, atoms };
  }

  override textLength(field: string): number {
    this.flush();
    return (this.doc[escapedTextName(field)] as string | undefined)?.length ?? 0;
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    if (kindOf(edit.action) !== 'text') return super.applyWithDifference(edit);
    const operation = this.apply(edit);
    return { operation, ...(operation === null ? { removed: [], added: [] } : this.latest) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const { automerge } = this;
    this.flush();
    const action = fitted(edit.action, this);
    if (action === null || !this.admitField(edit)) return null;
    this.createFieldObject(action);
    // Automerge only stores whole seconds, and nothing depends on them.
    const options = { time: Math.floor(edit.wall / 1_000), patchCallback: this.trackAtoms(edit) };
    this.opened = automerge.change(this.doc, options, (draft) => void perform(automerge, draft, forLibrary(action)));
    const change = automerge.getLastLocalChange(this.doc)!;
    this.changes.push(change);
    // A local change depends on all earlier ones, so it's the only head.
    this.recordAuthorship(edit, automerge.getHeads(this.doc)[0]!, () => automerge.decodeChange(change));
    return change;
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    if (!this.admitField(edit)) return false;
    const change = readChange(this.automerge, operation);
    // The author's document already had this object.
    this.createFieldObject(edit.action);
    if (change === null || !this.isNext(edit, change)) return false;
    const received = { edit, operation, change };
    // A field's first edit is applied at once, because its success decides whether the field is on the board.
    if (this.waiting && kindOf(edit.action) === 'text' && this.atomsOf(propertyOf(edit.action)).length > 0) {
      this.waiting.push(received);
      this.recordAuthorship(edit, change.hash, () => change);
      return true;
    }
    this.flush();
    return this.addOne(received);
  }

  /** Counts the edit's field among its author's. False if that would be one too many. */
  private admitField({ author, action }: Edit): boolean {
    const fields = this.fieldsByAuthor.get(keyOf(author)) ?? new Set<string>();
    this.fieldsByAuthor.set(keyOf(author), fields);
    if (fields.size < MAX_FIELDS_PER_REPLICA) fields.add(fieldOf(action));
    return fields.has(fieldOf(action));
  }

  private flush(): void {
    const waiting = this.waiting?.splice(0) ?? [];
    if (waiting.length === 0 || this.addToTexts(waiting)) return;
    // One of the waiting changes is forged. Adding them one by one shows which.
    for (const { change } of waiting) this.editByHash.delete(change.hash);
    for (const received of waiting) this.addOne(received);
  }

  private addOne(received: Received): boolean {
    const { edit, operation, change } = received;
    // A change on which it depends may have been dropped since it came.
    if (!this.isNext(edit, change)) return false;
    const isText = kindOf(edit.action) === 'text';
    if (!(isText ? this.addToTexts([received]) : this.add([operation], this.trackAtoms(edit)))) return false;
    this.recordAuthorship(edit, change.hash, () => change);
    return true;
  }

  /** Patches don't say which change a new letter is from. The letter's cursor does: it's the id of its operation. */
  private addToTexts(edits: readonly Received[]): boolean {
    const { automerge } = this;
    const unknown: Atom = { edit: idOf(edits[0]!.edit), index: 0 };
    const fields = new Set<string>();
    const isAdded = this.add(
      edits.map(({ operation }) => operation),
      (patches) => {
        for (const patch of patches) {
          const [field, at] = patch.path as [string, number];
          fields.add(field);
          if (patch.action === 'del') this.atomsOf(field).splice(at, patch.length ?? 1);
          if (patch.action === 'splice') insertInto(this.atomsOf(field), at, patch.value.length, unknown);
        }
      },
    );
    if (!isAdded) return false;

    const letters = new Map(edits.flatMap(lettersOf));
    for (const field of fields) {
      const atoms = this.atomsOf(field);
      for (let at = atoms.indexOf(unknown); at !== -1; at = atoms.indexOf(unknown, at + 1))
        for (const [unit, atom] of (letters.get(automerge.getCursor(this.doc, [field], at)) ?? []).entries())
          atoms[at + unit] = atom;
    }
    return true;
  }

  /** All concurrent values under a key, and who wrote them. */
  private written(object: string, key: string): Content {
    const values = this.automerge.getBackend(this.doc).getAll(object, key);
    return {
      contents: values.map(([, value]) => unescapedValue(value)),
      atoms: values.map((value) => ({ edit: this.writers.get(value.at(-1) as string)!, index: 0 })),
    };
  }

  /**
   * Creates a field's object, if it needs one and doesn't exist yet, by a change that is identical
   * at every replica. Otherwise two replicas that start at once would create two objects, and
   * Automerge would only show one.
   */
  private createFieldObject(action: BoardAction): void {
    const field = propertyOf(action);
    if (this.doc[field] !== undefined || action.do === 'set') return;
    const creation = creationChangeOf(this.automerge, field, kindOf(action));
    this.add([creation]);
    this.editByHash.set(this.automerge.decodeChange(creation).hash, null);
  }

  /** Adds all of these changes, or none. */
  private add(fresh: Uint8Array[], patchCallback?: Automerge.PatchCallback<Draft>): boolean {
    const { automerge, changes } = this;
    try {
      [this.opened] = automerge.applyChanges(this.doc, fresh, patchCallback && { patchCallback });
    } catch {
      // A change was readable but contradicted its author's other changes, and has corrupted the document. Rebuild the
      // document.
      [this.opened] = automerge.applyChanges(automerge.init<Draft>({ actor: this.actor }), changes);
      return false;
    }
    for (const change of fresh) changes.push(change);
    return true;
  }

  /**
   * Whether this is a new change by its author, only refers to ones that it had seen, and only changes the edit's
   * field.
   */
  private isNext({ author, action, seen }: Edit, { actor, hash, deps, ops }: DecodedChange): boolean {
    const field = propertyOf(action);
    const isInField = ({ obj, key }: DecodedChange['ops'][number]) =>
      action.do === 'set' || action.do === 'increment' ? obj === ROOT && key === field : obj === objectOf(field);
    const isSeen = (dep: string) => {
      const id = this.editByHash.get(dep);
      return id === null || (id !== undefined && knowsId(seen, id));
    };
    return (
      actor === actorOf(keyOf(author)) &&
      deps.every(isSeen) &&
      !this.editByHash.has(hash) &&
      ops.every(isInField) &&
      (kindOf(action) !== 'text' || ops.every((op) => op.action === 'del' || letterOf(op) !== ''))
    );
  }

  /** Does to a field's atoms what Automerge does to its text or list. */
  private trackAtoms(edit: Edit): Automerge.PatchCallback<Draft> {
    const id = idOf(edit);
    const atoms = this.atomsOf(propertyOf(edit.action));
    const [removed, added]: [Atom[], Atom[]] = [[], []];
    this.latest = { removed, added };
    return (patches) => {
      for (const patch of patches) {
        const at = Number(patch.path[1]);
        const fresh = patch.action === 'splice' ? patch.value : patch.action === 'insert' ? patch.values : [];
        const gone = patch.action === 'del' ? (patch.length ?? 1) : 0;
        const made = Array.from({ length: fresh.length }, (_, nth) => ({ edit: id, index: added.length + nth }));
        for (const atom of atoms.splice(at, gone, ...made)) removed.push(atom);
        added.push(...made);
      }
    };
  }

  private atomsOf(field: string): Atom[] {
    const atoms = this.atoms.get(field) ?? [];
    this.atoms.set(field, atoms);
    return atoms;
  }

  /**
   * Remembers which edit made a change, and the values that it wrote.
   * @param decode is only called when needed, because it's slow and texts don't need it
   */
  private recordAuthorship(edit: Edit, hash: string, decode: () => DecodedChange): void {
    const { action } = edit;
    const id = idOf(edit);
    this.editByHash.set(hash, id);
    this.standIns.remember(edit);
    if (action.do === 'set' || action.do === 'add') {
      const { ops, startOp, actor } = decode();
      for (const nth of ops.keys()) this.writers.set(`${startOp + nth}@${actor}`, id);
    }
    // A counter only stores the sum of its increments, not who made them.
    if (action.do === 'increment') {
      const atoms = this.atomsOf(propertyOf(action));
      atoms.push({ edit: id, index: 0 });
      atoms.sort((a, b) => (a.edit < b.edit ? -1 : 1));
    }
  }
}

function escapedName(field: string, kind: FieldKind): string {
  return kind === 'text' ? escapedTextName(field) : escaped(field);
}

/** The name that an action's field has in the document. */
function propertyOf(action: BoardAction): string {
  return escapedName(fieldOf(action), kindOf(action));
}

/** What an operation inserts into a text. Empty if it does anything else. */
function letterOf(op: DecodedChange['ops'][number]): string {
  return op.action === 'set' && 'insert' in op && op.insert && typeof op.value === 'string' ? op.value : '';
}

/** The atoms of each letter that an edit typed, by the id of its operation: one for each UTF-16 unit. */
function lettersOf({ edit, change }: Received): [string, Atom[]][] {
  const id = idOf(edit);
  let index = 0;
  return change.ops.map((op, nth) => [
    `${change.startOp + nth}@${change.actor}`,
    Array.from({ length: letterOf(op).length }, () => ({ edit: id, index: index++ })),
  ]);
}

/** Like `splice`, which can't take as many arguments as a long text has letters. */
function insertInto<Item>(list: Item[], at: number, count: number, item: Item): void {
  const step = 1_000;
  for (let done = 0; done < count; done += step)
    list.splice(at, 0, ...new Array<Item>(Math.min(step, count - done)).fill(item));
}

/** Applies an action to a draft. The action must change something, and its positions must exist (see `fitted`). */
function perform(automerge: AutomergeLibrary, draft: Draft, action: BoardAction): unknown {
  const field = propertyOf(action);
  // Reading a text from a draft would rebuild all of it.
  const list = (kindOf(action) === 'list' ? draft[field] : []) as unknown[];
  switch (action.do) {
    case 'set':
      return write(draft, field, asValue(automerge, action.value));
    case 'increment':
      return (draft[field] as Automerge.Counter).increment(action.by);
    case 'add':
      return write(draft[field] as Draft, itemKey(action.item), true);
    case 'remove':
      return delete (draft[field] as Draft)[itemKey(action.item)];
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
function asValue(automerge: AutomergeLibrary, value: Scalar): unknown {
  if (typeof value === 'string') return new automerge.ImmutableString(value);
  if (typeof value === 'number' && !Number.isSafeInteger(value)) return new automerge.Float64(value);
  return value;
}

/**
 * Deletes the old value first. Otherwise Automerge would ignore a write of the same value, although
 * the author meant it.
 */
function write(draft: Draft, key: string, value: unknown): void {
  if (draft[key] !== undefined) delete draft[key];
  draft[key] = value;
}

export function creationChangeOf(automerge: AutomergeLibrary, field: string, kind: FieldKind): Uint8Array {
  const empty = automerge.init<Draft>({ actor: actorOf(field) });
  const born = automerge.change(empty, { time: 0 }, (doc) => {
    doc[field] = { value: null, counter: new automerge.Counter(0), set: {}, text: '', list: [] }[kind];
  });
  const change = automerge.getLastLocalChange(born)!;
  automerge.free(born);
  return change;
}

/** Automerge's id for a field's object. */
function objectOf(field: string): string {
  return `1@${actorOf(field)}`;
}

/**
 * Null for an invalid or damaged change. Automerge itself throws halfway through, and doesn't
 * verify the checksum.
 */
function readChange(automerge: AutomergeLibrary, operation: EngineOperation): DecodedChange | null {
  try {
    const change = automerge.decodeChange(operation);
    const checksum = operation.slice(4, 8);
    return change.hash.startsWith(hex(checksum)) ? change : null;
  } catch {
    return null;
  }
}

/** @param name of a replica, or of the field whose object it creates */
function actorOf(name: string): string {
  return hex(encodeBody(name));
}

function hex(bytes: Iterable<number>): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

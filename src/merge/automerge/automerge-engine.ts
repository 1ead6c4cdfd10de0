import type * as Automerge from '@automerge/automerge/slim';
import { encodeBody } from '../../wire/frame.ts';
import {
  fitted,
  MergeEngine,
  NOTHING,
  type Atom,
  type Content,
  type EngineWorld,
  type Operation,
  type Outcome,
  type Difference,
} from '../engine.ts';
import {
  fieldOf,
  idOf,
  keyOf,
  kindOf,
  knowsId,
  type BoardAction,
  type Intent,
  type IntentId,
  type Kind,
  type Scalar,
} from '../intent.ts';

/**
 * Automerge is a megabyte of WebAssembly, so it's only loaded when a lesson needs it. The engine's
 * constructor gets it ready for use.
 */
export type AutomergeLibrary = typeof Automerge;

type DecodedChange = ReturnType<AutomergeLibrary['decodeChange']>;

/** The board: each field by its name. A set is a map of its items. */
type Draft = { [field: string]: unknown };

/** Another replica's edit. */
interface Received {
  readonly intent: Intent;
  readonly operation: Operation;
  readonly change: DecodedChange;
}

const ROOT = '_root';

/**
 * Automerge, used as in any application: an operation is its change. For concurrent values, it
 * shows one and keeps both. README.md has AUTOMERGE-1 to AUTOMERGE-7.
 */
export class AutomergeEngine extends MergeEngine {
  readonly name = 'automerge';
  private readonly automerge: AutomergeLibrary;
  private doc: Automerge.Doc<Draft>;
  private readonly changes: Uint8Array[] = [];
  /** The edits that wrote values and items of sets, by Automerge's operation id. */
  private readonly writers = new Map<string, IntentId>();
  /** The edit that made each change, by the change's hash. Null for a change that creates a field's object. */
  private readonly intents = new Map<string, IntentId | null>();
  /**
   * Edits of texts that the document doesn't have yet, or null outside `together`. Automerge reads a whole text
   * whenever it receives changes, however few, so it gets all of a message at once.
   */
  private waiting: Received[] | null = null;
  /** The atoms of texts, lists and counters, by field. */
  private readonly atoms = new Map<string, Atom[]>();
  /** What the latest edit did to the atoms of its text or list. */
  private latest: Difference = { removed: [], added: [] };

  constructor({ self }: Pick<EngineWorld, 'self'>, automerge: AutomergeLibrary) {
    super();
    this.automerge = automerge;
    this.doc = automerge.init({ actor: actorOf(keyOf(self)) });
  }

  override savedBytes(): number {
    return this.automerge.save(this.doc).length;
  }

  override dispose(): void {
    this.automerge.free(this.doc);
  }

  override together<Result>(receive: () => Result): Result {
    this.waiting = [];
    try {
      return receive();
    } finally {
      this.flush();
      this.waiting = null;
    }
  }

  override read(field: string, kind: Kind): Content {
    this.flush();
    const present = this.doc[field];
    if (present === undefined) return NOTHING;
    if (kind === 'value') return this.written(ROOT, field);
    if (kind === 'set') {
      const items = Object.keys(present as object).sort();
      return {
        contents: items.map((item) => item.slice(1)),
        atoms: items.flatMap((item) => this.written(objectOf(field), item).atoms),
      };
    }
    return { contents: kind === 'list' ? (present as unknown[]) : [present], atoms: [...this.atomsOf(field)] };
  }

  override textLength(field: string): number {
    this.flush();
    return (this.doc[field] as string | undefined)?.length ?? 0;
  }

  override applyWithDifference(intent: Intent): Outcome {
    if (kindOf(intent.deed) !== 'text') return super.applyWithDifference(intent);
    const operation = this.apply(intent);
    return { operation, ...(operation === null ? { removed: [], added: [] } : this.latest) };
  }

  protected override make(intent: Intent): Operation | null {
    const { automerge } = this;
    this.flush();
    const deed = fitted(intent.deed, this);
    if (deed === null) return null;
    this.bear(deed);
    // Automerge only stores whole seconds, and nothing depends on them.
    const options = { time: Math.floor(intent.wall / 1_000), patchCallback: this.follow(intent) };
    this.doc = automerge.change(this.doc, options, (draft) => void perform(automerge, draft, deed));
    const change = automerge.getLastLocalChange(this.doc)!;
    this.changes.push(change);
    // A local change depends on all earlier ones, so it's the only head.
    this.note(intent, automerge.getHeads(this.doc)[0]!, () => automerge.decodeChange(change));
    return change;
  }

  protected override take(intent: Intent, operation: Operation): boolean {
    const change = readChange(this.automerge, operation);
    // The author's document already had this object.
    this.bear(intent.deed);
    if (change === null || !this.isNext(intent, change)) return false;
    const received = { intent, operation, change };
    // A field's first edit can't wait, because the answer decides whether the field is on the board.
    if (this.waiting && kindOf(intent.deed) === 'text' && this.atomsOf(fieldOf(intent.deed)).length > 0) {
      this.waiting.push(received);
      this.note(intent, change.hash, () => change);
      return true;
    }
    this.flush();
    return this.addOne(received);
  }

  private flush(): void {
    const waiting = this.waiting?.splice(0) ?? [];
    if (waiting.length === 0 || this.addToTexts(waiting)) return;
    // One of them is forged. Find out which.
    for (const { change } of waiting) this.intents.delete(change.hash);
    for (const received of waiting) this.addOne(received);
  }

  private addOne(received: Received): boolean {
    const { intent, operation, change } = received;
    // A change on which it depends may have been dropped since it came.
    if (!this.isNext(intent, change)) return false;
    const isText = kindOf(intent.deed) === 'text';
    if (!(isText ? this.addToTexts([received]) : this.add([operation], this.follow(intent)))) return false;
    this.note(intent, change.hash, () => change);
    return true;
  }

  /** Patches don't say which change a new letter is from. The letter's cursor does: it's the id of its operation. */
  private addToTexts(edits: readonly Received[]): boolean {
    const { automerge } = this;
    const unknown: Atom = { intent: idOf(edits[0]!.intent), index: 0 };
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
      contents: values.map(([, value]) => value),
      atoms: values.map((value) => ({ intent: this.writers.get(value.at(-1) as string)!, index: 0 })),
    };
  }

  /**
   * Creates a field's object, if it needs one and doesn't exist yet, by a change that is identical
   * at every replica. Otherwise two replicas that start at once would create two objects, and
   * Automerge would only show one.
   */
  private bear(deed: BoardAction): void {
    const field = fieldOf(deed);
    if (this.doc[field] !== undefined || deed.do === 'set') return;
    const birth = birthOf(this.automerge, field, kindOf(deed));
    this.add([birth]);
    this.intents.set(this.automerge.decodeChange(birth).hash, null);
  }

  /** Adds all of these changes, or none. */
  private add(fresh: Uint8Array[], patchCallback?: Automerge.PatchCallback<Draft>): boolean {
    const { automerge, changes } = this;
    try {
      [this.doc] = automerge.applyChanges(this.doc, fresh, patchCallback && { patchCallback });
    } catch {
      // One is readable, but contradicts its author's other changes, and has corrupted the document.
      // Rebuild that.
      const actor = automerge.getActorId(this.doc);
      [this.doc] = automerge.applyChanges(automerge.init<Draft>({ actor }), changes);
      return false;
    }
    for (const change of fresh) changes.push(change);
    return true;
  }

  /**
   * Whether this is a new change by its author, only refers to ones that it had seen, and only changes the
   * intent's field.
   */
  private isNext({ author, deed, seen }: Intent, { actor, hash, deps, ops }: DecodedChange): boolean {
    const field = fieldOf(deed);
    const isInField = ({ obj, key }: DecodedChange['ops'][number]) =>
      deed.do === 'set' || deed.do === 'increment' ? obj === ROOT && key === field : obj === objectOf(field);
    const isSeen = (dep: string) => {
      const id = this.intents.get(dep);
      return id === null || (id !== undefined && knowsId(seen, id));
    };
    return (
      actor === actorOf(keyOf(author)) &&
      deps.every(isSeen) &&
      !this.intents.has(hash) &&
      ops.every(isInField) &&
      (kindOf(deed) !== 'text' || ops.every((op) => op.action === 'del' || letterOf(op) !== ''))
    );
  }

  /** Does to a field's atoms what Automerge does to its text or list. */
  private follow(intent: Intent): Automerge.PatchCallback<Draft> {
    const id = idOf(intent);
    const atoms = this.atomsOf(fieldOf(intent.deed));
    const [removed, added]: [Atom[], Atom[]] = [[], []];
    this.latest = { removed, added };
    return (patches) => {
      for (const patch of patches) {
        const at = Number(patch.path[1]);
        const fresh = patch.action === 'splice' ? patch.value : patch.action === 'insert' ? patch.values : [];
        const gone = patch.action === 'del' ? (patch.length ?? 1) : 0;
        const made = Array.from({ length: fresh.length }, (_, nth) => ({ intent: id, index: added.length + nth }));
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

  /** @param decode is slow, and texts don't need it */
  private note(intent: Intent, hash: string, decode: () => DecodedChange): void {
    const { deed } = intent;
    const id = idOf(intent);
    this.intents.set(hash, id);
    if (deed.do === 'set' || deed.do === 'add') {
      const { ops, startOp, actor } = decode();
      for (const nth of ops.keys()) this.writers.set(`${startOp + nth}@${actor}`, id);
    }
    // A counter only stores the sum of its increments, not who made them.
    if (deed.do === 'increment') {
      const atoms = this.atomsOf(fieldOf(deed));
      atoms.push({ intent: id, index: 0 });
      atoms.sort((a, b) => (a.intent < b.intent ? -1 : 1));
    }
  }
}

/** What an operation inserts into a text. Empty if it does anything else. */
function letterOf(op: DecodedChange['ops'][number]): string {
  return op.action === 'set' && 'insert' in op && op.insert && typeof op.value === 'string' ? op.value : '';
}

/** The atoms of each letter that an edit typed, by the id of its operation. An emoji has several. */
function lettersOf({ intent, change }: Received): [string, Atom[]][] {
  const id = idOf(intent);
  let index = 0;
  return change.ops.map((op, nth) => [
    `${change.startOp + nth}@${change.actor}`,
    Array.from({ length: letterOf(op).length }, () => ({ intent: id, index: index++ })),
  ]);
}

/** Like `splice`, which can't take as many arguments as a long text has letters. */
function insertInto<Item>(list: Item[], at: number, count: number, item: Item): void {
  const step = 1_000;
  for (let done = 0; done < count; done += step)
    list.splice(at, 0, ...new Array<Item>(Math.min(step, count - done)).fill(item));
}

/** Only for an edit that changes something, at positions that exist. */
function perform(automerge: AutomergeLibrary, draft: Draft, deed: BoardAction): unknown {
  const field = fieldOf(deed);
  // Reading a text from a draft would rebuild all of it.
  const list = (kindOf(deed) === 'list' ? draft[field] : []) as unknown[];
  switch (deed.do) {
    case 'set':
      return write(draft, field, asValue(automerge, deed.value));
    case 'increment':
      return (draft[field] as Automerge.Counter).increment(deed.by);
    case 'add':
      return write(draft[field] as Draft, itemKey(deed.item), true);
    case 'remove':
      return delete (draft[field] as Draft)[itemKey(deed.item)];
    case 'type':
      return automerge.splice(draft, [field], deed.position, 0, deed.text);
    case 'erase':
      return automerge.splice(draft, [field], deed.position, deed.count);
    case 'insert':
      return automerge.insertAt(list, deed.position, new automerge.ImmutableString(deed.item));
    case 'drop':
      return automerge.deleteAt(list, deed.position);
    case 'move': {
      const item = new automerge.ImmutableString(String(list[deed.from]));
      automerge.deleteAt(list, deed.from);
      return automerge.insertAt(list, deed.to, item);
    }
  }
}

/** Automerge refuses the key `__proto__`. */
function itemKey(item: string): string {
  return `=${item}`;
}

/**
 * Automerge treats plain strings as shared texts, and large numbers as integers that JavaScript
 * can't read.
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

export function birthOf(automerge: AutomergeLibrary, field: string, kind: Kind): Uint8Array {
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
function readChange(automerge: AutomergeLibrary, operation: Operation): DecodedChange | null {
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

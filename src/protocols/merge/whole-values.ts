import * as v from 'valibot';
import { MAX_LOGICAL, MAX_PHYSICAL, type HybridClock, type HybridTime } from '../../node/clocks/hybrid.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import { MergeEngine, readerOf, type Atom, type Content, type EngineOperation, type EditOutcome } from './engine.ts';
import {
  fieldOf,
  idOf,
  integer,
  editIdSchema,
  kindOf,
  knowsId,
  MAX_POSITION,
  MAX_REPLICAS,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Scalar,
} from './edit.ts';
import { Rope } from './rope.ts';

/**
 * A UTF-16 unit of a text, an increment of a counter, an item of a list or set, or a whole value.
 */
export interface Piece extends Atom {
  readonly content: Scalar;
}
export type Pieces = readonly Piece[];

/** A write, and the whole value that it made. */
export interface Version {
  readonly id: EditId;
  readonly edit: Edit;
  /** The write's hybrid time. Null in engines without a hybrid clock: the wall clock's time is in the edit. */
  readonly at: HybridTime | null;
  readonly pieces: Rope<Piece>;
}

const read = readerOf(
  v.object({
    /** The writes that this write has read, and replaces. */
    over: v.pipe(v.array(editIdSchema), v.maxLength(MAX_REPLICAS)),
    at: v.nullable(v.object({ physical: integer(0, MAX_PHYSICAL), logical: integer(0, MAX_LOGICAL) })),
  }),
);

/**
 * What `lww` and `siblings` have in common: to both, a text or a counter is one value that is read,
 * changed and written back. They differ in which versions they keep. README.md has WHOLE-1 to
 * WHOLE-4.
 */
export abstract class WholeValues extends MergeEngine {
  private readonly clock: Pick<HybridClock, 'tick' | 'receive'> | null;
  private readonly versions = new Versions();
  /** The current versions of each field, as `keep` has chosen them. */
  protected readonly kept = new Map<string, readonly Version[]>();

  constructor(clock: Pick<HybridClock, 'tick' | 'receive'> | null) {
    super();
    this.clock = clock;
  }

  /** The versions that stay when `fresh` arrives. Every replica must return them in the same order. */
  protected abstract keep(versions: readonly Version[], fresh: Version): readonly Version[];

  /** Whether edits of this kind read the field before they write it. */
  protected abstract reads(kind: FieldKind): boolean;

  protected keptOf(field: string): readonly Version[] {
    return this.kept.get(field) ?? [];
  }

  override read(field: string, kind: FieldKind): Content {
    const atoms = this.piecesOf(field, kind).toArray();
    return { atoms, contents: atoms.map(({ content }) => content) };
  }

  override textLength(field: string): number {
    return this.piecesOf(field, 'text').length;
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    const pieces = () => this.piecesOf(fieldOf(edit.action), kindOf(edit.action));
    const before = pieces();
    const operation = this.apply(edit);
    return { operation, ...before.differenceTo(pieces()) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const { action } = edit;
    const [field, kind] = [fieldOf(action), kindOf(action)];
    const before = this.piecesOf(field, kind);
    if (this.reads(kind) && edited(action, idOf(edit), before) === before) return null;
    const over = this.reads(kind) ? this.keptOf(field).map(({ id }) => id) : [];
    const at = this.clock && this.clock.tick();
    this.write(edit, over, at);
    return encodeBody({ over, at });
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    const content = read(operation);
    if (content === null || (content.at === null) !== (this.clock === null)) return false;
    if (!this.write(edit, content.over, content.at)) return false;
    if (content.at !== null) this.clock!.receive(content.at);
    return true;
  }

  private piecesOf(field: string, kind: FieldKind): Rope<Piece> {
    return unite(
      kind,
      this.keptOf(field).map(({ pieces }) => pieces),
    );
  }

  private write(edit: Edit, over: readonly EditId[], at: HybridTime | null): boolean {
    if (!this.versions.add(edit, over)) return false;
    const [id, field] = [idOf(edit), fieldOf(edit.action)];
    this.kept.set(field, this.keep(this.keptOf(field), { id, edit, at, pieces: this.versions.of(id) }));
    return true;
  }
}

/** Applies an edit. Returns the same pieces if there's nothing to do. */
export function carryOut(action: BoardAction, editId: EditId, before: Pieces): Pieces {
  const rope = Rope.of(before, true);
  const after = edited(action, editId, rope);
  return after === rope ? before : after.toArray();
}

/** `carryOut` for a rope. */
function edited(action: BoardAction, editId: EditId, before: Rope<Piece>): Rope<Piece> {
  const piece = (content: Scalar, index = 0): Piece => ({ edit: editId, index, content });
  switch (action.do) {
    case 'set':
      return Rope.of([piece(action.value)]);
    case 'increment':
      return before.spliced(before.length, 0, [piece(action.by)]);
    case 'add':
      return before.spliced(before.length, 0, [piece(action.item)]);
    case 'remove':
      return before.filter(({ content }) => content !== action.item);
    case 'type': {
      const freeLength = Math.max(0, MAX_POSITION - before.length);
      // By UTF-16 units, like positions.
      const typed = action.text.slice(0, freeLength).split('').map(piece);
      return before.spliced(action.position, 0, typed);
    }
    case 'erase':
      return before.spliced(action.position, action.count, []);
    case 'insert':
      return before.spliced(action.position, 0, before.length < MAX_POSITION ? [piece(action.item)] : []);
    case 'drop':
      return before.spliced(action.position, 1, []);
    case 'move': {
      const moved = before.at(action.from);
      if (moved === undefined) return before;
      return before.spliced(action.from, 1, []).spliced(action.to, 0, [piece(moved.content)]);
    }
  }
}

/**
 * Joined texts repeat what they share, and double with every new conflict: thirty people typing at
 * once would fill a computer's memory within seconds. So in texts longer than this, a page or two,
 * each letter is shown once.
 */
export const MAX_DOUBLED_LENGTH = 4_000;

/** Unites all versions of a field. Nothing is left out. */
function unite(kind: FieldKind, versions: readonly Rope<Piece>[]): Rope<Piece> {
  if (versions.length === 1) return versions[0]!;
  const length = versions.reduce((sum, version) => sum + version.length, 0);
  return kind === 'text' && length <= MAX_DOUBLED_LENGTH ? Rope.concat(versions) : Rope.union(versions);
}

/**
 * How many versions are cached. Most writes read some replica's newest version, and this leaves one or two for each
 * replica in a class of thirty.
 */
const MAX_CACHED = 64;

interface Write {
  readonly action: BoardAction;
  readonly over: readonly EditId[];
  readonly nth: number;
}

/**
 * Rebuilds a write's whole value from the versions it read and what it did to them. So a letter
 * typed into a long text takes a few bytes on the wire. Recent versions are cached.
 */
export class Versions {
  private readonly writes = new Map<EditId, Write>();
  /** The cached versions. The least recently used comes first. */
  private readonly kept = new Map<EditId, Rope<Piece>>();

  add(edit: Edit, over: readonly EditId[]): boolean {
    const { action, seen } = edit;
    const isRead = (id: EditId) => {
      const read = this.writes.get(id)?.action;
      return read !== undefined && fieldOf(read) === fieldOf(action) && knowsId(seen, id);
    };
    if (!over.every(isRead)) return false;
    this.writes.set(idOf(edit), { action, over, nth: this.writes.size });
    return true;
  }

  of(id: EditId): Rope<Piece> {
    const version = this.kept.get(id) ?? this.rebuild(id);
    this.kept.delete(id);
    this.kept.set(id, version);
    if (this.kept.size > MAX_CACHED) this.kept.delete(this.kept.keys().next().value!);
    return version;
  }

  private rebuild(id: EditId): Rope<Piece> {
    const lacking = new Set([id]);
    // The loop also visits ids added during it.
    for (const each of lacking)
      for (const read of this.writes.get(each)!.over) if (!this.kept.has(read)) lacking.add(read);
    const steps = Array.from(lacking, (each) => ({ id: each, ...this.writes.get(each)! }));
    steps.sort((a, b) => a.nth - b.nth);
    /** Versions are freed after their last use, so a long history doesn't fill the memory. */
    const lastReader = new Map<EditId, EditId>();
    for (const { id: reader, over } of steps) for (const read of over) lastReader.set(read, reader);
    const made = new Map<EditId, Rope<Piece>>();
    for (const { id: step, action, over } of steps) {
      const read = over.map((each) => (this.kept.get(each) ?? made.get(each))!);
      made.set(step, edited(action, step, unite(kindOf(action), read)));
      for (const each of over) if (lastReader.get(each) === step) made.delete(each);
    }
    return made.get(id)!;
  }
}

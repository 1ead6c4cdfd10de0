import * as v from 'valibot';
import { integerBetween } from '../../node/wire/bounds.ts';
import { MAX_LOGICAL, MAX_PHYSICAL, type HybridClock, type HybridTime } from '../../node/clocks/hybrid.ts';
import { encodeBody, decoderOf } from '../../node/wire/frame.ts';
import { MergeEngine, type Atom, type FieldContent, type EngineOperation, type EditOutcome } from './engine.ts';
import {
  fieldIdOf,
  editIdOf,
  editIdSchema,
  fieldKindOf,
  hasSeenId,
  MAX_POSITION,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Scalar,
} from './edit.ts';
import { MAX_REPLICAS } from '../../node/replica.ts';
import { Rope } from './rope.ts';

/**
 * The base of the merge engines that treat each field of the shared board, even a whole text, list or counter, as one
 * value, which an edit reads, changes and writes back. Each such write makes a new version of the field.
 */

/** One letter (UTF-16 unit), increment, item or value. As an `Atom`, it names the edit that added it. */
export interface Piece extends Atom {
  readonly content: Scalar;
}
export type Pieces = readonly Piece[];

/** A write, and the whole value that it made. */
export interface FieldVersion {
  readonly id: EditId;
  readonly edit: Edit;
  /** The write's hybrid time. Null in engines without a hybrid clock: the wall clock's time is in the edit. */
  readonly hybridTime: HybridTime | null;
  readonly pieces: Rope<Piece>;
}

/** An operation is what other replicas get along with an edit, to repeat its write. */
const decodeOperation = decoderOf(
  v.object({
    /** The ids of the versions that this write has read, and writes over. */
    over: v.pipe(v.array(editIdSchema), v.maxLength(MAX_REPLICAS)),
    /** The write's hybrid time, in an engine with a hybrid clock. */
    at: v.nullable(v.object({ physical: integerBetween(0, MAX_PHYSICAL), logical: integerBetween(0, MAX_LOGICAL) })),
  }),
);

/** Last write wins keeps one version of a field, and ‘siblings’ keeps all concurrent ones. They share the rest. */
export abstract class WholeValues extends MergeEngine {
  readonly #clock: Pick<HybridClock, 'tick' | 'receive'> | null;
  readonly #history = new VersionHistory();
  /** By field id: the current versions, as `survivors` has chosen them. */
  protected readonly currentVersions = new Map<string, readonly FieldVersion[]>();

  constructor(clock: Pick<HybridClock, 'tick' | 'receive'> | null) {
    super();
    this.#clock = clock;
  }

  /** The versions that stay when `incoming` arrives. Every replica must return them in the same order. */
  protected abstract survivors(versions: readonly FieldVersion[], incoming: FieldVersion): readonly FieldVersion[];

  /** Whether `survivors` can leave these versions side by side, so that a write can have read them all. */
  protected abstract canCoexist(ids: readonly EditId[]): boolean;

  /** Whether edits of this kind read the field before they write it. */
  protected abstract readsBeforeWriting(kind: FieldKind): boolean;

  protected currentVersionsOf(field: string): readonly FieldVersion[] {
    return this.currentVersions.get(field) ?? [];
  }

  override read(field: string, kind: FieldKind): FieldContent {
    const atoms = this.#piecesOf(field, kind).toArray();
    return { atoms, contents: atoms.map(({ content }) => content) };
  }

  override textLength(field: string): number {
    return this.#piecesOf(field, 'text').length;
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    const pieces = () => this.#piecesOf(fieldIdOf(edit.action), fieldKindOf(edit.action));
    const before = pieces();
    const operation = this.apply(edit);
    return { operation, ...before.differenceTo(pieces()) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const { action } = edit;
    const [field, kind] = [fieldIdOf(action), fieldKindOf(action)];
    const before = this.#piecesOf(field, kind);
    if (this.readsBeforeWriting(kind) && applyToRope(action, editIdOf(edit), before) === before) return null;
    const baseIds = this.readsBeforeWriting(kind) ? this.currentVersionsOf(field).map(({ id }) => id) : [];
    const hybridTime = this.#clock && this.#clock.tick();
    this.#write(edit, baseIds, hybridTime);
    return encodeBody({ over: baseIds, at: hybridTime });
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    const decoded = decodeOperation(operation);
    if (decoded === null || (decoded.at === null) !== (this.#clock === null)) return false;
    // Every replica has to join the versions that a write names, so it may only name what it can have read.
    const canHaveRead = this.readsBeforeWriting(fieldKindOf(edit.action))
      ? this.canCoexist(decoded.over)
      : decoded.over.length === 0;
    if (!canHaveRead || !this.#write(edit, decoded.over, decoded.at)) return false;
    if (decoded.at !== null) this.#clock!.receive(decoded.at);
    return true;
  }

  #piecesOf(field: string, kind: FieldKind): Rope<Piece> {
    return joinVersions(
      kind,
      this.currentVersionsOf(field).map(({ pieces }) => pieces),
    );
  }

  /** Returns false, without any effect, if the history refuses `baseIds`. */
  #write(edit: Edit, baseIds: readonly EditId[], hybridTime: HybridTime | null): boolean {
    if (!this.#history.add(edit, baseIds)) return false;
    const [id, field] = [editIdOf(edit), fieldIdOf(edit.action)];
    this.currentVersions.set(
      field,
      this.survivors(this.currentVersionsOf(field), { id, edit, hybridTime, pieces: this.#history.valueWrittenBy(id) }),
    );
    return true;
  }
}

/** Applies an action to a field's pieces. Returns the same array if there's nothing to do. */
export function applyToPieces(action: BoardAction, editId: EditId, before: Pieces): Pieces {
  const rope = Rope.of(before, /* mayRepeat */ true);
  const after = applyToRope(action, editId, rope);
  return after === rope ? before : after.toArray();
}

/** Returns `before` itself if there's nothing to do. */
function applyToRope(action: BoardAction, editId: EditId, before: Rope<Piece>): Rope<Piece> {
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
      // The text is split into UTF-16 units, because positions count those.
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
 * As siblings, concurrent versions of a text are displayed one after the other, so they repeat what they share, and
 * double with every new conflict: thirty people typing at once would fill a computer's memory within seconds. So in
 * texts longer than this, a page or two, each letter is displayed once.
 */
export const MAX_DOUBLED_LENGTH = 4_000;

/** Joins the concurrent versions of a field into what a reader sees. Nothing is left out. */
function joinVersions(kind: FieldKind, versions: readonly Rope<Piece>[]): Rope<Piece> {
  if (versions.length === 1) return versions[0]!;
  const length = versions.reduce((sum, version) => sum + version.length, 0);
  return kind === 'text' && length <= MAX_DOUBLED_LENGTH ? Rope.concat(versions) : Rope.union(versions);
}

/** Most writes read some replica's newest version. This leaves one or two for each replica in a class of thirty. */
const MAX_CACHED_VERSIONS = 64;

/**
 * A rebuild keeps one in this many of its versions for good, so no long way is gone twice. Whichever old versions
 * writes name, they then cost about twice this many steps each.
 */
export const CHECKPOINT_EVERY = 32;

interface VersionRecipe {
  readonly action: BoardAction;
  /** The ids of the versions that the write has read. */
  readonly baseIds: readonly EditId[];
  readonly arrivalIndex: number;
}

/**
 * Rebuilds a write's whole value from the versions it read and what it did to them. So a letter
 * typed into a long text takes a few bytes on the wire. Recent versions are cached.
 */
export class VersionHistory {
  readonly #recipes = new Map<EditId, VersionRecipe>();
  /** The cached versions. The least recently used comes first. */
  readonly #cache = new Map<EditId, Rope<Piece>>();
  readonly #checkpoints = new Map<EditId, Rope<Piece>>();

  /** Returns false, without any effect, unless all `baseIds` are writes of the same field that the author had seen. */
  add(edit: Edit, baseIds: readonly EditId[]): boolean {
    const { action, seen } = edit;
    const isValidBase = (id: EditId) => {
      const baseAction = this.#recipes.get(id)?.action;
      return baseAction !== undefined && fieldIdOf(baseAction) === fieldIdOf(action) && hasSeenId(seen, id);
    };
    if (!baseIds.every(isValidBase)) return false;
    this.#recipes.set(editIdOf(edit), { action, baseIds, arrivalIndex: this.#recipes.size });
    return true;
  }

  valueWrittenBy(id: EditId): Rope<Piece> {
    const version = this.#stored(id) ?? this.#rebuild(id);
    this.#cache.delete(id);
    this.#cache.set(id, version);
    if (this.#cache.size > MAX_CACHED_VERSIONS) this.#cache.delete(this.#cache.keys().next().value!);
    return version;
  }

  #stored(id: EditId): Rope<Piece> | undefined {
    return this.#cache.get(id) ?? this.#checkpoints.get(id);
  }

  #rebuild(id: EditId): Rope<Piece> {
    const uncachedIds = new Set([id]);
    // The loop also visits ids added during it.
    for (const writeId of uncachedIds)
      for (const baseId of this.#recipes.get(writeId)!.baseIds) if (!this.#stored(baseId)) uncachedIds.add(baseId);
    const writes = Array.from(uncachedIds, (writeId) => ({ id: writeId, ...this.#recipes.get(writeId)! }));
    writes.sort((a, b) => a.arrivalIndex - b.arrivalIndex);
    /** Versions are freed after their last use, so a long history doesn't fill the memory. */
    const lastReader = new Map<EditId, EditId>();
    for (const { id: reader, baseIds } of writes) for (const baseId of baseIds) lastReader.set(baseId, reader);
    const rebuilt = new Map<EditId, Rope<Piece>>();
    for (const [index, { id: writeId, action, baseIds }] of writes.entries()) {
      const bases = baseIds.map((baseId) => (this.#stored(baseId) ?? rebuilt.get(baseId))!);
      const version = applyToRope(action, writeId, joinVersions(fieldKindOf(action), bases));
      rebuilt.set(writeId, version);
      // The last ones are left out, or each of many writes over one old version could get a checkpoint of its own.
      const isCheckpoint = (index + 1) % CHECKPOINT_EVERY === 0 && index + CHECKPOINT_EVERY < writes.length;
      if (isCheckpoint) this.#checkpoints.set(writeId, version);
      for (const baseId of baseIds) if (lastReader.get(baseId) === writeId) rebuilt.delete(baseId);
    }
    return rebuilt.get(id)!;
  }
}

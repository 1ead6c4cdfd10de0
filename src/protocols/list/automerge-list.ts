import type * as Automerge from '@automerge/automerge/slim';
import { type Replica, replicaKeyOf, type VersionVector } from '../../node/replica.ts';
import { isSameBytes } from '../gossip/signatures.ts';
import { actorIdOf, type AutomergeLibrary } from '../merge/automerge/automerge-engine.ts';
import { unpackedSizeOf } from '../merge/automerge/unpacked-size.ts';
import { type Edit, hasSeenEdit } from '../merge/edit.ts';
import { LatestByAuthor } from './latest-by-author.ts';
import { LibraryList, maxDeletedBy } from './library-list.ts';
import type { Move } from './moves.ts';
import { SHARED_THINGS, type ThingId } from './things.ts';

/** A plain string would become a text CRDT, with an operation for each letter. */
type ListDocument = { things: Automerge.ImmutableString[] };

/** Every replica writes the shared things as this actor, so all begin with the very same change. */
const FIRST_ACTOR = '00';
const LIST_ID = `1@${FIRST_ACTOR}`;

/** What an element names as its predecessor if it's inserted at the front. */
const HEAD = '_head';

/** A move's change that Automerge has been given. */
interface KnownChange {
  /** Null for the change that makes the list. */
  readonly edit: Edit | null;
  readonly hash: string;
  /** Counts its actor's changes, from 1. */
  readonly seq: number;
  /** The counter of its last operation. */
  readonly maxOp: number;
}

/** The list in Automerge. That can't move an element, so a move deletes it and inserts another. */
export class AutomergeList extends LibraryList {
  readonly #automerge: AutomergeLibrary;
  #doc: Automerge.Doc<ListDocument>;
  readonly #firstHash: string;
  readonly #changesByHash = new Map<string, KnownChange>();
  readonly #latestChanges = new LatestByAuthor<KnownChange>();

  constructor(self: Replica, automerge: AutomergeLibrary) {
    super(SHARED_THINGS.map((_, index) => `${index + 2}@${FIRST_ACTOR}`));
    this.#automerge = automerge;
    const first = automerge.change(automerge.init<ListDocument>({ actor: FIRST_ACTOR }), { time: 0 }, (doc) => {
      doc.things = SHARED_THINGS.map((thing) => new automerge.ImmutableString(thing));
    });
    this.#doc = automerge.clone(first, { actor: actorIdOf(replicaKeyOf(self)) });
    automerge.free(first);
    const hash = (this.#firstHash = automerge.getHeads(this.#doc)[0]!);
    this.#changesByHash.set(hash, { edit: null, hash, seq: 1, maxOp: SHARED_THINGS.length + 1 });
  }

  override write({ kind, thing }: Move): Uint8Array | null {
    const automerge = this.#automerge;
    const indexes = this.things.flatMap((each, index) => (each === thing ? index : []));
    if (kind === 'off' && indexes.length === 0) return null;
    const end = this.things.length - indexes.length;
    this.#doc = automerge.change(this.#doc, { time: 0 }, ({ things }) => {
      for (const index of indexes.toReversed()) automerge.deleteAt(things, index);
      if (kind !== 'off') automerge.insertAt(things, kind === 'on' ? end : 0, new automerge.ImmutableString(thing));
    });
    return automerge.getLastLocalChange(this.#doc)!;
  }

  override get things(): ThingId[] {
    return this.#doc.things.map(String) as ThingId[];
  }

  override thingsAt(seen: VersionVector): ThingId[] {
    const heads = [this.#firstHash, ...this.#latestChanges.at(seen).map(({ hash }) => hash)];
    return this.#automerge.view(this.#doc, heads).things.map(String) as ThingId[];
  }

  override get ids(): string[] {
    const backend = this.#automerge.getBackend(this.#doc);
    // Each is [type, value, operation id].
    return this.things.map((_, index) => backend.getAll(LIST_ID, index)[0]!.at(-1) as string);
  }

  override get storedBytes(): number {
    return this.#automerge.save(this.#doc).length;
  }

  override dispose(): void {
    this.#automerge.free(this.#doc);
  }

  /**
   * A change that contradicts earlier ones makes Automerge throw halfway, and leaves the document broken. So this writes
   * the change that an honest author would have made of the same ids, and only accepts those very bytes.
   */
  protected override read(move: Move, update: Uint8Array) {
    const { edit, thing } = move;
    // Its longest column has a value for each operation, or else the thing's letters.
    if (unpackedSizeOf(update) > maxDeletedBy(move) + thing.length) return null;
    const { hash, deps, ops } = this.#automerge.decodeChange(update);
    const dependencies = [...new Set(deps)].flatMap((dep) => this.#changesByHash.get(dep) ?? []);
    const isSeen = (change: KnownChange) => change.edit === null || hasSeenEdit(edit.seen, change.edit);
    const [actor, previous] = [actorIdOf(replicaKeyOf(edit.author)), this.#latestChanges.of(edit.author)];
    const startOp = Math.max(0, ...dependencies.map(({ maxOp }) => maxOp)) + 1;
    if (dependencies.length === 0 || !dependencies.every(isSeen) || startOp <= (previous?.maxOp ?? 0)) return null;

    const elementIds = ops.map((op) => String('elemId' in op ? op.elemId : HEAD));
    if (ops.length === 0 || elementIds.some((id) => parseInt(id) >= startOp)) return null;
    const after = ops.at(-1)!.action === 'del' ? undefined : elementIds.pop();
    const insertion = { action: 'set', obj: LIST_ID, elemId: after, insert: true, value: thing, pred: [] };
    const seq = (previous?.seq ?? 0) + 1;
    const honest = this.#automerge.encodeChange({
      actor,
      seq,
      startOp,
      time: 0,
      message: null,
      author: null,
      deps: dependencies.map((change) => change.hash),
      ops: [
        ...elementIds.map((elemId) => ({ action: 'del', obj: LIST_ID, elemId, pred: [elemId] })),
        ...(after === undefined ? [] : [insertion]),
      ] as unknown as typeof ops,
    });
    if (!isSameBytes(honest, update)) return null;

    const known = { edit, hash, seq, maxOp: startOp + ops.length - 1 };
    const id = `${known.maxOp}@${actor}`;
    return {
      deleted: elementIds,
      inserted: after === undefined ? null : { id, after: after === HEAD ? null : after, before: null },
      accept: () => {
        this.#changesByHash.set(hash, known);
        this.#latestChanges.add(edit, known);
      },
    };
  }

  protected override apply(updates: Uint8Array[]): void {
    [this.#doc] = this.#automerge.applyChanges(this.#doc, updates);
  }
}

import { type Replica, replicaKeyOf, type VersionVector } from '../../node/replica.ts';
import { type Edit, hasSeenEdit } from '../merge/edit.ts';
import type { Move } from './moves.ts';
import { SHARED_THINGS, type ThingId } from './things.ts';

/** One insertion of a thing, as a CRDT library stores it. A deleted copy stays, as a tombstone. */
export interface Copy {
  /** As the library writes it: `client:clock` in Yjs, and `counter@actor` in Automerge. */
  readonly id: string;
  readonly thing: ThingId;
  /** Null for the shared things of a new list. */
  readonly move: Move | null;
  /** The copy after which it was inserted: its `origin` in Yjs. Null at the front. */
  readonly after: Copy | null;
  /** The copy before which it was inserted: its `rightOrigin`. Automerge doesn't store that. */
  readonly before: Copy | null;
  /** The copies that its move has deleted. */
  readonly replaces: readonly Copy[];
  readonly deletedBy: Edit[];
}

/** What a library's update does, by the ids of copies. */
export interface Change {
  readonly deleted: readonly string[];
  readonly inserted: { readonly id: string; readonly after: string | null; readonly before: string | null } | null;
}

export type LibraryListFactory = (self: Replica) => LibraryList;

export const isOnListAt = (seen: VersionVector, { move, deletedBy }: Copy): boolean =>
  (move === null || hasSeenEdit(seen, move.edit)) && !deletedBy.some((edit) => hasSeenEdit(seen, edit));

/**
 * The most copies that a move can have to delete: one of each author that it has seen, and that of a new list. A few
 * bytes of an update could name billions, so that's checked before they're unpacked.
 */
export const maxDeletedBy = ({ edit }: Move): number => edit.seen.size + 1;

/**
 * A replica of the list in a CRDT library. A library applies any update that it's given, so this class only gives it
 * those that do what their move says.
 *
 * Invariant: whether an update is accepted only depends on what its author had seen. So all replicas decide alike.
 */
export abstract class LibraryList {
  readonly #copies = new Map<string, Copy>();
  /** By author and thing. */
  readonly #latestCopies = new Map<string, Copy>();
  readonly #givenEdits = new WeakSet<Edit>();

  /** @param firstIds those of the shared things in a new list */
  constructor(firstIds: readonly string[]) {
    for (const [index, id] of firstIds.entries()) {
      const [thing, after] = [SHARED_THINGS[index]!, this.#copies.get(firstIds[index - 1] ?? '') ?? null];
      this.#copies.set(id, { id, thing, move: null, after, before: null, replaces: [], deletedBy: [] });
    }
  }

  /** Makes this node's own move, and returns the library's update. Null if there was nothing to delete or insert. */
  abstract write(move: Move): Uint8Array | null;

  /** The library's own list, after all updates so far. */
  abstract get things(): ThingId[];

  /** The list as it was after these edits, which it has all been given. */
  abstract thingsAt(seen: VersionVector): ThingId[];

  /** The ids of the copies in `things`. */
  abstract get ids(): string[];

  /** The size of the document as the library saves it. */
  abstract get storedBytes(): number;

  /** Frees what a library holds in WebAssembly's memory. */
  dispose(): void {}

  /**
   * Null, or an exception, unless the update is its author's next one, and only deletes copies and inserts the move's thing.
   * Once it's accepted, `accept` is called.
   */
  protected abstract read(move: Move, update: Uint8Array): (Change & { accept(): void }) | null;

  protected abstract apply(updates: Uint8Array[]): void;

  /** Takes moves in causal order, this node's own included. */
  receive(moves: readonly { readonly move: Move; readonly update: Uint8Array | null }[]): void {
    const accepted: Uint8Array[] = [];
    for (const { move, update } of moves) {
      const change = update === null ? NO_CHANGE : this.#tryToRead(move, update);
      if (change === null || !this.#add(move, change)) continue;
      change.accept();
      if (update !== null) accepted.push(update);
    }
    if (accepted.length > 0) this.apply(accepted);
  }

  /** False if the move's author didn't run this library, or has sent an update that does something else. */
  wasGiven({ edit }: Move): boolean {
    return this.#givenEdits.has(edit);
  }

  copyOf(id: string): Copy | undefined {
    return this.#copies.get(id);
  }

  tombstoneCountAt(seen: VersionVector): number {
    let count = 0;
    for (const { deletedBy } of this.#copies.values()) if (deletedBy.some((edit) => hasSeenEdit(seen, edit))) count++;
    return count;
  }

  #tryToRead(move: Move, update: Uint8Array) {
    try {
      return this.read(move, update);
    } catch {
      // The libraries throw on bytes that are no update.
      return null;
    }
  }

  /** Returns false, without any effect, unless the change is what an honest node makes of this move. */
  #add(move: Move, { deleted, inserted }: Change): boolean {
    const { edit, kind, thing } = move;
    const seenCopy = (id: string) => {
      const copy = this.#copies.get(id);
      return copy && (copy.move === null || hasSeenEdit(edit.seen, copy.move.edit)) ? copy : undefined;
    };
    const replaces = [...new Set(deleted)]
      .flatMap((id) => seenCopy(id) ?? [])
      .filter((copy) => copy.thing === thing && isOnListAt(edit.seen, copy));
    if (replaces.length !== deleted.length || (inserted === null) !== (kind === 'off')) return false;

    // No author has two copies of a thing, so nobody can make the list long.
    const key = `${replicaKeyOf(edit.author)} ${thing}`;
    const latest = this.#latestCopies.get(key);
    if (latest && isOnListAt(edit.seen, latest) && !replaces.includes(latest)) return false;

    if (inserted !== null) {
      const [after, before] = [inserted.after, inserted.before].map((id) => (id === null ? null : seenCopy(id)));
      if (after === undefined || before === undefined || (kind === 'front' ? after : before) !== null) return false;
      const copy = { id: inserted.id, thing, move, after, before, replaces, deletedBy: [] };
      this.#copies.set(copy.id, copy);
      this.#latestCopies.set(key, copy);
    }
    for (const { deletedBy } of replaces) deletedBy.push(edit);
    this.#givenEdits.add(edit);
    return true;
  }
}

const NO_CHANGE = { deleted: [], inserted: null, accept: () => {} };

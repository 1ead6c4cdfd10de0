import type { Replica, VersionVector } from '../../node/replica.ts';
import { LIST_LIBRARIES, type ListEngine, type ListLibrary } from '../../room/live/live-class.ts';
import type { LoggedEdit } from '../board/log.ts';
import type { Edit } from '../merge/edit.ts';
import type { EngineEffect } from '../merge/effect.ts';
import { LatestByAuthor } from './latest-by-author.ts';
import type { LibraryList, LibraryListFactory } from './library-list.ts';
import { LwwList } from './lww-list.ts';
import { type MarkedList, markedList } from './marks.ts';
import { type Move, moveOf } from './moves.ts';
import type { ThingId } from './things.ts';

/** A step gives each engine this many edits, or this many bytes of updates. Automerge takes about 40 ms for either. */
const MAX_EDITS_PER_STEP = 200;
const MAX_BYTES_PER_STEP = 100_000;

interface RunningLibrary {
  readonly list: LibraryList;
  /** How many of the log's edits it has been given. */
  editCount: number;
}

/**
 * The live class's list, merged in three ways. Phones and the projector each have one, which follows their board's log.
 * It does so in steps, and only when asked, because 45 minutes of tapping are seconds of work.
 */
export class SharedList {
  readonly records: readonly LoggedEdit[];
  readonly lww = new LwwList();
  readonly stoppedLibraries = new Set<ListLibrary>();
  readonly #self: Replica;
  readonly #ownersMoves = new LatestByAuthor<Move>();
  /** How many of the log's edits `lww` and `#ownersMoves` have been given. */
  #editCount = 0;
  readonly #libraries = new Map<ListLibrary, RunningLibrary>();

  /** @param records a log in causal order, which only grows */
  constructor(records: readonly LoggedEdit[], self: Replica) {
    this.records = records;
    this.#self = self;
  }

  /** Runs those libraries from now on that have a factory. A new one begins with the log's first edit. */
  useLibraries(factoryOf: (name: ListLibrary) => LibraryListFactory | undefined): void {
    for (const name of LIST_LIBRARIES) {
      const [factory, running] = [factoryOf(name), this.#libraries.get(name)];
      if (factory && !running && !this.stoppedLibraries.has(name))
        this.#libraries.set(name, { list: factory(this.#self), editCount: 0 });
      if (factory) continue;
      running?.list.dispose();
      this.#libraries.delete(name);
    }
  }

  dispose(): void {
    this.useLibraries(() => undefined);
  }

  library(name: ListLibrary): LibraryList | undefined {
    return this.#libraries.get(name)?.list;
  }

  /** Whether more is waiting than a page should leave to its next frame. */
  isFarBehind(editCount = this.records.length): boolean {
    return this.#endOfStep(this.#leastEditCount, editCount) < editCount;
  }

  /** Takes one step towards the log's first `editCount` edits. Returns whether all engines have them now. */
  catchUp(editCount = this.records.length): boolean {
    const end = this.#endOfStep(this.#editCount, editCount);
    for (const { move } of this.#movesBetween(this.#editCount, end)) {
      this.lww.add(move);
      if (move.kind !== 'front') this.#ownersMoves.add(move.edit, move);
    }
    this.#editCount = end;
    for (const [name, library] of this.#libraries) {
      const end = this.#endOfStep(library.editCount, editCount);
      const moves = this.#movesBetween(library.editCount, end).flatMap(({ move, effects }) => {
        const effect = effects.find(({ engine }) => engine === name);
        return effect ? { move, update: effect.operation } : [];
      });
      library.editCount = end;
      this.#guarded(name, () => library.list.receive(moves));
    }
    return this.#leastEditCount >= editCount;
  }

  /** Catches up if one step is enough, and returns whether it has. Otherwise it leaves the work to later steps. */
  catchUpIfNear(editCount = this.records.length): boolean {
    return !this.isFarBehind(editCount) && this.catchUp(editCount);
  }

  /** Makes this node's own move in each library, and returns their updates. It must have caught up. */
  write(edit: Edit): EngineEffect[] {
    const move = moveOf(edit)!;
    // Nobody keeps a ledger of the list, which is what the other two fields are for.
    return [...this.#libraries].flatMap(
      ([engine, { list }]) =>
        this.#guarded(engine, () => ({ engine, operation: list.write(move), wasVisible: true, removedSpans: [] })) ??
        [],
    );
  }

  /** Each owner's last move of their own thing among these edits, in the order of the owners' ids. */
  lastMovesAt(seen: VersionVector): ReadonlyMap<ThingId, Move> {
    const byOwner = ({ edit: { author: a } }: Move, { edit: { author: b } }: Move) =>
      a.node === b.node ? a.incarnation - b.incarnation : a.node < b.node ? -1 : 1;
    const moves = this.#ownersMoves.at(seen).sort(byOwner);
    return new Map(moves.map((move) => [move.thing, move]));
  }

  /** An engine's list at a node that has these edits. Null unless it runs. It must have caught up with them. */
  listAt(engine: ListEngine, seen: VersionVector): MarkedList | null {
    if (engine === 'lww') return markedList(this.lww.thingsAt(seen), this.lastMovesAt(seen), () => true);
    const library = this.#libraries.get(engine);
    if (library === undefined) return null;
    const { list, editCount } = library;
    const hasNoOthers = [...seen.values()].reduce((sum, count) => sum + count, 0) === editCount;
    const things = hasNoOthers ? list.things : list.thingsAt(seen);
    return markedList(things, this.lastMovesAt(seen), (move) => list.wasGiven(move));
  }

  get #leastEditCount(): number {
    return Math.min(this.#editCount, ...[...this.#libraries.values()].map(({ editCount }) => editCount));
  }

  /** A library that has thrown may be halfway through an update. It's stopped, and the other engines go on. */
  #guarded<Result>(name: ListLibrary, use: () => Result): Result | undefined {
    try {
      return use();
    } catch {
      this.stoppedLibraries.add(name);
      this.#libraries.delete(name);
      return undefined;
    }
  }

  #endOfStep(start: number, editCount: number): number {
    let [end, bytes] = [start, 0];
    for (; end < Math.min(editCount, start + MAX_EDITS_PER_STEP) && bytes < MAX_BYTES_PER_STEP; end++)
      for (const { operation } of this.records[end]!.effects) bytes += operation?.length ?? 0;
    return end;
  }

  #movesBetween(start: number, end: number) {
    return this.records.slice(start, end).flatMap(({ edit, effects }) => {
      const move = moveOf(edit);
      return move ? { move, effects } : [];
    });
  }
}

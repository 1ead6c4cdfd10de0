import { encodeSpans, parseSpan, type EngineEffect } from '../effect.ts';
import { atomKey, missingFrom, type Atom, type FieldContent, type EngineName } from '../engine.ts';
import {
  areConcurrent,
  fieldIdOf,
  editIdOf,
  isRemoval,
  hasSeenEdit,
  hasSeenId,
  type BoardAction,
  type Edit,
  type EditId,
} from '../edit.ts';
import { replicaKeyOf, type ReplicaKey } from '../../../node/replica.ts';
import { withoutCommonEnds } from '../rope.ts';

/**
 * A ledger says what happened to every edit of the shared board in one merge engine (a way of merging, such as last
 * write wins): its fate, such as lost or visible. It's decided from what the edit added and removed on its author's
 * board, and from what the board holds now. Both are lists of atoms: an atom is one letter, item, value or increment,
 * named by the edit that added it.
 */

/** An edit, and what it did in each of its author's engines. */
export interface EditRecord {
  readonly edit: Edit;
  readonly effects: readonly EngineEffect[];
}

/**
 * Finds an edit's effect by comparing its field (a text, a counter or the like) on its author's board before and after.
 * The lists may leave out what the edit didn't touch. `operation` is the engine's encoding of the edit, or null if it
 * changed nothing.
 */
export function effectOf(
  edit: Edit,
  operation: EngineEffect['operation'],
  before: readonly Atom[],
  after: readonly Atom[],
): Omit<EngineEffect, 'engine'> {
  const ownId = editIdOf(edit);
  const visibleIndexes = new Set(after.filter((atom) => atom.edit === ownId).map(({ index }) => index));
  const wasVisible = operation === null || visibleIndexes.size >= atomCountOf(edit.action);
  return { operation, wasVisible, removedSpans: encodeSpans(missingFrom(after, before)) };
}

/** How many atoms an edit makes. Typed text has one for each UTF-16 unit, like positions. */
function atomCountOf(action: BoardAction): number {
  return isRemoval(action) ? 0 : action.do === 'type' ? action.text.length : 1;
}

/**
 * What can happen to an edit. The worst comes first, and if several apply, the first one counts.
 *
 * - `lost`: part of it is gone, although nobody who had seen it removed it.
 * - `doubled`: part of it is there twice.
 * - `resurrected`: what it removed is back.
 * - `superseded`: somebody who had seen it has removed or replaced part of it.
 * - `visible`: all of it is on the board.
 */
export type EditFate = 'lost' | 'doubled' | 'resurrected' | 'superseded' | 'visible';

export interface LedgerEntry {
  readonly edit: Edit;
  readonly fate: EditFate;
  /** Whether its author's own board ever showed it. */
  readonly wasVisible: boolean;
  /** The edit that erased it, replaced it, or brought back what it removed. */
  readonly cause: Edit | null;
}

/** What happened to one letter, item, value or increment. `resurrected`: somebody removed it, and it's there anyway. */
export type AtomMark = 'lost' | 'doubled' | 'resurrected' | 'kept';

export interface Ledger {
  readonly counts: Readonly<Record<EditFate, number>>;
  /** Sorted by their authors' wall clocks. The list is slow to build, so that's only done on demand. */
  readonly entries: readonly LedgerEntry[];
}

/** A ledger's findings atom by atom, for a page that highlights them. */
export interface AtomMarks {
  /** In the order of the ledger's entries. */
  readonly lostAtoms: readonly Atom[];
  /** The lost edits that not even their authors' boards showed. */
  readonly neverVisibleEdits: readonly Edit[];
  /** The removals that were undone, in the order of the ledger's entries. */
  readonly undoneRemovals: readonly Edit[];
  /** The edit that made an atom. A hostile tab can make a library show one that no edit has made. */
  editOf(atom: Atom): Edit | undefined;
  /** For an atom that is on the board, or one of `lostAtoms`. */
  markOf(atom: Atom): AtomMark;
  /**
   * Moving a list item makes a new atom. For such an atom, this gives the one with which the item was first inserted.
   * Any other atom is its own origin.
   */
  originOf(atom: Atom): Atom;
}

/** How many edits one call of `prepare` handles. That takes about 5 ms on a laptop. */
const EDITS_PER_SLICE = 500;

/**
 * What the board holds now. `hidden` atoms are kept but not shown, such as the position that lost when two people
 * moved one list item.
 */
type Fields = readonly Pick<FieldContent, 'atoms' | 'hidden'>[];

/** An edit as the ledger tracks it: what it added and removed in this engine. */
interface Write {
  readonly arrivalIndex: number;
  readonly edit: Edit;
  readonly wasVisible: boolean;
  readonly atoms: AtomsOfEdit;
  /** How many atoms this edit made. */
  readonly addedCount: number;
  /** The atoms that this edit removed from its author's board. */
  removals: readonly Removal[];
  /** The writes that asked for exactly the same, including this one. */
  sameAction: readonly Write[];
}

/** What is known about the atoms of one edit. Other edits can name these atoms before the edit itself has arrived. */
interface AtomsOfEdit {
  readonly id: EditId;
  /** By the atom's index: how often it's on the board. */
  readonly occurrences: (number | undefined)[];
  /** The writes that made these atoms. There's exactly one, unless the edit is forged or hasn't arrived. */
  creators: Write[] | null;
  removals: Removal[] | null;
}

/** Consecutive atoms of another edit that `remover` has taken off its author's board, and so removed knowingly. */
interface Removal {
  readonly remover: Write;
  readonly atoms: AtomsOfEdit;
  readonly first: number;
  readonly length: number;
}

/**
 * Whether `a` did what `b` wanted, so that nothing is lost if only `a` survives. Two increments are never duplicates,
 * because each was meant to count. For a value or a set's item, `a` may be concurrent or later. Other edits are only
 * duplicates if both authors began with the same board.
 */
export function areDuplicates(a: Edit, b: Edit): boolean {
  if (a.action.do === 'increment' || hasSeenEdit(b.seen, a) || JSON.stringify(a.action) !== JSON.stringify(b.action))
    return false;
  if (a.action.do === 'set' || a.action.do === 'add') return true;
  if (hasSeenEdit(a.seen, b)) return false;
  const countBeforeEdit = ({ seen, author }: Edit, key: ReplicaKey) =>
    (seen.get(key) ?? 0) - Number(key === replicaKeyOf(author));
  return [...a.seen.keys(), ...b.seen.keys()].every((key) => countBeforeEdit(a, key) === countBeforeEdit(b, key));
}

/**
 * Keeps one engine's ledger up to date. A write's fate only depends on the atoms that it added and removed, so it's
 * only classified again when one of them comes, goes or is removed. Moves and duplicates are the exceptions: they tie
 * edits together, and are looked at every time. It ignores edits whose authors lack this engine.
 */
export class LedgerKeeper {
  readonly #engine: EngineName;
  /** Edits that haven't been processed yet. Most ledgers are never asked for, so the work is put off until one is. */
  readonly #backlog: EditRecord[] = [];
  readonly #atomsByEdit = new Map<EditId, AtomsOfEdit>();
  /** By the edit's action, as JSON. */
  readonly #writesByAction = new Map<string, Write[]>();
  readonly #writes: Write[] = [];
  /** The moves of list items, each with the atom at which its item was before. */
  readonly #moves: { readonly write: Write; readonly from: Atom }[] = [];
  /** The writes whose fates may be out of date. */
  readonly #stale = new Set<Write>();

  // This field and the ones below are as of the latest call of `ledger`.
  #boardAtoms: readonly Atom[] = [];
  /** For the atom of each move, by its key, the atom with which its item was inserted. */
  #origins = new Map<string, Atom>();
  /** By atom key: the atoms that are hidden or belong to a moved list item. Atoms of one list item share an `item`. */
  #itemPlaces = new Map<string, { readonly atom: Atom; readonly item: { visibleCount: number } }>();
  /**
   * The writes with an atom that is gone although no edit removed it. They're lost, unless a duplicate did the same
   * (`areDuplicates`).
   */
  readonly #vanished = new Set<Write>();
  /** Each write's fate, by `arrivalIndex`. Null until the write has been classified. */
  readonly #fates: (EditFate | null)[] = [];
  /** By `arrivalIndex`: the edit that replaced a superseded write. */
  readonly #replacers: (Edit | null)[] = [];
  readonly #counts = { lost: 0, doubled: 0, resurrected: 0, superseded: 0, visible: 0 };

  constructor(engine: EngineName) {
    this.#engine = engine;
  }

  /** Edits may be added in any order, but each only once. */
  add(record: EditRecord): void {
    this.#backlog.push(record);
  }

  /**
   * Does one slice of the work of `ledger`, so that a page stays responsive between calls. Returns true, and does
   * nothing, if no more than one slice is left.
   */
  prepare(fields: () => Fields): boolean {
    if (this.#backlog.length + this.#stale.size <= EDITS_PER_SLICE) return true;
    if (this.#backlog.length > EDITS_PER_SLICE) {
      for (const record of this.#backlog.splice(0, EDITS_PER_SLICE)) this.#register(record);
    } else {
      this.#catchUp(fields());
      this.#classifyStale(EDITS_PER_SLICE);
    }
    return false;
  }

  #register({ edit, effects }: EditRecord): void {
    for (const { engine, operation, wasVisible, removedSpans } of effects) {
      if (engine !== this.#engine) continue;
      const atoms = this.#atomsOf(editIdOf(edit));
      const addedCount = operation === null ? 0 : atomCountOf(edit.action);
      const actionKey = JSON.stringify(edit.action);
      const write: Write = {
        arrivalIndex: this.#writes.length,
        edit,
        wasVisible,
        atoms,
        addedCount,
        removals: [],
        sameAction: [],
      };
      const sameAction = appended(this.#writesByAction.get(actionKey), write);
      this.#writesByAction.set(actionKey, sameAction);
      write.sameAction = sameAction;
      write.removals = removedSpans
        .map(parseSpan)
        .filter(({ length }) => length > 0)
        .map(({ edit, first, length }) => ({ remover: write, atoms: this.#atomsOf(edit), first, length }));
      atoms.creators = appended(atoms.creators, write);
      for (const removal of write.removals) {
        removal.atoms.removals = appended(removal.atoms.removals, removal);
        for (const creator of removal.atoms.creators ?? []) this.#stale.add(creator);
      }
      // A move only counts if it removed an earlier edit's atom, so that forged moves can't form a cycle.
      const isEarlier = (removal: Removal) => removal.atoms !== atoms && hasSeenId(edit.seen, removal.atoms.id);
      const from = edit.action.do === 'move' && addedCount > 0 ? write.removals.find(isEarlier) : undefined;
      if (from) this.#moves.push({ write, from: { edit: from.atoms.id, index: from.first } });
      this.#writes.push(write);
      this.#fates.push(null);
      this.#replacers.push(null);
      this.#stale.add(write);
    }
  }

  /** Brings the ledger up to date, and returns a snapshot: edits that are added later don't change it. */
  ledger(fields: Fields): Ledger {
    this.#catchUp(fields);
    this.#classifyStale(Infinity);
    for (const write of this.#vanished) if (write.sameAction.length > 1) this.#classifyByDuplicate(write);

    const [writes, fates, replacers] = [
      this.#writes.slice(),
      this.#fates.slice() as EditFate[],
      this.#replacers.slice(),
    ];
    let entries: readonly LedgerEntry[] | undefined;
    return {
      counts: { ...this.#counts },
      get entries() {
        return (entries ??= entriesOf(writes.sort(byWallClock), fates, replacers));
      },
    };
  }

  /** The marks for the latest result of `ledger`. They're only valid until the next edit. */
  marks(): AtomMarks {
    const itemKeyOf = (atom: Atom) => atomKey(this.#originOf(atom));
    const drops = this.#writes.filter(({ edit }) => edit.action.do === 'drop').flatMap(({ removals }) => removals);
    const droppedItems = new Set(
      drops.flatMap(({ atoms, first, length }) =>
        indexRange(first, length).map((index) => itemKeyOf({ edit: atoms.id, index })),
      ),
    );
    const lost = [...this.#vanished]
      .filter(({ arrivalIndex }) => this.#fates[arrivalIndex] === 'lost')
      .sort(byWallClock);
    return {
      neverVisibleEdits: lost.filter(({ wasVisible }) => !wasVisible).map(({ edit }) => edit),
      undoneRemovals: this.#writes
        .filter(({ arrivalIndex }) => this.#fates[arrivalIndex] === 'resurrected')
        .sort(byWallClock)
        .map(({ edit }) => edit),
      editOf: (atom) => this.#atomsByEdit.get(atom.edit)?.creators?.[0]?.edit,
      lostAtoms: lost.flatMap((write) => {
        const removers = removersOf(write);
        return missingIndexesOf(write).flatMap((index) => (removers[index] ? [] : [{ edit: write.atoms.id, index }]));
      }),
      markOf: (atom) => {
        const { index } = atom;
        const atoms = this.#atomsOf(atom.edit);
        if (!atoms.occurrences[index]) return 'lost';
        if (this.#itemOccurrences(atoms, index) > 1) return 'doubled';
        const isRemoved = atoms.removals?.some(({ first, length }) => first <= index && index < first + length);
        return isRemoved || (droppedItems.size > 0 && droppedItems.has(itemKeyOf(atom))) ? 'resurrected' : 'kept';
      },
      originOf: (atom) => this.#originOf(atom),
    };
  }

  /** Takes in the backlog and the board's present fields, and marks the writes that have to be classified again. */
  #catchUp(fields: Fields): void {
    for (const record of this.#backlog.splice(0)) this.#register(record);
    this.#recountAtoms(fields);
    this.#trackMovedItems(fields);
  }

  #classifyStale(limit: number): void {
    let count = 0;
    for (const write of this.#stale) {
      if (count++ === limit) return;
      this.#classify(write);
      this.#stale.delete(write);
    }
  }

  /**
   * Counts the atoms that have come and gone. An engine returns the same object for an atom each time, so the unchanged
   * ends of the list can be skipped.
   */
  #recountAtoms(fields: Fields): void {
    const board: Atom[] = [];
    for (const { atoms } of fields) for (const atom of atoms) board.push(atom);
    const [before, after] = withoutCommonEnds(this.#boardAtoms, board);
    const occurrencesBefore = new Map<AtomsOfEdit, AtomsOfEdit['occurrences']>();
    const adjust = (stretch: readonly Atom[], change: number) => {
      // Consecutive letters are mostly from one edit, so the latest lookup is remembered.
      let atoms: AtomsOfEdit | undefined;
      for (const { edit, index } of stretch) {
        if (atoms?.id !== edit) {
          atoms = this.#atomsOf(edit);
          if (!occurrencesBefore.has(atoms)) occurrencesBefore.set(atoms, atoms.occurrences.slice());
        }
        atoms.occurrences[index] = (atoms.occurrences[index] ?? 0) + change;
      }
    };
    adjust(before, -1);
    adjust(after, 1);
    for (const [atoms, earlier] of occurrencesBefore)
      if (atoms.occurrences.some((times, index) => times !== earlier[index])) this.#markStale(atoms);
    this.#boardAtoms = board;
  }

  /** Finds out which atoms are places of the same list item: each move gives an item a new place, with its own atom. */
  #trackMovedItems(fields: Fields): void {
    // An edit's author has seen more edits than the author of any of its causes, so sorting by that count gives a
    // causal order.
    const seenCount = ({ edit }: Write) => [...edit.seen.values()].reduce((sum, count) => sum + count, 0);
    this.#moves.sort((a, b) => seenCount(a.write) - seenCount(b.write) || byWallClock(a.write, b.write));
    const hidden = fields.flatMap(({ hidden = [] }) => hidden);
    const atoms = [...hidden];
    this.#origins = new Map();
    for (const { write, from } of this.#moves) {
      const atom = { edit: write.atoms.id, index: 0 };
      this.#origins.set(atomKey(atom), this.#originOf(from));
      atoms.push(atom, this.#originOf(atom));
    }

    const previousPlaces = this.#itemPlaces;
    const hiddenKeys = new Set(hidden.map(atomKey));
    const items = new Map<string, { visibleCount: number }>();
    this.#itemPlaces = new Map();
    for (const [key, atom] of new Map(atoms.map((atom) => [atomKey(atom), atom]))) {
      const origin = atomKey(this.#originOf(atom));
      const item = items.get(origin) ?? { visibleCount: 0 };
      items.set(origin, item);
      if (!hiddenKeys.has(key)) item.visibleCount += this.#atomsOf(atom.edit).occurrences[atom.index] ?? 0;
      this.#itemPlaces.set(key, { atom, item });
    }
    for (const { atom } of [...previousPlaces.values(), ...this.#itemPlaces.values()])
      this.#markStale(this.#atomsOf(atom.edit));
  }

  #classify(write: Write): void {
    const { edit, atoms, addedCount } = write;
    const missingIndexes = missingIndexesOf(write);
    const removers = missingIndexes.length > 0 ? removersOf(write) : [];
    if (missingIndexes.some((index) => !removers[index])) {
      this.#vanished.add(write);
      return this.#setFate(write, 'lost');
    }
    this.#vanished.delete(write);
    if (indexRange(0, addedCount).some((index) => atoms.occurrences[index] && this.#itemOccurrences(atoms, index) > 1))
      return this.#setFate(write, 'doubled');
    const isBack = ({ atoms, first, length }: Removal) =>
      indexRange(first, length).some(
        (index) => atoms.occurrences[index] || (edit.action.do === 'drop' && this.#itemOccurrences(atoms, index) > 0),
      );
    if (write.removals.some(isBack)) return this.#setFate(write, 'resurrected');
    if (missingIndexes.length > 0) return this.#setFate(write, 'superseded', removers[missingIndexes[0]!]!.edit);
    this.#setFate(write, 'visible');
  }

  /**
   * A write isn't lost if its duplicate did the same. A replaced duplicate only counts if the person who replaced it
   * had seen both writes.
   */
  #classifyByDuplicate(write: Write): void {
    const { edit, sameAction } = write;
    // Increments have no duplicates, and there can be thousands of the same.
    if (edit.action.do === 'increment') return;
    const duplicates = sameAction.filter(
      (other) => other.addedCount > 0 && !this.#vanished.has(other) && areDuplicates(other.edit, edit),
    );
    for (const duplicate of duplicates.sort(byWallClock)) {
      const removers = removersOf(duplicate);
      const replacers = missingIndexesOf(duplicate).map((index) => removers[index]!.edit);
      if (replacers.every(({ seen }) => hasSeenEdit(seen, edit)))
        return this.#setFate(write, replacers.length > 0 ? 'superseded' : 'visible', replacers[0]);
    }
    this.#setFate(write, 'lost');
  }

  #setFate({ arrivalIndex }: Write, fate: EditFate, replacer: Edit | null = null): void {
    const before = this.#fates[arrivalIndex];
    if (before) this.#counts[before] -= 1;
    this.#counts[fate] += 1;
    this.#fates[arrivalIndex] = fate;
    this.#replacers[arrivalIndex] = replacer;
  }

  #markStale({ creators, removals }: AtomsOfEdit): void {
    for (const write of creators ?? []) this.#stale.add(write);
    for (const { remover } of removals ?? []) this.#stale.add(remover);
  }

  /** How often this atom's item is shown, in whichever of its places. */
  #itemOccurrences({ id, occurrences }: AtomsOfEdit, index: number): number {
    const place = this.#itemPlaces.size > 0 ? this.#itemPlaces.get(atomKey({ edit: id, index })) : undefined;
    return place?.item.visibleCount ?? occurrences[index] ?? 0;
  }

  #originOf(atom: Atom): Atom {
    return this.#origins.size === 0 ? atom : (this.#origins.get(atomKey(atom)) ?? atom);
  }

  #atomsOf(id: EditId): AtomsOfEdit {
    let atoms = this.#atomsByEdit.get(id);
    // `occurrences` begins with one entry, because most edits make one atom.
    if (!atoms) this.#atomsByEdit.set(id, (atoms = { id, occurrences: [0], creators: null, removals: null }));
    return atoms;
  }
}

/**
 * Appends to a list, or begins one. Most lists here only ever have one item, and an empty array that is pushed to would
 * reserve room for many.
 */
function appended<Item>(list: Item[] | null | undefined, item: Item): Item[] {
  list?.push(item);
  return list ?? [item];
}

function indexRange(first: number, length: number): number[] {
  return new Array<number>(length).fill(first).map((first, offset) => first + offset);
}

/** The indexes of the atoms that this write made and that aren't on the board. */
function missingIndexesOf({ atoms, addedCount }: Write): number[] {
  return indexRange(0, addedCount).filter((index) => !atoms.occurrences[index]);
}

/** By index: the first write, by clock, that knowingly removed each atom that this one made. */
function removersOf({ atoms, addedCount }: Write): (Write | undefined)[] {
  const removers = new Array<Write | undefined>(addedCount);
  for (const { remover, first, length } of atoms.removals ?? [])
    for (let index = first; index < Math.min(first + length, addedCount); index++) {
      const other = removers[index];
      if (!other || byWallClock(remover, other) < 0) removers[index] = remover;
    }
  return removers;
}

/** @param writes sorted by wall clock. `fates` and `replacers` are indexed by `arrivalIndex` */
function entriesOf(
  writes: readonly Write[],
  fates: readonly EditFate[],
  replacers: readonly (Edit | null)[],
): LedgerEntry[] {
  const isLost = ({ arrivalIndex }: Write) => fates[arrivalIndex] === 'lost';
  let writesByCell: ReadonlyMap<string, readonly Write[]> | undefined;
  /** The edit that caused a write to be lost, or that brought back what the write had removed. */
  const causeOf = (write: Write): Edit | null => {
    const { edit, wasVisible } = write;
    writesByCell ??= groupByCell(writes);
    const cell = writesByCell.get(cellKeyOf(edit.action))!.filter((other) => other !== write);
    const concurrentWrites = cell.filter((other) => areConcurrent(edit, other.edit));
    const survivingRival = likeliestWinner(
      write,
      concurrentWrites.filter((other) => other.addedCount + other.removals.length > 0 && !isLost(other)),
    );
    if (!isLost(write)) return survivingRival;
    // If a write never showed on its author's own board, a wrong clock made it lose to a write that its author had
    // seen. The winner may be a removal that found nothing to remove.
    const seenWinner = likeliestWinner(
      write,
      cell.filter((other) => hasSeenEdit(edit.seen, other.edit) && !isLost(other)),
    );
    const concurrentWinner = survivingRival ?? likeliestWinner(write, concurrentWrites);
    return wasVisible ? (concurrentWinner ?? seenWinner) : (seenWinner ?? concurrentWinner);
  };

  return writes.map((write): LedgerEntry => {
    const { arrivalIndex, edit, wasVisible } = write;
    const fate = fates[arrivalIndex]!;
    if (fate !== 'lost' && fate !== 'resurrected')
      return { edit, fate, wasVisible, cause: replacers[arrivalIndex] ?? null };
    let cachedCause: Edit | null | undefined;
    return {
      edit,
      fate,
      wasVisible,
      // Only computed when needed, because it searches all edits of the same cell.
      get cause() {
        return cachedCause === undefined ? (cachedCause = causeOf(write)) : cachedCause;
      },
    };
  });
}

function groupByCell(writes: readonly Write[]): ReadonlyMap<string, readonly Write[]> {
  const writesByCell = new Map<string, Write[]>();
  for (const write of writes) {
    const cell = cellKeyOf(write.edit.action);
    if (!writesByCell.has(cell)) writesByCell.set(cell, []);
    writesByCell.get(cell)!.push(write);
  }
  return writesByCell;
}

/** A cell is what a write can overwrite as a whole in some engine: a field, or one item of a set. */
function cellKeyOf(action: BoardAction): string {
  return JSON.stringify([fieldIdOf(action), action.do === 'add' || action.do === 'remove' ? action.item : '']);
}

/**
 * Picks the likeliest of `candidates` to have beaten `write`: the first with a later wall clock, or else the last one.
 * Most engines decide by clocks.
 *
 * @param candidates sorted by wall clock
 */
function likeliestWinner(write: Write, candidates: readonly Write[]): Edit | null {
  const later = candidates.find((other) => byWallClock(other, write) > 0);
  return (later ?? candidates.at(-1))?.edit ?? null;
}

function byWallClock(a: Write, b: Write): number {
  if (a.edit.wallClockMs !== b.edit.wallClockMs) return a.edit.wallClockMs - b.edit.wallClockMs;
  return a.atoms.id < b.atoms.id ? -1 : a.atoms.id > b.atoms.id ? 1 : 0;
}

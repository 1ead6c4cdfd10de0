import type { Milliseconds } from '../../../node/vocabulary.ts';
import { packed, runOf, type Effect } from '../effect.ts';
import { atomKey, missingFrom, type Atom, type Content, type EngineName } from '../engine.ts';
import {
  areConcurrent,
  fieldOf,
  idOf,
  isRemoval,
  keyOf,
  knows,
  knowsId,
  type BoardAction,
  type Edit,
  type EditId,
  type ReplicaKey,
} from '../edit.ts';
import { withoutCommonEnds } from '../rope.ts';

/**
 * Decides what happened to every edit in one engine, from its effect on its author's board and from
 * what the board consists of now. README.md has LEDGER-1 to LEDGER-12.
 */

export interface EditRecord {
  readonly edit: Edit;
  readonly effects: readonly Effect[];
}

/**
 * Finds an edit's effect by comparing its field on its author's board before and after. The lists may leave out what
 * the edit didn't touch (`Difference`).
 */
export function effectOf(
  edit: Edit,
  bytes: Effect['bytes'],
  before: readonly Atom[],
  after: readonly Atom[],
): Omit<Effect, 'engine'> {
  const own = idOf(edit);
  const shown = new Set(after.filter((atom) => atom.edit === own).map(({ index }) => index));
  const isShown = bytes === null || shown.size >= atomsBy(edit.action);
  return { bytes, shown: isShown, took: packed(missingFrom(after, before)) };
}

/** How many atoms an edit makes. Typed text has one for each UTF-16 unit, like positions. */
function atomsBy(action: BoardAction): number {
  return isRemoval(action) ? 0 : action.do === 'type' ? action.text.length : 1;
}

/** The worst first. If several apply, the first one counts. */
export const FATES = ['lost', 'doubled', 'resurrected', 'superseded', 'visible'] as const;
export type Fate = (typeof FATES)[number];

/** How far ahead its author's clock was at this edit. Null if nobody knows. */
export type ClockOff = (edit: Edit) => Milliseconds | null;

export interface LedgerEntry {
  readonly edit: Edit;
  readonly fate: Fate;
  /** Whether its author's own board ever showed it. */
  readonly shown: boolean;
  readonly clockOffMs: Milliseconds | null;
  /** The edit that erased it, replaced it, or brought back what it removed. */
  readonly by: Edit | null;
  /** How far ahead the clock of the author of `by` was. Null if that's unknown, or `by` is null. */
  readonly byClockOffMs: Milliseconds | null;
}

/** What happened to one letter, item, value or increment. `resurrected`: somebody removed it, and it's there anyway. */
export type Mark = 'lost' | 'doubled' | 'resurrected' | 'kept';

export interface Ledger {
  readonly counts: Readonly<Record<Fate, number>>;
  /** Sorted by their authors' wall clocks. They're only listed when asked for, which takes longer than the rest. */
  readonly entries: readonly LedgerEntry[];
}

/** The same findings atom by atom, for a page that marks them. */
export interface Marks {
  /** In the order of the ledger's entries. */
  readonly lostAtoms: readonly Atom[];
  /** The lost edits that not even their authors' boards showed. */
  readonly neverShown: readonly Edit[];
  /** The removals that were undone, in the order of the ledger's entries. */
  readonly undone: readonly Edit[];
  /** The edit that made an atom. A hostile tab can make a library show one that no edit has made. */
  editOf(atom: Atom): Edit | undefined;
  /** For an atom that is on the board, or one of `lostAtoms`. */
  markOf(atom: Atom): Mark;
  /** A move makes a new atom. This gives the one with which its item was inserted; for all others, the atom itself. */
  originOf(atom: Atom): Atom;
}

/** How many edits one call of `prepare` handles. That takes about 5 ms on a laptop. */
const EDITS_PER_SLICE = 500;

type Fields = readonly Pick<Content, 'atoms' | 'hidden'>[];

/** What an edit did in one engine. */
interface Write {
  /** Counts the writes in order of arrival. */
  readonly nth: number;
  readonly edit: Edit;
  readonly shown: boolean;
  readonly atoms: AtomsOfEdit;
  /** How many atoms this edit made. */
  readonly made: number;
  /** The atoms that this edit removed from its author's board. */
  took: readonly Removal[];
  /** The writes that asked for exactly the same, including this one. */
  sameAction: readonly Write[];
}

/** What is known about the atoms of one edit. Other edits can name these atoms before the edit itself has arrived. */
interface AtomsOfEdit {
  readonly id: EditId;
  /** By index: how often that atom is on the board. */
  readonly times: (number | undefined)[];
  /** The writes that made these atoms. There's exactly one, unless the edit is forged or hasn't arrived. */
  creators: Write[] | null;
  removals: Removal[] | null;
}

/** A write has knowingly removed these atoms, which follow each other. */
interface Removal {
  readonly by: Write;
  readonly atoms: AtomsOfEdit;
  readonly first: number;
  readonly length: number;
}

/**
 * Two edits are duplicates if `a` did what `b` wanted. Two increments are never duplicates: each was meant to count. A value or
 * an item may also be written again later. Edits at a position are only duplicates if both began with the same board.
 */
export function areDuplicates(a: Edit, b: Edit): boolean {
  if (a.action.do === 'increment' || knows(b.seen, a) || JSON.stringify(a.action) !== JSON.stringify(b.action))
    return false;
  if (a.action.do === 'set' || a.action.do === 'add') return true;
  if (knows(a.seen, b)) return false;
  const before = ({ seen, author }: Edit, key: ReplicaKey) => (seen.get(key) ?? 0) - Number(key === keyOf(author));
  return [...a.seen.keys(), ...b.seen.keys()].every((key) => before(a, key) === before(b, key));
}

/**
 * Keeps one engine's ledger up to date. A write's fate only depends on the atoms that it made and took, so it's only
 * classified again when one of them comes, goes or is removed. Moves and duplicates are the exceptions: they tie edits
 * together, and are looked at every time. It ignores edits whose authors lack this engine.
 */
export class LedgerKeeper {
  private readonly engine: EngineName;
  /** Edits that haven't been processed yet. Most ledgers are never asked for, so the work is put off until one is. */
  private readonly backlog: EditRecord[] = [];
  private readonly edits = new Map<EditId, AtomsOfEdit>();
  /** By the edit's action, as JSON. */
  private readonly bySameAction = new Map<string, Write[]>();
  private readonly writes: Write[] = [];
  /** The moves of list items, each with the atom at which its item was before. */
  private readonly moves: { readonly write: Write; readonly from: Atom }[] = [];
  /** The writes whose fates may be out of date. */
  private readonly stale = new Set<Write>();

  // This field and the ones below are as of the latest call of `ledger`.
  private board: readonly Atom[] = [];
  /** For the atom of each move, by its key, the atom with which its item was inserted. */
  private origins = new Map<string, Atom>();
  /** By key: the atoms that are hidden or belong to a moved item, and how often that item is shown in any place. */
  private places = new Map<string, { readonly atom: Atom; readonly item: { shown: number } }>();
  /**
   * The writes with an atom that is gone although no edit removed it. They're lost, unless a duplicate did the same
   * (`areDuplicates`).
   */
  private readonly vanished = new Set<Write>();
  /** Each write's fate, by `nth`. Null until the write has been classified. */
  private readonly fates: (Fate | null)[] = [];
  /** By `nth`: who replaced a write that is superseded. */
  private readonly replacers: (Edit | null)[] = [];
  private readonly counts = { lost: 0, doubled: 0, resurrected: 0, superseded: 0, visible: 0 };

  constructor(engine: EngineName) {
    this.engine = engine;
  }

  /** Edits may be added in any order, but each only once. */
  add(record: EditRecord): void {
    this.backlog.push(record);
  }

  /**
   * Does one slice of the work of `ledger`, so that a page stays responsive between calls. Returns true, and does
   * nothing, if no more than one slice is left.
   */
  prepare(fields: () => Fields): boolean {
    if (this.backlog.length + this.stale.size <= EDITS_PER_SLICE) return true;
    if (this.backlog.length > EDITS_PER_SLICE) {
      for (const record of this.backlog.splice(0, EDITS_PER_SLICE)) this.enter(record);
    } else {
      this.follow(fields());
      this.classifyStale(EDITS_PER_SLICE);
    }
    return false;
  }

  private enter({ edit, effects }: EditRecord): void {
    for (const { engine, bytes, shown, took } of effects) {
      if (engine !== this.engine) continue;
      const atoms = this.atomsOf(idOf(edit));
      const made = bytes === null ? 0 : atomsBy(edit.action);
      const actionKey = JSON.stringify(edit.action);
      const write: Write = { nth: this.writes.length, edit, shown, atoms, made, took: [], sameAction: [] };
      const alike = appended(this.bySameAction.get(actionKey), write);
      this.bySameAction.set(actionKey, alike);
      write.sameAction = alike;
      write.took = took
        .map(runOf)
        .filter(({ length }) => length > 0)
        .map(({ edit, first, length }) => ({ by: write, atoms: this.atomsOf(edit), first, length }));
      atoms.creators = appended(atoms.creators, write);
      for (const removal of write.took) {
        removal.atoms.removals = appended(removal.atoms.removals, removal);
        for (const creator of removal.atoms.creators ?? []) this.stale.add(creator);
      }
      // A move only counts if it took an earlier edit's atom, so that forged moves can't form a cycle.
      const isEarlier = (removal: Removal) => removal.atoms !== atoms && knowsId(edit.seen, removal.atoms.id);
      const from = edit.action.do === 'move' && made > 0 ? write.took.find(isEarlier) : undefined;
      if (from) this.moves.push({ write, from: { edit: from.atoms.id, index: from.first } });
      this.writes.push(write);
      this.fates.push(null);
      this.replacers.push(null);
      this.stale.add(write);
    }
  }

  /** Brings the ledger up to date, and returns a snapshot: edits that are added later don't change it. */
  ledger(fields: Fields, clockOff: ClockOff = () => null): Ledger {
    this.follow(fields);
    this.classifyStale(Infinity);
    for (const write of this.vanished) if (write.sameAction.length > 1) this.classifyByDuplicate(write);

    const [writes, fates, replacers] = [this.writes.slice(), this.fates.slice() as Fate[], this.replacers.slice()];
    let entries: readonly LedgerEntry[] | undefined;
    return {
      counts: { ...this.counts },
      get entries() {
        return (entries ??= entriesOf(writes.sort(byWall), fates, replacers, clockOff));
      },
    };
  }

  /** The marks for the latest result of `ledger`. They're only valid until the next edit. */
  marks(): Marks {
    const itemOf = (atom: Atom) => atomKey(this.originOf(atom));
    const drops = this.writes.filter(({ edit }) => edit.action.do === 'drop').flatMap(({ took }) => took);
    const dropped = new Set(
      drops.flatMap(({ atoms, first, length }) =>
        indexes(first, length).map((index) => itemOf({ edit: atoms.id, index })),
      ),
    );
    const lost = [...this.vanished].filter(({ nth }) => this.fates[nth] === 'lost').sort(byWall);
    return {
      neverShown: lost.filter(({ shown }) => !shown).map(({ edit }) => edit),
      undone: this.writes
        .filter(({ nth }) => this.fates[nth] === 'resurrected')
        .sort(byWall)
        .map(({ edit }) => edit),
      editOf: (atom) => this.edits.get(atom.edit)?.creators?.[0]?.edit,
      lostAtoms: lost.flatMap((write) => {
        const removers = removersOf(write);
        return goneOf(write).flatMap((index) => (removers[index] ? [] : [{ edit: write.atoms.id, index }]));
      }),
      markOf: (atom) => {
        const { index } = atom;
        const atoms = this.atomsOf(atom.edit);
        if (!atoms.times[index]) return 'lost';
        if (this.timesOfItem(atoms, index) > 1) return 'doubled';
        const isTaken = atoms.removals?.some(({ first, length }) => first <= index && index < first + length);
        return isTaken || (dropped.size > 0 && dropped.has(itemOf(atom))) ? 'resurrected' : 'kept';
      },
      originOf: (atom) => this.originOf(atom),
    };
  }

  private follow(fields: Fields): void {
    for (const record of this.backlog.splice(0)) this.enter(record);
    this.followBoard(fields);
    this.followItems(fields);
  }

  private classifyStale(limit: number): void {
    let count = 0;
    for (const write of this.stale) {
      if (count++ === limit) return;
      this.classify(write);
      this.stale.delete(write);
    }
  }

  /** Counts the atoms that have come and gone. An engine lists the same objects as long as they stay. */
  private followBoard(fields: Fields): void {
    const board: Atom[] = [];
    for (const { atoms } of fields) for (const atom of atoms) board.push(atom);
    const [before, after] = withoutCommonEnds(this.board, board);
    const timesBefore = new Map<AtomsOfEdit, AtomsOfEdit['times']>();
    const count = (stretch: readonly Atom[], change: number) => {
      // Letters come in runs of one edit, so most needn't be looked up.
      let atoms: AtomsOfEdit | undefined;
      for (const { edit, index } of stretch) {
        if (atoms?.id !== edit) {
          atoms = this.atomsOf(edit);
          if (!timesBefore.has(atoms)) timesBefore.set(atoms, atoms.times.slice());
        }
        atoms.times[index] = (atoms.times[index] ?? 0) + change;
      }
    };
    count(before, -1);
    count(after, 1);
    for (const [atoms, earlier] of timesBefore)
      if (atoms.times.some((times, index) => times !== earlier[index])) this.markStale(atoms);
    this.board = board;
  }

  /** Finds out which atoms are places of the same item. */
  private followItems(fields: Fields): void {
    // An edit's author has seen more edits than the author of any of its causes, so sorting by that count gives a
    // causal order.
    const known = ({ edit }: Write) => [...edit.seen.values()].reduce((sum, count) => sum + count, 0);
    this.moves.sort((a, b) => known(a.write) - known(b.write) || byWall(a.write, b.write));
    const hidden = fields.flatMap(({ hidden = [] }) => hidden);
    const atoms = [...hidden];
    this.origins = new Map();
    for (const { write, from } of this.moves) {
      const atom = { edit: write.atoms.id, index: 0 };
      this.origins.set(atomKey(atom), this.originOf(from));
      atoms.push(atom, this.originOf(atom));
    }

    const before = this.places;
    const hiddenKeys = new Set(hidden.map(atomKey));
    const items = new Map<string, { shown: number }>();
    this.places = new Map();
    for (const [key, atom] of new Map(atoms.map((atom) => [atomKey(atom), atom]))) {
      const origin = atomKey(this.originOf(atom));
      const item = items.get(origin) ?? { shown: 0 };
      items.set(origin, item);
      if (!hiddenKeys.has(key)) item.shown += this.atomsOf(atom.edit).times[atom.index] ?? 0;
      this.places.set(key, { atom, item });
    }
    for (const { atom } of [...before.values(), ...this.places.values()]) this.markStale(this.atomsOf(atom.edit));
  }

  private classify(write: Write): void {
    const { edit, atoms, made, took } = write;
    const gone = goneOf(write);
    const removers = gone.length > 0 ? removersOf(write) : [];
    if (gone.some((index) => !removers[index])) {
      this.vanished.add(write);
      return this.setFate(write, 'lost');
    }
    this.vanished.delete(write);
    if (indexes(0, made).some((index) => atoms.times[index] && this.timesOfItem(atoms, index) > 1))
      return this.setFate(write, 'doubled');
    const isBack = ({ atoms, first, length }: Removal) =>
      indexes(first, length).some(
        (index) => atoms.times[index] || (edit.action.do === 'drop' && this.timesOfItem(atoms, index) > 0),
      );
    if (took.some(isBack)) return this.setFate(write, 'resurrected');
    if (gone.length > 0) return this.setFate(write, 'superseded', removers[gone[0]!]!.edit);
    this.setFate(write, 'visible');
  }

  /**
   * A write isn't lost if its duplicate did the same. A replaced duplicate only counts if the person who replaced it had seen
   * both writes.
   */
  private classifyByDuplicate(write: Write): void {
    const { edit, sameAction } = write;
    // Increments have no duplicates, and there can be thousands of the same.
    if (edit.action.do === 'increment') return;
    const duplicates = sameAction.filter(
      (other) => other.made > 0 && !this.vanished.has(other) && areDuplicates(other.edit, edit),
    );
    for (const duplicate of duplicates.sort(byWall)) {
      const removers = removersOf(duplicate);
      const replacers = goneOf(duplicate).map((index) => removers[index]!.edit);
      if (replacers.every(({ seen }) => knows(seen, edit)))
        return this.setFate(write, replacers.length > 0 ? 'superseded' : 'visible', replacers[0]);
    }
    this.setFate(write, 'lost');
  }

  private setFate({ nth }: Write, fate: Fate, replacer: Edit | null = null): void {
    const before = this.fates[nth];
    if (before) this.counts[before] -= 1;
    this.counts[fate] += 1;
    this.fates[nth] = fate;
    this.replacers[nth] = replacer;
  }

  private markStale({ creators, removals }: AtomsOfEdit): void {
    for (const write of creators ?? []) this.stale.add(write);
    for (const { by } of removals ?? []) this.stale.add(by);
  }

  /** How often this atom's item is shown, in whichever of its places. */
  private timesOfItem({ id, times }: AtomsOfEdit, index: number): number {
    const place = this.places.size > 0 ? this.places.get(atomKey({ edit: id, index })) : undefined;
    return place?.item.shown ?? times[index] ?? 0;
  }

  private originOf(atom: Atom): Atom {
    return this.origins.size === 0 ? atom : (this.origins.get(atomKey(atom)) ?? atom);
  }

  private atomsOf(id: EditId): AtomsOfEdit {
    let atoms = this.edits.get(id);
    // Most edits make one atom.
    if (!atoms) this.edits.set(id, (atoms = { id, times: [0], creators: null, removals: null }));
    return atoms;
  }
}

/** Most of these lists only ever have one item. An empty array that is pushed to would reserve room for many. */
function appended<Item>(list: Item[] | null | undefined, item: Item): Item[] {
  list?.push(item);
  return list ?? [item];
}

function indexes(first: number, length: number): number[] {
  return new Array<number>(length).fill(first).map((first, nth) => first + nth);
}

/** The indexes of the atoms that this write made and that aren't on the board. */
function goneOf({ atoms, made }: Write): number[] {
  return indexes(0, made).filter((index) => !atoms.times[index]);
}

/** By index: the first write, by clock, that knowingly removed each atom that this one made. */
function removersOf({ atoms, made }: Write): (Write | undefined)[] {
  const removers = new Array<Write | undefined>(made);
  for (const { by, first, length } of atoms.removals ?? [])
    for (let index = first; index < Math.min(first + length, made); index++) {
      const other = removers[index];
      if (!other || byWall(by, other) < 0) removers[index] = by;
    }
  return removers;
}

/** @param writes sorted by clock. The two other lists are by `nth` */
function entriesOf(
  writes: readonly Write[],
  fates: readonly Fate[],
  replacers: readonly (Edit | null)[],
  clockOff: ClockOff,
): LedgerEntry[] {
  const isLost = ({ nth }: Write) => fates[nth] === 'lost';
  let cells: ReadonlyMap<string, readonly Write[]> | undefined;
  /** The edit that caused a write to be lost, or that brought back what the write had removed. */
  const causeOf = (write: Write): Edit | null => {
    const { edit, shown } = write;
    cells ??= cellsOf(writes);
    const cell = cells.get(cellOf(edit.action))!.filter((other) => other !== write);
    const rivals = cell.filter((other) => areConcurrent(edit, other.edit));
    const rival = nearest(
      write,
      rivals.filter((other) => other.made + other.took.length > 0 && !isLost(other)),
    );
    if (!isLost(write)) return rival;
    // A write that never showed on its author's own board lost because of a clock, to a write that its
    // author had seen. That may be a removal that found nothing to remove.
    const older = nearest(
      write,
      cell.filter((other) => knows(edit.seen, other.edit) && !isLost(other)),
    );
    const eraser = rival ?? nearest(write, rivals);
    return shown ? (eraser ?? older) : (older ?? eraser);
  };

  return writes.map((write): LedgerEntry => {
    const { nth, edit, shown } = write;
    const fate = fates[nth]!;
    const clockOffMs = clockOff(edit);
    if (fate !== 'lost' && fate !== 'resurrected') {
      const by = replacers[nth] ?? null;
      return { edit, fate, shown, clockOffMs, by, byClockOffMs: by && clockOff(by) };
    }
    let cause: Edit | null | undefined;
    return {
      edit,
      fate,
      shown,
      clockOffMs,
      // Only computed when needed, because it searches all edits of the same cell.
      get by() {
        return cause === undefined ? (cause = causeOf(write)) : cause;
      },
      get byClockOffMs() {
        return this.by && clockOff(this.by);
      },
    };
  });
}

function cellsOf(writes: readonly Write[]): ReadonlyMap<string, readonly Write[]> {
  const cells = new Map<string, Write[]>();
  for (const write of writes) {
    const cell = cellOf(write.edit.action);
    if (!cells.has(cell)) cells.set(cell, []);
    cells.get(cell)!.push(write);
  }
  return cells;
}

/** What a write can overwrite as a whole in some engine: a field, or one item of a set. */
function cellOf(action: BoardAction): string {
  return JSON.stringify([fieldOf(action), action.do === 'add' || action.do === 'remove' ? action.item : '']);
}

/**
 * The first edit with a later clock, or else the last one: most engines decide by clocks.
 *
 * @param writes sorted by clock
 */
function nearest(write: Write, writes: readonly Write[]): Edit | null {
  const later = writes.find((other) => byWall(other, write) > 0);
  return (later ?? writes.at(-1))?.edit ?? null;
}

function byWall(a: Write, b: Write): number {
  if (a.edit.wall !== b.edit.wall) return a.edit.wall - b.edit.wall;
  return a.atoms.id < b.atoms.id ? -1 : a.atoms.id > b.atoms.id ? 1 : 0;
}

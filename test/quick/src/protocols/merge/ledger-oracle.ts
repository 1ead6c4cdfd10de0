import { parseSpan } from '#src/protocols/merge/effect.ts';
import { atomKey, type Atom, type FieldContent, type EngineName } from '#src/protocols/merge/engine.ts';
import {
  areConcurrent,
  fieldIdOf,
  editIdOf,
  isRemoval,
  hasSeenEdit,
  hasSeenId,
  type BoardAction,
  type Edit,
} from '#src/protocols/merge/edit.ts';
import {
  areDuplicates,
  type EditFate,
  type EditRecord,
  type Ledger,
  type LedgerEntry,
  type AtomMark,
  type AtomMarks,
} from '#src/protocols/merge/comparison/ledger.ts';

export type OracleMarks = Pick<AtomMarks, 'lostAtoms' | 'markOf' | 'originOf'>;

/** The ledger's rules, with every atom in a map under its name. That's slow, but it shows what `LedgerKeeper` must find. */

/** Atoms are listed by their keys. */
interface Write {
  readonly edit: Edit;
  readonly shown: boolean;
  readonly made: readonly string[];
  readonly took: readonly string[];
  /** For a move: where the item was before. */
  readonly from: Atom | null;
}

export function judgeFromScratch(
  engine: EngineName,
  records: Iterable<EditRecord>,
  fields: readonly Pick<FieldContent, 'atoms' | 'hidden'>[],
): { readonly ledger: Ledger; readonly marks: OracleMarks } {
  const board = new Map<string, number>();
  const times = (atom: string) => board.get(atom) ?? 0;
  for (const atom of fields.flatMap(({ atoms }) => atoms.map(atomKey))) board.set(atom, times(atom) + 1);

  const writes = [...records]
    .flatMap(({ edit, effects }) => {
      const id = editIdOf(edit);
      return effects
        .filter((effect) => effect.engine === engine)
        .map(({ operation, wasVisible, removedSpans }): Write => {
          const length = operation === null ? 0 : atomsBy(edit.action);
          const made = Array.from({ length }, (_, index) => atomKey({ edit: id, index }));
          const taken = unpacked(removedSpans);
          // Only an earlier edit's atom, so that no forged move leads in a circle.
          const isEarlier = (atom: Atom) => atom.edit !== id && hasSeenId(edit.seen, atom.edit);
          const from = edit.action.do === 'move' ? (taken.find(isEarlier) ?? null) : null;
          return { edit, shown: wasVisible, made, took: taken.map(atomKey), from };
        });
    })
    .sort((a, b) => byWallClock(a.edit, b.edit));
  /** The first edit, by clock, that knowingly removed each atom. */
  const takers = new Map<string, Edit>();
  const cells = new Map<string, Write[]>();
  for (const write of writes) {
    const { edit, took } = write;
    for (const atom of took) if (!takers.has(atom)) takers.set(atom, edit);
    const cell = cells.get(cellOf(edit.action));
    if (cell) cell.push(write);
    else cells.set(cellOf(edit.action), [write]);
  }

  const origins = originsOf(writes);
  const itemOf = (atom: string) => (origins.has(atom) ? atomKey(origins.get(atom)!) : atom);
  /** How often each item is shown, in whichever of its places. */
  const items = new Map<string, number>();
  const hidden = new Set(fields.flatMap(({ hidden = [] }) => hidden.map(atomKey)));
  for (const [atom, count] of board)
    if (!hidden.has(atom)) items.set(itemOf(atom), (items.get(itemOf(atom)) ?? 0) + count);
  const dropped = new Set(writes.flatMap(({ edit, took }) => (edit.action.do === 'drop' ? took.map(itemOf) : [])));
  const isDoubled = (atom: string) => times(atom) > 0 && (items.get(itemOf(atom)) ?? 0) > 1;
  const isGoneUnseen = (atom: string) => times(atom) === 0 && !takers.has(atom);

  const fateOf = ({ edit, made, took }: Write): EditFate => {
    if (made.some(isGoneUnseen)) return 'lost';
    if (made.some(isDoubled)) return 'doubled';
    const isBack = (atom: string) => times(atom) > 0 || (edit.action.do === 'drop' && items.has(itemOf(atom)));
    if (took.some(isBack)) return 'resurrected';
    return made.some((atom) => times(atom) === 0) ? 'superseded' : 'visible';
  };
  const fates = new Map(writes.map((write) => [write, fateOf(write)]));
  /** A duplicate that was replaced only stands for another write if the person who replaced it had seen both. */
  const standsFor = (duplicate: Write, { edit }: Write) =>
    areDuplicates(duplicate.edit, edit) &&
    duplicate.made.every((atom) => times(atom) > 0 || hasSeenEdit(takers.get(atom)!.seen, edit));
  const duplicates = duplicatesOf(writes, (write) => fates.get(write) === 'lost', standsFor);
  for (const [write, duplicate] of duplicates)
    fates.set(write, duplicate.made.some((atom) => times(atom) === 0) ? 'superseded' : 'visible');
  const isLost = (write: Write) => fates.get(write) === 'lost';

  const byOf = (write: Write): Edit | null => {
    const { edit, made, shown } = write;
    const fate = fates.get(write)!;
    if (fate === 'visible' || fate === 'doubled') return null;
    if (fate === 'superseded')
      return takers.get((duplicates.get(write)?.made ?? made).find((atom) => times(atom) === 0)!)!;
    const cell = cells.get(cellOf(edit.action))!.filter((other) => other !== write);
    const rivals = cell.filter((other) => areConcurrent(edit, other.edit));
    const rival = nearest(
      edit,
      rivals.filter((other) => other.made.length + other.took.length > 0 && !isLost(other)),
    );
    if (fate === 'resurrected') return rival;
    // A write that never showed on its author's own board lost because of a clock, to a write that its
    // author had seen. That may be a removal that found nothing to remove.
    const older = nearest(
      edit,
      cell.filter((other) => hasSeenEdit(edit.seen, other.edit) && !isLost(other)),
    );
    const eraser = rival ?? nearest(edit, rivals);
    return shown ? (eraser ?? older) : (older ?? eraser);
  };

  const counts = { lost: 0, doubled: 0, resurrected: 0, superseded: 0, visible: 0 };
  const entries = writes.map((write): LedgerEntry => {
    const { edit, shown } = write;
    const fate = fates.get(write)!;
    counts[fate] += 1;
    let by: Edit | null | undefined;
    return {
      edit,
      fate,
      wasVisible: shown,
      // Only computed when needed, because it searches all edits of the same cell.
      get cause() {
        return by === undefined ? (by = byOf(write)) : by;
      },
    };
  });
  const lostAtoms = writes
    .filter(isLost)
    .flatMap(({ edit, made }) =>
      made.flatMap((atom, index) => (isGoneUnseen(atom) ? [{ edit: editIdOf(edit), index }] : [])),
    );
  const markOf = (atom: Atom): AtomMark => {
    const key = atomKey(atom);
    if (times(key) === 0) return 'lost';
    if (isDoubled(key)) return 'doubled';
    return takers.has(key) || dropped.has(itemOf(key)) ? 'resurrected' : 'kept';
  };
  const originOf = (atom: Atom) => origins.get(atomKey(atom)) ?? atom;
  return { ledger: { counts, entries }, marks: { lostAtoms, markOf, originOf } };
}

/** For the atom of each move, the atom with which its item was inserted. */
function originsOf(writes: readonly Write[]): ReadonlyMap<string, Atom> {
  // An author has seen more edits at a later one, so this is a causal order.
  const known = ({ edit }: Write) => [...edit.seen.values()].reduce((sum, count) => sum + count, 0);
  const moves = writes.filter(({ from }) => from !== null).sort((a, b) => known(a) - known(b));
  const origins = new Map<string, Atom>();
  for (const { made, from } of moves) for (const atom of made) origins.set(atom, origins.get(atomKey(from!)) ?? from!);
  return origins;
}

/** For each write that is gone although nobody took it: one that did the same, and stands for it. */
function duplicatesOf(
  writes: readonly Write[],
  isGone: (write: Write) => boolean,
  standsFor: (duplicate: Write, gone: Write) => boolean,
): ReadonlyMap<Write, Write> {
  const gone = writes.filter(isGone);
  const stayed = new Map<string, Write[]>(gone.map(({ edit }) => [JSON.stringify(edit.action), []]));
  if (gone.length > 0)
    for (const write of writes)
      if (!isGone(write) && write.made.length > 0) stayed.get(JSON.stringify(write.edit.action))?.push(write);
  const duplicates = new Map<Write, Write>();
  for (const write of gone) {
    const duplicate = stayed.get(JSON.stringify(write.edit.action))!.find((other) => standsFor(other, write));
    if (duplicate) duplicates.set(write, duplicate);
  }
  return duplicates;
}

/** What a write can overwrite as a whole in some engine: a field, or one item of a set. */
function cellOf(action: BoardAction): string {
  return JSON.stringify([fieldIdOf(action), action.do === 'add' || action.do === 'remove' ? action.item : '']);
}

/**
 * The first edit with a later clock, or else the last one: most engines decide by clocks.
 *
 * @param writes sorted by clock
 */
function nearest(edit: Edit, writes: readonly Write[]): Edit | null {
  const later = writes.find((other) => byWallClock(other.edit, edit) > 0);
  return (later ?? writes.at(-1))?.edit ?? null;
}

function byWallClock(a: Edit, b: Edit): number {
  if (a.wallClockMs !== b.wallClockMs) return a.wallClockMs - b.wallClockMs;
  const [idA, idB] = [editIdOf(a), editIdOf(b)];
  return idA < idB ? -1 : idA > idB ? 1 : 0;
}

function atomsBy(action: BoardAction): number {
  return isRemoval(action) ? 0 : action.do === 'type' ? action.text.length : 1;
}

function unpacked(spans: readonly string[]): Atom[] {
  return spans
    .map(parseSpan)
    .flatMap(({ edit, first, length }) => Array.from({ length }, (_, nth) => ({ edit, index: first + nth })));
}

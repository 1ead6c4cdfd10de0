import { clientOf } from '../../protocols/merge/yjs/yjs-engine.ts';
import type { EngineName } from '../../protocols/merge/engine.ts';
import type { BoardAction } from '../../protocols/merge/edit.ts';
import type { Fate } from '../../protocols/merge/comparison/ledger.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/**
 * Computes what should become of every edit, from a simple model of each merge rule and from what each author
 * wanted, knew and read on its clock. It uses neither the engines nor the ledger.
 */

/** An edit, as the scenario recorded it. */
export interface RecordedEdit {
  readonly id: string;
  readonly node: NodeId;
  readonly incarnation: number;
  readonly number: number;
  readonly wall: number;
  readonly action: BoardAction;
  /** The ids of all edits that its author's board had before. */
  readonly knew: ReadonlySet<string>;
}

/** The contents of a field, in order. Each item is `id index`: one piece of an edit. */
type Content = readonly string[];

/** Leaves out the edits whose fate it can't tell. */
export type Oracle = (all: readonly RecordedEdit[]) => ReadonlyMap<string, Fate>;

interface Outcome {
  /** By edit id: the pieces that the edit removed from its author's board. */
  readonly took: ReadonlyMap<string, Content>;
  readonly board: Content;
  /** Edits that changed something. */
  readonly done: ReadonlySet<string>;
}

/** Last write wins: sorts the edits by wall clock, and applies each to what its author saw. */
export const lastWriteWins: Oracle = (all) =>
  new Map(cellsOf(all).flatMap((cell) => [...fates(cell, outcomeByTimestamp(cell))]));

/**
 * For rules that lose nothing concurrent: only an author who knew of a value, increment or item can remove
 * it.
 */
const keepsAll = (replacing: readonly BoardAction['do'][]) => ofCells((cell) => outcomeByKnowledge(cell, replacing));

/** Makes an oracle from a rule for one cell. It leaves out texts and lists. */
function ofCells(outcomeOf: (cell: readonly RecordedEdit[]) => Outcome): Oracle {
  return (all) =>
    new Map(
      cellsOf(all)
        .filter(([first]) => ['set', 'increment', 'add', 'remove'].includes(first!.action.do))
        .flatMap((cell) => [...fates(cell, outcomeOf(cell))]),
    );
}

/** The oracle for each engine. Siblings have none: they only have to agree and lose nothing. */
export const ORACLES: ReadonlyMap<EngineName, Oracle> = new Map([
  ['lww', lastWriteWins],
  ['crdt', keepsAll(['set', 'remove'])],
  // Adding an item again replaces it.
  ['automerge', keepsAll(['set', 'remove', 'add'])],
  // Each client has a sum of its own in a counter, so nothing can replace an increment.
  [
    'yjs',
    ofCells((cell) => (cell[0]!.action.do === 'increment' ? outcomeByKnowledge(cell, []) : outcomeByClientId(cell))),
  ],
]);

function outcomeByTimestamp(cell: readonly RecordedEdit[]): Outcome {
  const writes: RecordedEdit[] = [];
  const contents = new Map<string, Content>();
  const took = new Map<string, Content>();
  // Causal order: an author who knew of an edit also knew of everything before it.
  for (const edit of [...cell].sort((a, b) => a.knew.size - b.knew.size)) {
    const known = writes.filter(({ id }) => edit.knew.has(id));
    const before = shownOf(known, contents);
    const wanted = carriedOut(edit, before);
    if (wanted === null) continue;
    contents.set(edit.id, wanted);
    writes.push(edit);
    const after = shownOf([...known, edit], contents);
    took.set(
      edit.id,
      before.filter((atom) => !after.includes(atom)),
    );
  }
  const done = new Set(writes.map(({ id }) => id));
  return { took, board: shownOf(writes, contents), done };
}

/** For a set's item, all additions after the latest removal; otherwise the latest write. */
function shownOf(writes: readonly RecordedEdit[], contents: ReadonlyMap<string, Content>): Content {
  const sorted = [...writes].sort(byStamp);
  if (!isItem(sorted[0]?.action)) return contents.get(sorted.at(-1)?.id ?? '') ?? [];
  const removal = sorted.findLastIndex(({ action }) => action.do === 'remove');
  return sorted.slice(removal + 1).map(({ id }) => `${id} 0`);
}

function byStamp(a: RecordedEdit, b: RecordedEdit): number {
  if (a.wall !== b.wall) return a.wall - b.wall;
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  return a.incarnation - b.incarnation || a.number - b.number;
}

function outcomeByKnowledge(cell: readonly RecordedEdit[], replacing: readonly BoardAction['do'][]): Outcome {
  const stands = (known: readonly RecordedEdit[]) =>
    known
      .filter(({ id, action }) => isMaking(action) && !known.some((other) => replaces(other, id)))
      .map(({ id }) => `${id} 0`);
  const replaces = ({ action, knew }: RecordedEdit, id: string) => replacing.includes(action.do) && knew.has(id);
  const took = cell.map((edit) => {
    const known = cell.filter(({ id }) => edit.knew.has(id));
    const after = stands([...known, edit]);
    return [edit.id, stands(known).filter((atom) => !after.includes(atom))] as const;
  });
  return { took: new Map(took), board: stands(cell), done: new Set(cell.map(({ id }) => id)) };
}

/**
 * How a map in Yjs resolves conflicts. Each write follows the one that its author saw. If several follow the
 * same one, that of the highest client wins, with what follows it. A removal deletes the current value, but
 * later writes still follow it.
 */
function outcomeByClientId(cell: readonly RecordedEdit[]): Outcome {
  const upon = new Map<string, RecordedEdit[]>();
  const contents = new Map<string, Content>();
  const removed = new Map<string, string>();
  const took = new Map<string, Content>();
  const newestOf = (known: ReadonlySet<string>): string => {
    let newest = '';
    for (;;) {
      const next = (upon.get(newest) ?? []).filter(({ id }) => known.has(id));
      if (next.length === 0) return newest;
      newest = next.reduce((a, b) => (clientOf(a) > clientOf(b) ? a : b)).id;
    }
  };
  const shownTo = (known: ReadonlySet<string>): Content => {
    const newest = newestOf(known);
    const isRemoved = [...removed].some(([by, what]) => what === newest && known.has(by));
    return isRemoved ? [] : (contents.get(newest) ?? []);
  };
  for (const edit of [...cell].sort((a, b) => a.knew.size - b.knew.size)) {
    const { id, action, knew } = edit;
    const before = shownTo(knew);
    const newest = newestOf(knew);
    if (action.do === 'remove') removed.set(id, newest);
    else {
      upon.set(newest, [...(upon.get(newest) ?? []), edit]);
      contents.set(id, [`${id} 0`]);
    }
    const after = shownTo(new Set([...knew, id]));
    took.set(
      id,
      before.filter((atom) => !after.includes(atom)),
    );
  }
  const all = new Set(cell.map(({ id }) => id));
  return { took, board: shownTo(all), done: all };
}

function fates(cell: readonly RecordedEdit[], { took, board, done }: Outcome): ReadonlyMap<string, Fate> {
  const taken = new Set([...took.values()].flat());
  const times = (atom: string) => board.filter((other) => other === atom).length;
  const byWall = cell.toSorted((a, b) => a.wall - b.wall || (a.id < b.id ? -1 : 1));
  /** An item stays the same item however often it's moved. */
  const itemOf = (atom: string): string => {
    const move = cell.find(({ id, action }) => action.do === 'move' && atom === `${id} 0`);
    const from = move && took.get(move.id)?.[0];
    return from === undefined ? atom : itemOf(from);
  };
  const atomsOf = ({ id, action }: RecordedEdit) =>
    Array.from({ length: done.has(id) ? sizeOf(action) : 0 }, (_, i) => `${id} ${i}`);
  const isGoneUnseen = (edit: RecordedEdit) => atomsOf(edit).some((atom) => times(atom) === 0 && !taken.has(atom));
  const fateIfKept = (edit: RecordedEdit): Fate =>
    atomsOf(edit).some((atom) => times(atom) === 0) ? 'superseded' : 'visible';
  const fateOf = (edit: RecordedEdit): Fate => {
    if (isGoneUnseen(edit)) {
      const wasSeenByTaker = (atom: string) => byWall.find(({ id }) => took.get(id)?.includes(atom))?.knew.has(edit.id);
      const duplicate = byWall.find(
        (other) =>
          didTheSame(edit, other) &&
          done.has(other.id) &&
          atomsOf(other).every((atom) => times(atom) > 0 || wasSeenByTaker(atom)),
      );
      return duplicate ? fateIfKept(duplicate) : 'lost';
    }
    if (atomsOf(edit).some((atom) => times(atom) > 1)) return 'doubled';
    const isBack = (atom: string) =>
      edit.action.do === 'drop' ? board.some((other) => itemOf(other) === itemOf(atom)) : times(atom) > 0;
    return took.get(edit.id)?.some(isBack) ? 'resurrected' : fateIfKept(edit);
  };
  return new Map(cell.map((edit) => [edit.id, fateOf(edit)]));
}

/** `b` wrote the same value or item as `a`, but not before it. Or both made the same change to the same board. */
function didTheSame(a: RecordedEdit, b: RecordedEdit): boolean {
  const isSameAction = a !== b && a.action.do !== 'increment' && JSON.stringify(a.action) === JSON.stringify(b.action);
  if (a.action.do === 'set' || a.action.do === 'add') return isSameAction && !a.knew.has(b.id);
  return isSameAction && a.knew.size === b.knew.size && [...a.knew].every((id) => b.knew.has(id));
}

/** The content after applying an edit. Null if there's nothing to do. */
function carriedOut({ id, action }: RecordedEdit, before: Content): Content | null {
  const rest = [...before];
  switch (action.do) {
    case 'set':
      return [`${id} 0`];
    case 'increment':
      return [...before, `${id} 0`];
    case 'add':
    case 'remove':
      return [];
    case 'type':
      rest.splice(action.position, 0, ...Array.from({ length: action.text.length }, (_, i) => `${id} ${i}`));
      return rest;
    case 'insert':
      rest.splice(action.position, 0, `${id} 0`);
      return rest;
    case 'erase':
      return rest.splice(action.position, action.count).length > 0 ? rest : null;
    case 'drop':
      return rest.splice(action.position, 1).length > 0 ? rest : null;
    case 'move':
      if (rest.splice(action.from, 1).length === 0) return null;
      rest.splice(action.to, 0, `${id} 0`);
      return rest;
  }
}

/** Groups the edits by field, and in sets by item. */
function cellsOf(all: readonly RecordedEdit[]): RecordedEdit[][] {
  const cells = new Map<string, RecordedEdit[]>();
  for (const edit of all) {
    const { action } = edit;
    const name = JSON.stringify([KIND[action.do], action.key, isItem(action) ? action.item : null]);
    cells.set(name, [...(cells.get(name) ?? []), edit]);
  }
  return [...cells.values()];
}

const KIND: { readonly [Do in BoardAction['do']]: string } = {
  set: 'value',
  increment: 'counter',
  add: 'set',
  remove: 'set',
  type: 'text',
  erase: 'text',
  insert: 'list',
  drop: 'list',
  move: 'list',
};

function isItem(action: BoardAction | undefined): action is Extract<BoardAction, { do: 'add' | 'remove' }> {
  return action?.do === 'add' || action?.do === 'remove';
}

function isMaking(action: BoardAction): boolean {
  return sizeOf(action) > 0;
}

function sizeOf(action: BoardAction): number {
  if (action.do === 'type') return action.text.length;
  return action.do === 'remove' || action.do === 'erase' || action.do === 'drop' ? 0 : 1;
}

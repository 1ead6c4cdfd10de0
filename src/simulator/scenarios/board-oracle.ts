import { clientIdOf } from '../../protocols/merge/yjs/yjs-engine.ts';
import type { EngineName } from '../../protocols/merge/engine.ts';
import type { BoardAction } from '../../protocols/merge/edit.ts';
import type { EditFate } from '../../protocols/merge/comparison/ledger.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/**
 * A test oracle for the board, a replicated document with registers, counters, sets, texts and lists. The board runs
 * several merge algorithms (engines), and keeps a ledger of each edit's fate: visible, superseded (removed by an author
 * who saw it), lost (gone although no author removed it), doubled (there twice) or resurrected (what it removed is
 * back). This file computes those fates independently, from a simple model of each algorithm.
 *
 * An atom is the smallest piece that an edit creates: a value, an increment, an item or a letter. It's written as its
 * edit's id and its index within the edit, so `${id} 0` is an edit's first atom. A cell is what merges by itself: one
 * field, or one item of a set.
 */

/** An edit, as the test recorded it when it was made. */
export interface RecordedEdit {
  readonly id: string;
  readonly node: NodeId;
  readonly incarnation: number;
  /** Its sequence number among the edits of this incarnation. */
  readonly number: number;
  readonly wallClockMs: number;
  readonly action: BoardAction;
  /** The ids of all edits that its author's board had before. */
  readonly knownIds: ReadonlySet<string>;
}

/** The atoms in a cell, in order. */
type Content = readonly string[];

/** Returns the fates by edit id. It leaves out the edits whose fate it can't tell. */
export type Oracle = (edits: readonly RecordedEdit[]) => ReadonlyMap<string, EditFate>;

/** What merging all edits of one cell leads to. */
interface MergedCell {
  /** By edit id: the atoms that the edit removed from its author's board. */
  readonly removedAtoms: ReadonlyMap<string, Content>;
  /** The atoms that are left in the end. */
  readonly finalContent: Content;
  /** The ids of the edits that changed something. */
  readonly effectiveIds: ReadonlySet<string>;
}

/** Last write wins: sorts the edits by wall clock, and applies each to what its author saw. */
export const lastWriteWins: Oracle = (edits) =>
  new Map(groupByCell(edits).flatMap((cell) => [...computeFates(cell, mergeByTimestamp(cell))]));

/**
 * For algorithms that lose no concurrent edit: only an author who knew of a value, increment or item can remove it.
 *
 * @param replacing the kinds of edits that remove all atoms that their author knew
 */
const observedRemoveOracle = (replacing: readonly BoardAction['do'][]) =>
  oracleFromCellRule((cell) => mergeObservedRemove(cell, replacing));

/** Makes an oracle from a rule for one cell. It leaves out texts and lists. */
function oracleFromCellRule(merge: (cell: readonly RecordedEdit[]) => MergedCell): Oracle {
  return (edits) =>
    new Map(
      groupByCell(edits)
        .filter(([first]) => ['set', 'increment', 'add', 'remove'].includes(first!.action.do))
        .flatMap((cell) => [...computeFates(cell, merge(cell))]),
    );
}

/**
 * The oracle for each engine. `crdt` is Netsplit's own CRDTs. The engine that keeps conflicting versions as siblings
 * has no oracle: its replicas only have to agree and lose nothing.
 */
export const ORACLES: ReadonlyMap<EngineName, Oracle> = new Map([
  ['lww', lastWriteWins],
  ['crdt', observedRemoveOracle(['set', 'remove'])],
  // Adding an item again replaces it.
  ['automerge', observedRemoveOracle(['set', 'remove', 'add'])],
  // A counter has a separate sum for each Yjs client, so nothing can replace an increment.
  [
    'yjs',
    oracleFromCellRule((cell) =>
      cell[0]!.action.do === 'increment' ? mergeObservedRemove(cell, []) : mergeByClientId(cell),
    ),
  ],
]);

function mergeByTimestamp(cell: readonly RecordedEdit[]): MergedCell {
  const writes: RecordedEdit[] = [];
  const contents = new Map<string, Content>();
  const removedAtoms = new Map<string, Content>();
  // This is a causal order: an author who knew of an edit also knew of everything before it, so it knew of more edits.
  for (const edit of [...cell].sort((a, b) => a.knownIds.size - b.knownIds.size)) {
    const known = writes.filter(({ id }) => edit.knownIds.has(id));
    const before = visibleContent(known, contents);
    const edited = applyEdit(edit, before);
    if (edited === null) continue;
    contents.set(edit.id, edited);
    writes.push(edit);
    const after = visibleContent([...known, edit], contents);
    removedAtoms.set(
      edit.id,
      before.filter((atom) => !after.includes(atom)),
    );
  }
  const effectiveIds = new Set(writes.map(({ id }) => id));
  return { removedAtoms, finalContent: visibleContent(writes, contents), effectiveIds };
}

/** What last write wins shows: for a set's item, all additions after the latest removal; otherwise the latest write. */
function visibleContent(writes: readonly RecordedEdit[], contents: ReadonlyMap<string, Content>): Content {
  const sorted = [...writes].sort(byTimestamp);
  if (!isSetEdit(sorted[0]?.action)) return contents.get(sorted.at(-1)?.id ?? '') ?? [];
  const lastRemovalIndex = sorted.findLastIndex(({ action }) => action.do === 'remove');
  return sorted.slice(lastRemovalIndex + 1).map(({ id }) => `${id} 0`);
}

function byTimestamp(a: RecordedEdit, b: RecordedEdit): number {
  if (a.wallClockMs !== b.wallClockMs) return a.wallClockMs - b.wallClockMs;
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  return a.incarnation - b.incarnation || a.number - b.number;
}

function mergeObservedRemove(cell: readonly RecordedEdit[], replacing: readonly BoardAction['do'][]): MergedCell {
  const survivingAtoms = (known: readonly RecordedEdit[]) =>
    known
      .filter(({ id, action }) => createsAtoms(action) && !known.some((other) => replaces(other, id)))
      .map(({ id }) => `${id} 0`);
  const replaces = ({ action, knownIds }: RecordedEdit, id: string) =>
    replacing.includes(action.do) && knownIds.has(id);
  const removedAtoms = cell.map((edit) => {
    const known = cell.filter(({ id }) => edit.knownIds.has(id));
    const after = survivingAtoms([...known, edit]);
    return [edit.id, survivingAtoms(known).filter((atom) => !after.includes(atom))] as const;
  });
  return {
    removedAtoms: new Map(removedAtoms),
    finalContent: survivingAtoms(cell),
    effectiveIds: new Set(cell.map(({ id }) => id)),
  };
}

/**
 * How a map in Yjs resolves conflicts. Each write is the successor of the write that its author saw, so writes form a
 * tree, whose root is the empty id here. Among successors of one write, that with the highest client id wins, with its
 * own successors. A removal deletes the current value, but later writes still succeed it.
 */
function mergeByClientId(cell: readonly RecordedEdit[]): MergedCell {
  const successorsById = new Map<string, RecordedEdit[]>();
  const contents = new Map<string, Content>();
  const writeByRemoval = new Map<string, string>();
  const removedAtoms = new Map<string, Content>();
  const winningWriteId = (known: ReadonlySet<string>): string => {
    let winnerId = '';
    for (;;) {
      const successors = (successorsById.get(winnerId) ?? []).filter(({ id }) => known.has(id));
      if (successors.length === 0) return winnerId;
      winnerId = successors.reduce((a, b) => (clientIdOf(a) > clientIdOf(b) ? a : b)).id;
    }
  };
  const contentGiven = (known: ReadonlySet<string>): Content => {
    const winnerId = winningWriteId(known);
    const isRemoved = [...writeByRemoval].some(([removalId, writeId]) => writeId === winnerId && known.has(removalId));
    return isRemoved ? [] : (contents.get(winnerId) ?? []);
  };
  for (const edit of [...cell].sort((a, b) => a.knownIds.size - b.knownIds.size)) {
    const { id, action, knownIds } = edit;
    const before = contentGiven(knownIds);
    const winnerId = winningWriteId(knownIds);
    if (action.do === 'remove') writeByRemoval.set(id, winnerId);
    else {
      successorsById.set(winnerId, [...(successorsById.get(winnerId) ?? []), edit]);
      contents.set(id, [`${id} 0`]);
    }
    const after = contentGiven(new Set([...knownIds, id]));
    removedAtoms.set(
      id,
      before.filter((atom) => !after.includes(atom)),
    );
  }
  const allIds = new Set(cell.map(({ id }) => id));
  return { removedAtoms, finalContent: contentGiven(allIds), effectiveIds: allIds };
}

function computeFates(
  cell: readonly RecordedEdit[],
  { removedAtoms, finalContent, effectiveIds }: MergedCell,
): ReadonlyMap<string, EditFate> {
  const allRemoved = new Set([...removedAtoms.values()].flat());
  const finalCount = (atom: string) => finalContent.filter((other) => other === atom).length;
  const byWallClock = cell.toSorted((a, b) => a.wallClockMs - b.wallClockMs || (a.id < b.id ? -1 : 1));
  /** The atom with which a list's item was inserted. A move replaces the atom, but it's still the same item. */
  const originalAtom = (atom: string): string => {
    const move = cell.find(({ id, action }) => action.do === 'move' && atom === `${id} 0`);
    const movedAtom = move && removedAtoms.get(move.id)?.[0];
    return movedAtom === undefined ? atom : originalAtom(movedAtom);
  };
  const atomsOf = ({ id, action }: RecordedEdit) =>
    Array.from({ length: effectiveIds.has(id) ? atomCount(action) : 0 }, (_, i) => `${id} ${i}`);
  /** Whether part of the edit is gone, although no author removed it from their own board. */
  const hasVanished = (edit: RecordedEdit) =>
    atomsOf(edit).some((atom) => finalCount(atom) === 0 && !allRemoved.has(atom));
  const fateIfKept = (edit: RecordedEdit): EditFate =>
    atomsOf(edit).some((atom) => finalCount(atom) === 0) ? 'superseded' : 'visible';
  const fateOf = (edit: RecordedEdit): EditFate => {
    if (hasVanished(edit)) {
      const removerKnewEdit = (atom: string) =>
        byWallClock.find(({ id }) => removedAtoms.get(id)?.includes(atom))?.knownIds.has(edit.id);
      // An edit isn't lost if another edit did the same, and that one survived, or was removed by an author who knew of
      // both.
      const duplicate = byWallClock.find(
        (other) =>
          isMadeRedundantBy(edit, other) &&
          effectiveIds.has(other.id) &&
          atomsOf(other).every((atom) => finalCount(atom) > 0 || removerKnewEdit(atom)),
      );
      return duplicate ? fateIfKept(duplicate) : 'lost';
    }
    if (atomsOf(edit).some((atom) => finalCount(atom) > 1)) return 'doubled';
    const isResurrected = (atom: string) =>
      edit.action.do === 'drop'
        ? finalContent.some((other) => originalAtom(other) === originalAtom(atom))
        : finalCount(atom) > 0;
    return removedAtoms.get(edit.id)?.some(isResurrected) ? 'resurrected' : fateIfKept(edit);
  };
  return new Map(cell.map((edit) => [edit.id, fateOf(edit)]));
}

/**
 * Whether `b` makes `a` redundant: `b` wrote the same value or item, and `a` didn't know of it. Or both made the same
 * change to the same board.
 */
function isMadeRedundantBy(a: RecordedEdit, b: RecordedEdit): boolean {
  const isSameAction = a !== b && a.action.do !== 'increment' && JSON.stringify(a.action) === JSON.stringify(b.action);
  if (a.action.do === 'set' || a.action.do === 'add') return isSameAction && !a.knownIds.has(b.id);
  return isSameAction && a.knownIds.size === b.knownIds.size && [...a.knownIds].every((id) => b.knownIds.has(id));
}

/** The content after an edit, or null if there's nothing to do. For a set, `visibleContent` ignores this content. */
function applyEdit({ id, action }: RecordedEdit, before: Content): Content | null {
  const content = [...before];
  switch (action.do) {
    case 'set':
      return [`${id} 0`];
    case 'increment':
      return [...before, `${id} 0`];
    case 'add':
    case 'remove':
      return [];
    case 'type':
      content.splice(action.position, 0, ...Array.from({ length: action.text.length }, (_, i) => `${id} ${i}`));
      return content;
    case 'insert':
      content.splice(action.position, 0, `${id} 0`);
      return content;
    case 'erase':
      return content.splice(action.position, action.count).length > 0 ? content : null;
    case 'drop':
      return content.splice(action.position, 1).length > 0 ? content : null;
    case 'move':
      if (content.splice(action.from, 1).length === 0) return null;
      content.splice(action.to, 0, `${id} 0`);
      return content;
  }
}

/** Groups the edits by field, and in sets by item. */
function groupByCell(edits: readonly RecordedEdit[]): RecordedEdit[][] {
  const cells = new Map<string, RecordedEdit[]>();
  for (const edit of edits) {
    const { action } = edit;
    const cellKey = JSON.stringify([FIELD_KIND[action.do], action.key, isSetEdit(action) ? action.item : null]);
    cells.set(cellKey, [...(cells.get(cellKey) ?? []), edit]);
  }
  return [...cells.values()];
}

const FIELD_KIND: { readonly [Do in BoardAction['do']]: string } = {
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

function isSetEdit(action: BoardAction | undefined): action is Extract<BoardAction, { do: 'add' | 'remove' }> {
  return action?.do === 'add' || action?.do === 'remove';
}

function createsAtoms(action: BoardAction): boolean {
  return atomCount(action) > 0;
}

function atomCount(action: BoardAction): number {
  if (action.do === 'type') return action.text.length;
  return action.do === 'remove' || action.do === 'erase' || action.do === 'drop' ? 0 : 1;
}

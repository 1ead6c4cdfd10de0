import {
  type ComparedPart,
  type Fold,
  interleavedPieces,
  type MarkedAtom,
  comparedPartsOf,
  type CompareOptions,
} from '../../../protocols/merge/comparison/comparison.ts';
import { type Edit, type FieldKind, editIdOf, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import { replicaKeyOf } from '../../../node/replica.ts';
import type { AtomMark } from '../../../protocols/merge/comparison/ledger.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { CrdtType, CrdtValue } from '../../student-code/crdt/contract.ts';

/**
 * Judges the value that a student's CRDT shows, so that a page can draw it beside the results of other ways of merging
 * the shared board, the class's replicated document. Our own CRDTs know which edit each letter or item is from. A
 * student's code only returns a value, so this file compares that value with the edits. It splits the value into pieces
 * (`MarkedAtom`): single letters, items, writes or increments, each marked as kept, lost, doubled or resurrected.
 */

/** The kind of field on the board that each type of CRDT stands for. Students write no CRDT for lists. */
export const FIELD_KIND_BY_TYPE = {
  counter: 'counter',
  set: 'set',
  register: 'value',
  text: 'text',
} as const satisfies Record<CrdtType, FieldKind>;

/** The typed letters that a text consists of. All letters ever typed are numbered from 0, in the edits' order. */
export interface LetterIndexes {
  /** The index of each letter of the text, from left to right. */
  readonly visible: readonly number[];
  /** The letters that an author has erased. */
  readonly erased: readonly number[];
}

/** What a student's code has made of one field's edits. */
export interface CrdtOutcome {
  readonly value: CrdtValue;
  /** Null unless the field is a text. */
  readonly letterIndexes: LetterIndexes | null;
}

/** `wrong` means that the edits can't have produced the value. `EXPLANATIONS` below says what the others mean. */
export const CRDT_VERDICTS = ['wrong', 'lost', 'doubled', 'resurrected', 'interleaved', 'chosen', 'kept'] as const;

export interface CrdtResult {
  /** The value as it's drawn. A `Fold` stands for a stretch that is left out. */
  readonly parts: readonly (ComparedPart | Fold)[];
  /** A counter's value. Null for other types. */
  readonly total: number | null;
  readonly verdict: (typeof CRDT_VERDICTS)[number];
  /** The authors of the lost edits. */
  readonly authors: readonly NodeId[];
  readonly explanation: string;
}

/** A value that the edits don't explain is cut to this many characters. */
const MAX_UNEXPLAINED_LENGTH = 200;

/** @param edits of one field, in causal order */
export function crdtResultOf(
  type: CrdtType,
  edits: readonly Edit[],
  { value, letterIndexes }: CrdtOutcome,
  options: CompareOptions = {},
): CrdtResult {
  if (type === 'counter') return counterResult(edits, Number(value), options);
  const items = [value].flat().map(String);
  const pieces =
    type === 'text'
      ? textPieces(edits, String(value), letterIndexes)
      : type === 'set'
        ? setPieces(edits, items)
        : registerPieces(edits, String(value));
  if (pieces === null) {
    const text = items.join(', ');
    const shortText = text.length > MAX_UNEXPLAINED_LENGTH ? `${text.slice(0, MAX_UNEXPLAINED_LENGTH)}…` : text;
    // `isBeforeSplit` draws it as text that all had in common, so without an author's colour.
    const part = { text: shortText, author: NO_AUTHOR, mark: 'kept', isBeforeSplit: true } as const;
    return {
      parts: [part],
      total: null,
      verdict: 'wrong',
      authors: [],
      explanation: 'This isn’t what the edits wrote.',
    };
  }
  const verdict = verdictOf(type, pieces);
  const lostPieces = verdict === 'lost' ? pieces.filter(({ mark }) => mark === 'lost') : [];
  return {
    parts: comparedPartsOf(FIELD_KIND_BY_TYPE[type], pieces, options),
    total: null,
    verdict,
    authors: [...new Set(lostPieces.map(({ author }) => author))],
    explanation: EXPLANATIONS[verdict],
  };
}

const NO_AUTHOR = '' as NodeId;

const EXPLANATIONS = {
  lost: 'What is struck out should be there, and is missing.',
  doubled: 'This is there twice, and should be there once.',
  resurrected: 'This should be gone: a node that had seen it took it away.',
  interleaved: 'Words that were typed at the same time have their letters mixed.',
  chosen: 'Neither write had seen the other, so either may win.',
  kept: 'Every edit has had its effect.',
};

function verdictOf(type: CrdtType, pieces: readonly MarkedAtom[]): keyof typeof EXPLANATIONS {
  const hasMark = (wanted: AtomMark) => pieces.some(({ mark }) => mark === wanted);
  if (hasMark('lost')) return type === 'register' && hasMark('kept') ? 'chosen' : 'lost';
  if (hasMark('doubled')) return 'doubled';
  if (hasMark('resurrected')) return 'resurrected';
  return type === 'text' && interleavedPieces(pieces).length > 0 ? 'interleaved' : 'kept';
}

/** @param index a letter's index in the text that its edit typed */
function pieceOf(edit: Edit, text: string, mark: AtomMark = 'kept', index = 0): MarkedAtom {
  return { atom: { edit: editIdOf(edit), index }, edit, author: edit.author.node, text, mark };
}

function counterResult(edits: readonly Edit[], total: number, options: CompareOptions): CrdtResult {
  const pieces = edits.flatMap((edit) => (edit.action.do === 'increment' ? pieceOf(edit, `${edit.action.by}`) : []));
  const sum = pieces.reduce((sum, { text }) => sum + Number(text), 0);
  if (total !== sum)
    return { parts: [], total, verdict: 'wrong', authors: [], explanation: `The edits add up to ${sum}.` };
  const byAuthor = pieces.toSorted((a, b) => Number(a.author > b.author) - Number(a.author < b.author));
  const parts = comparedPartsOf('counter', byAuthor, options);
  return { parts, total, verdict: 'kept', authors: [], explanation: 'Every edit counts exactly once.' };
}

/** An author's last edit has seen everything that the earlier ones had, so it can stand for them. */
function latestOfEachAuthor(edits: readonly Edit[]): Edit[] {
  return [...new Map(edits.map((edit) => [replicaKeyOf(edit.author), edit])).values()];
}

/** Null if the set shows an item that no edit mentions. */
function setPieces(edits: readonly Edit[], shownItems: readonly string[]): MarkedAtom[] | null {
  const editsByItem = new Map<string, Edit[]>();
  for (const edit of edits) {
    if (!('item' in edit.action)) continue;
    const itemEdits = editsByItem.get(edit.action.item) ?? [];
    itemEdits.push(edit);
    editsByItem.set(edit.action.item, itemEdits);
  }
  const shownCounts = new Map<string, number>();
  for (const item of shownItems) shownCounts.set(item, (shownCounts.get(item) ?? 0) + 1);
  if (shownItems.some((item) => !editsByItem.has(item))) return null;
  return [...editsByItem.keys()].sort().flatMap((item) => {
    const itemEdits = editsByItem.get(item)!;
    const latestOf = (verb: string) => latestOfEachAuthor(itemEdits.filter(({ action }) => action.do === verb));
    const removals = latestOf('remove');
    const liveAddition = latestOf('add').find((addition) => !removals.some(({ seen }) => hasSeenEdit(seen, addition)));
    const count = shownCounts.get(item) ?? 0;
    if (!liveAddition) return count === 0 ? [] : pieceOf(itemEdits[0]!, item, 'resurrected');
    return pieceOf(liveAddition, item, count === 0 ? 'lost' : count === 1 ? 'kept' : 'doubled');
  });
}

/** Null if the register shows a value that nobody has written. */
function registerPieces(edits: readonly Edit[], shownValue: string): MarkedAtom[] | null {
  const valueOf = ({ action }: Edit) => (action.do === 'set' ? String(action.value) : '');
  const latest = latestOfEachAuthor(edits);
  const newestEdits = latest.filter((edit) => !latest.some((other) => other !== edit && hasSeenEdit(other.seen, edit)));
  const pieces = newestEdits.map((edit) =>
    pieceOf(edit, valueOf(edit), valueOf(edit) === shownValue ? 'kept' : 'lost'),
  );
  if (pieces.some(({ mark }) => mark === 'kept')) return pieces;
  const overwrittenEdit = edits.findLast((edit) => valueOf(edit) === shownValue);
  if (overwrittenEdit) return [pieceOf(overwrittenEdit, shownValue, 'resurrected'), ...pieces];
  return shownValue === '' ? pieces : null;
}

/** Null unless `letterIndexes` spells the text. A lost letter is placed after the last visible one typed before it. */
function textPieces(edits: readonly Edit[], text: string, letterIndexes: LetterIndexes | null): MarkedAtom[] | null {
  const typedPieces = edits.flatMap((edit) =>
    edit.action.do === 'type'
      ? edit.action.text.split('').map((letter, index) => pieceOf(edit, letter, 'kept', index))
      : [],
  );
  if (
    letterIndexes?.visible.length !== text.length ||
    letterIndexes.visible.some((letterIndex, position) => typedPieces[letterIndex]?.text !== text[position])
  )
    return null;
  const erasedIndexes = new Set(letterIndexes.erased);
  const erasableCount = edits.reduce((sum, { action }) => sum + (action.do === 'erase' ? action.count : 0), 0);
  // The student's code can forge the indexes. So refuse them if they claim more erased letters than the edits have
  // erased, or if the text is far too long to draw.
  if (erasedIndexes.size > erasableCount || text.length > 2 * typedPieces.length) return null;

  const visibleIndexes = new Set(letterIndexes.visible);
  /** By the index of the visible letter that they follow, or -1 for the beginning of the text. */
  const lostPiecesAfter = new Map<number, MarkedAtom[]>();
  let lastVisibleIndex = -1;
  for (const [letterIndex, piece] of typedPieces.entries()) {
    if (visibleIndexes.has(letterIndex)) lastVisibleIndex = letterIndex;
    else if (!erasedIndexes.has(letterIndex)) {
      if (!lostPiecesAfter.has(lastVisibleIndex)) lostPiecesAfter.set(lastVisibleIndex, []);
      lostPiecesAfter.get(lastVisibleIndex)!.push({ ...piece, mark: 'lost' });
    }
  }
  const drawnIndexes = new Set<number>();
  const pieces = letterIndexes.visible.flatMap((letterIndex): MarkedAtom[] => {
    if (drawnIndexes.has(letterIndex)) return [{ ...typedPieces[letterIndex]!, mark: 'doubled' }];
    drawnIndexes.add(letterIndex);
    return [
      { ...typedPieces[letterIndex]!, mark: erasedIndexes.has(letterIndex) ? 'resurrected' : 'kept' },
      ...(lostPiecesAfter.get(letterIndex) ?? []),
    ];
  });
  return [...(lostPiecesAfter.get(-1) ?? []), ...pieces];
}

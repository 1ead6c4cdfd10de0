import {
  type ComparedPart,
  type Fold,
  interleaved,
  type MarkedAtom,
  partsOf,
  type CompareOptions,
} from '../../../protocols/merge/comparison/comparison.ts';
import { type Edit, type FieldKind, idOf, keyOf, knows } from '../../../protocols/merge/edit.ts';
import type { Mark } from '../../../protocols/merge/comparison/ledger.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { CrdtType, CrdtValue } from '../../student-code/crdt/contract.ts';

/**
 * Turns what a student's CRDT shows into a row of the board's comparison. Our engines tell the ledger which edit each
 * letter or item is from. A student's code only shows a value, so this compares that value with the edits.
 */

/** The kind of field on the board that each type stands for. Students write no list. */
export const KIND_OF_TYPE = {
  counter: 'counter',
  set: 'set',
  register: 'value',
  text: 'text',
} as const satisfies Record<CrdtType, FieldKind>;

/** Which letters a text has. They're numbered from 0, in the order of the edits that typed them. */
export interface LetterTrace {
  readonly shown: readonly number[];
  /** The letters that an author has erased. */
  readonly erased: readonly number[];
}

/** What a student's code has made of one field's edits. */
export interface CrdtOutcome {
  readonly value: CrdtValue;
  /** Only for texts. */
  readonly trace: LetterTrace | null;
}

export const CRDT_VERDICTS = ['wrong', 'lost', 'doubled', 'resurrected', 'interleaved', 'chosen', 'kept'] as const;

export interface CrdtResult {
  readonly parts: readonly (ComparedPart | Fold)[];
  /** Only for counters. */
  readonly total: number | null;
  readonly verdict: (typeof CRDT_VERDICTS)[number];
  /** The authors of what is lost. */
  readonly authors: readonly NodeId[];
  readonly explanation: string;
}

/** A value that the edits don't explain is cut to this many characters. */
const MAX_UNEXPLAINED_LENGTH = 200;

/** @param edits of one field, in causal order */
export function resultOf(
  type: CrdtType,
  edits: readonly Edit[],
  { value, trace }: CrdtOutcome,
  options: CompareOptions = {},
): CrdtResult {
  if (type === 'counter') return counterResult(edits, Number(value), options);
  const items = [value].flat().map(String);
  const pieces =
    type === 'text'
      ? textPieces(edits, String(value), trace)
      : type === 'set'
        ? setPieces(edits, items)
        : registerPieces(edits, String(value));
  if (pieces === null) {
    const text = items.join(', ');
    const shortText = text.length > MAX_UNEXPLAINED_LENGTH ? `${text.slice(0, MAX_UNEXPLAINED_LENGTH)}…` : text;
    const part = { text: shortText, author: NOBODY, mark: 'kept', isShared: true } as const;
    return {
      parts: [part],
      total: null,
      verdict: 'wrong',
      authors: [],
      explanation: 'This isn’t what the edits wrote.',
    };
  }
  const verdict = verdictOf(type, pieces);
  const lost = verdict === 'lost' ? pieces.filter(({ mark }) => mark === 'lost') : [];
  return {
    parts: partsOf(KIND_OF_TYPE[type], pieces, options),
    total: null,
    verdict,
    authors: [...new Set(lost.map(({ author }) => author))],
    explanation: EXPLANATIONS[verdict],
  };
}

const NOBODY = '' as NodeId;

const EXPLANATIONS = {
  lost: 'What is struck out should be there, and is missing.',
  doubled: 'This is there twice, and should be there once.',
  resurrected: 'This should be gone: a node that had seen it took it away.',
  interleaved: 'Words that were typed at the same time have their letters mixed.',
  chosen: 'Neither write had seen the other, so either may win.',
  kept: 'Every edit has had its effect.',
};

function verdictOf(type: CrdtType, pieces: readonly MarkedAtom[]): keyof typeof EXPLANATIONS {
  const has = (wanted: Mark) => pieces.some(({ mark }) => mark === wanted);
  if (has('lost')) return type === 'register' && has('kept') ? 'chosen' : 'lost';
  if (has('doubled')) return 'doubled';
  if (has('resurrected')) return 'resurrected';
  return type === 'text' && interleaved(pieces).length > 0 ? 'interleaved' : 'kept';
}

function pieceOf(edit: Edit, text: string, mark: Mark = 'kept', index = 0): MarkedAtom {
  return { atom: { edit: idOf(edit), index }, edit, author: edit.author.node, text, mark };
}

function counterResult(edits: readonly Edit[], total: number, options: CompareOptions): CrdtResult {
  const pieces = edits.flatMap((edit) => (edit.action.do === 'increment' ? pieceOf(edit, `${edit.action.by}`) : []));
  const sum = pieces.reduce((sum, { text }) => sum + Number(text), 0);
  if (total !== sum)
    return { parts: [], total, verdict: 'wrong', authors: [], explanation: `The edits add up to ${sum}.` };
  const byAuthor = pieces.toSorted((a, b) => Number(a.author > b.author) - Number(a.author < b.author));
  const parts = partsOf('counter', byAuthor, options);
  return { parts, total, verdict: 'kept', authors: [], explanation: 'Every edit counts exactly once.' };
}

/** The last of these edits from each replica. It has seen all that the replica's earlier ones had. */
function latestOfEach(edits: readonly Edit[]): Edit[] {
  return [...new Map(edits.map((edit) => [keyOf(edit.author), edit])).values()];
}

/** Null if it shows an item that nobody has added. */
function setPieces(edits: readonly Edit[], shown: readonly string[]): MarkedAtom[] | null {
  const byItem = new Map<string, Edit[]>();
  for (const edit of edits) {
    if (!('item' in edit.action)) continue;
    const ofItem = byItem.get(edit.action.item) ?? [];
    ofItem.push(edit);
    byItem.set(edit.action.item, ofItem);
  }
  const counts = new Map<string, number>();
  for (const item of shown) counts.set(item, (counts.get(item) ?? 0) + 1);
  if (shown.some((item) => !byItem.has(item))) return null;
  return [...byItem.keys()].sort().flatMap((item) => {
    const ofItem = byItem.get(item)!;
    const latest = (does: string) => latestOfEach(ofItem.filter(({ action }) => action.do === does));
    const removals = latest('remove');
    const staying = latest('add').find((addition) => !removals.some(({ seen }) => knows(seen, addition)));
    const count = counts.get(item) ?? 0;
    if (!staying) return count === 0 ? [] : pieceOf(ofItem[0]!, item, 'resurrected');
    return pieceOf(staying, item, count === 0 ? 'lost' : count === 1 ? 'kept' : 'doubled');
  });
}

/** Null if it shows a value that nobody has written. */
function registerPieces(edits: readonly Edit[], shown: string): MarkedAtom[] | null {
  const valueOf = ({ action }: Edit) => (action.do === 'set' ? String(action.value) : '');
  const latest = latestOfEach(edits);
  const newest = latest.filter((edit) => !latest.some((other) => other !== edit && knows(other.seen, edit)));
  const pieces = newest.map((edit) => pieceOf(edit, valueOf(edit), valueOf(edit) === shown ? 'kept' : 'lost'));
  if (pieces.some(({ mark }) => mark === 'kept')) return pieces;
  const replaced = edits.findLast((edit) => valueOf(edit) === shown);
  if (replaced) return [pieceOf(replaced, shown, 'resurrected'), ...pieces];
  return shown === '' ? pieces : null;
}

/** Null unless the trace spells the text. A lost letter stands after the one that was typed before it. */
function textPieces(edits: readonly Edit[], text: string, trace: LetterTrace | null): MarkedAtom[] | null {
  const typed = edits.flatMap((edit) =>
    edit.action.do === 'type'
      ? edit.action.text.split('').map((letter, index) => pieceOf(edit, letter, 'kept', index))
      : [],
  );
  if (trace?.shown.length !== text.length || trace.shown.some((nth, at) => typed[nth]?.text !== text[at])) return null;
  const erased = new Set(trace.erased);
  const erasable = edits.reduce((sum, { action }) => sum + (action.do === 'erase' ? action.count : 0), 0);
  // The trace comes from the student's code. So it can't excuse more than was erased, or make a page draw without end.
  if (erased.size > erasable || text.length > 2 * typed.length) return null;

  const shown = new Set(trace.shown);
  const lostAfter = new Map<number, MarkedAtom[]>();
  let previous = -1;
  for (const [nth, piece] of typed.entries()) {
    if (shown.has(nth)) previous = nth;
    else if (!erased.has(nth)) {
      if (!lostAfter.has(previous)) lostAfter.set(previous, []);
      lostAfter.get(previous)!.push({ ...piece, mark: 'lost' });
    }
  }
  const drawn = new Set<number>();
  const pieces = trace.shown.flatMap((nth): MarkedAtom[] => {
    if (drawn.has(nth)) return [{ ...typed[nth]!, mark: 'doubled' }];
    drawn.add(nth);
    return [{ ...typed[nth]!, mark: erased.has(nth) ? 'resurrected' : 'kept' }, ...(lostAfter.get(nth) ?? [])];
  });
  return [...(lostAfter.get(-1) ?? []), ...pieces];
}

import type { NodeId } from '../node/vocabulary.ts';
import { shownName, type Hidden, type AuthoredText } from './hidden.ts';

/**
 * The teacher can hide a student's offensive words or name (`hidden.ts`). This file finds and masks them inside longer
 * texts, such as the shared board's text, or the sentences of a lab's result. `Hidden` lists single phrases (`words`),
 * `names`, and the `authors` of whom everything is hidden.
 */

/** Stands for one hidden UTF-16 unit. */
export const MASK = '•';

/** A shorter piece of a hidden phrase gives nothing away, and is often part of another word. */
const MIN_PIECE_LENGTH = 3;

export const masked = (text: string): string => text.replace(/\S/g, MASK);

/** The positions in a text, from `from` up to but excluding `to`, that show a hidden phrase or a piece of it. */
export interface HiddenSpan {
  readonly from: number;
  readonly to: number;
  readonly phrase: AuthoredText;
}

/**
 * Finds hidden phrases in consecutive letters by one author. The letters may have only a piece of a phrase, because a
 * classmate has typed into it, some of it was erased, or a page has cut the rest off.
 */
export function hiddenSpans({ words }: Hidden, author: NodeId, text: string): HiddenSpan[] {
  const letters = text.trim();
  const start = text.length - text.trimStart().length;
  return words.flatMap((phrase) =>
    phrase.by === author && letters !== ''
      ? matchRanges(phrase.text, letters).map(([from, to]) => ({ from: start + from, to: start + to, phrase }))
      : [],
  );
}

/** Where `letters` has the whole phrase, begins with the phrase's end, or ends with its beginning. */
function matchRanges(phrase: string, letters: string): (readonly [from: number, to: number])[] {
  if (letters.length >= MIN_PIECE_LENGTH && phrase.includes(letters)) return [[0, letters.length]];
  const ranges: [number, number][] = [];
  for (let index = letters.indexOf(phrase); index >= 0; index = letters.indexOf(phrase, index + phrase.length))
    ranges.push([index, index + phrase.length]);
  for (let length = MIN_PIECE_LENGTH; length < phrase.length; length++) {
    if (letters.startsWith(phrase.slice(-length))) ranges.push([0, length]);
    if (letters.endsWith(phrase.slice(0, length))) ranges.push([letters.length - length, letters.length]);
  }
  return ranges;
}

/** Masks what is hidden in consecutive letters by one author. The length stays the same, so positions stay valid. */
export function shownLetters(hidden: Hidden, author: NodeId, text: string): string {
  if (hidden.authors.includes(author)) return masked(text);
  const spans = hiddenSpans(hidden, author, text);
  if (spans.length === 0) return text;
  const units = text.split('');
  for (const { from, to } of spans) for (let index = from; index < to; index++) units[index] = masked(text[index]!);
  return units.join('');
}

/** Replaces hidden names in a sentence that was written before they were hidden. */
export function withShownNames(hidden: Hidden, sentence: string): string {
  return hidden.names.reduce((result, { by, text }) => {
    const escaped = text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
    const wholeName = new RegExp(`(^|[^\\p{L}\\p{N}])${escaped}(?![\\p{L}\\p{N}])`, 'gu');
    return result.replace(wholeName, (_, before: string) => before + shownName(hidden, by, text));
  }, sentence);
}

/**
 * The fields of a page's view of a lab's round that can contain students' names: the class's `result`, each student's
 * `own`, each team's (`endings`), their explanation (`story`, `unfolding`), the author of the code that everybody ran
 * (`sharedBy`), and two charts.
 */
const FIELDS_WITH_NAMES = ['result', 'own', 'story', 'endings', 'unfolding', 'sharedBy', 'plot', 'dots'];

/** These nested fields hold keywords, such as `kind: 'ring'`. They must stay intact even if a hidden name is ‘ring’. */
const KEYWORD_FIELDS = ['id', 'kind', 'look', 'emphasis', 'outages', 'source', 'outcome', 'broken'];

/** Replaces hidden names in a round's result, whose texts name the players as they were called when it ended. */
export function roundWithShownNames<Round extends object>(hidden: Hidden, round: Round): Round {
  if (hidden.names.length === 0) return round;
  const fields = Object.entries(round).filter(([key]) => FIELDS_WITH_NAMES.includes(key));
  return { ...round, ...Object.fromEntries(fields.map(([key, value]) => [key, replaceNames(hidden, key, value)])) };
}

/** Pages replace names several times a second, and redraw whatever is a new object, so copies are reused. */
const REPLACED_COPIES = new WeakMap<object, { readonly hidden: Hidden; readonly copy: object }>();

function replaceNames(hidden: Hidden, key: string, value: unknown): unknown {
  if (KEYWORD_FIELDS.includes(key)) return value;
  if (typeof value === 'string') return withShownNames(hidden, value);
  if (typeof value !== 'object' || value === null) return value;
  const cached = REPLACED_COPIES.get(value);
  if (cached?.hidden === hidden) return cached.copy;
  const copy = Array.isArray(value)
    ? value.map((item) => replaceNames(hidden, key, item))
    : Object.fromEntries(Object.entries(value).map(([field, each]) => [field, replaceNames(hidden, field, each)]));
  REPLACED_COPIES.set(value, { hidden, copy });
  return copy;
}

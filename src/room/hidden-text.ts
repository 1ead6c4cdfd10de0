import type { NodeId } from '../node/vocabulary.ts';
import { shownName, type Hidden, type Phrase } from './hidden.ts';

/** Hides what is only a part of a longer text: some letters on the board, or a name in a sentence. */

/** Stands for one hidden UTF-16 unit. */
export const MASK = '•';

/** A shorter piece of a hidden phrase gives nothing away, and is often part of another word. */
const MIN_PIECE_LENGTH = 3;

export const masked = (text: string): string => text.replace(/\S/g, MASK);

export interface HiddenSpan {
  readonly from: number;
  readonly to: number;
  readonly phrase: Phrase;
}

/**
 * Where hidden phrases stand in letters that one author has in a row. Such a run may have only a piece of a phrase,
 * because a classmate has typed into it, some of it was erased, or a page has folded the rest away.
 */
export function hiddenSpans({ words }: Hidden, by: NodeId, run: string): HiddenSpan[] {
  const letters = run.trim();
  const start = run.length - run.trimStart().length;
  return words.flatMap((phrase) =>
    phrase.by === by && letters !== ''
      ? placesOf(phrase.text, letters).map(([from, to]) => ({ from: start + from, to: start + to, phrase }))
      : [],
  );
}

function placesOf(phrase: string, letters: string): (readonly [from: number, to: number])[] {
  if (letters.length >= MIN_PIECE_LENGTH && phrase.includes(letters)) return [[0, letters.length]];
  const places: [number, number][] = [];
  for (let at = letters.indexOf(phrase); at >= 0; at = letters.indexOf(phrase, at + phrase.length))
    places.push([at, at + phrase.length]);
  for (let length = MIN_PIECE_LENGTH; length < phrase.length; length++) {
    if (letters.startsWith(phrase.slice(-length))) places.push([0, length]);
    if (letters.endsWith(phrase.slice(0, length))) places.push([letters.length - length, letters.length]);
  }
  return places;
}

/** One author's run of letters, as a page may draw it. Its length stays, and so does every position in it. */
export function shownLetters(hidden: Hidden, by: NodeId, run: string): string {
  if (hidden.authors.includes(by)) return masked(run);
  const spans = hiddenSpans(hidden, by, run);
  if (spans.length === 0) return run;
  const units = run.split('');
  for (const { from, to } of spans) for (let at = from; at < to; at++) units[at] = masked(run[at]!);
  return units.join('');
}

/** Replaces hidden names in a sentence that was written before they were hidden. */
export function withShownNames(hidden: Hidden, sentence: string): string {
  return hidden.names.reduce((shown, { by, text }) => {
    const escaped = text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
    const wholeName = new RegExp(`(^|[^\\p{L}\\p{N}])${escaped}(?![\\p{L}\\p{N}])`, 'gu');
    return shown.replace(wholeName, (_, before: string) => before + shownName(hidden, by, text));
  }, sentence);
}

/** The parts of a round that can name students. */
const NAMING_FIELDS = ['result', 'own', 'story', 'endings', 'unfolding', 'sharedBy', 'plot', 'dots'];

/** These fields of a story have keywords, and a student can take one of those as a name. */
const KEYWORD_FIELDS = ['id', 'kind', 'look', 'role', 'rests', 'source', 'outcome', 'broken'];

/** A round's result names its players as they were called when it ended. */
export function roundWithShownNames<Round extends object>(hidden: Hidden, round: Round): Round {
  if (hidden.names.length === 0) return round;
  const fields = Object.entries(round).filter(([key]) => NAMING_FIELDS.includes(key));
  return { ...round, ...Object.fromEntries(fields.map(([key, value]) => [key, renamed(hidden, key, value)])) };
}

/** Pages ask several times a second, and draw a story again whenever it's a new object. */
const RENAMED = new WeakMap<object, { readonly hidden: Hidden; readonly shown: object }>();

function renamed(hidden: Hidden, key: string, value: unknown): unknown {
  if (KEYWORD_FIELDS.includes(key)) return value;
  if (typeof value === 'string') return withShownNames(hidden, value);
  if (typeof value !== 'object' || value === null) return value;
  const known = RENAMED.get(value);
  if (known?.hidden === hidden) return known.shown;
  const shown = Array.isArray(value)
    ? value.map((item) => renamed(hidden, key, item))
    : Object.fromEntries(Object.entries(value).map(([field, each]) => [field, renamed(hidden, field, each)]));
  RENAMED.set(value, { hidden, shown });
  return shown;
}

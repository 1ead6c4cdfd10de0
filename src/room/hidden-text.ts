import type { NodeId } from '../node/vocabulary.ts';
import type { Hidden, AuthoredText } from './hidden.ts';

/**
 * The teacher can hide a student's offensive words or name (`hidden.ts`). This file finds and masks them inside longer
 * texts, such as the shared board's text. `Hidden` lists single phrases (`words`),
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

/** Whether a file's name, such as ‘ada_lovelace-2’, has a hidden name in it. A file has no node to look up. */
export function hasHiddenName({ names }: Hidden, fileName: string): boolean {
  const spacedWords = (text: string) =>
    ` ${text
      .toLowerCase()
      .replace(/[\s\p{P}]+/gu, ' ')
      .trim()} `;
  return names.some(({ text }) => spacedWords(fileName).includes(spacedWords(text)));
}

import type { ComparedPart, Fold } from '#src/protocols/merge/comparison/comparison.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import { withFewMarks } from '#src/node/trace/marks.ts';

/**
 * What a page draws of the strings that people write. The board itself keeps them whole. README.md has VIEW-10 and
 * VIEW-11.
 */

/** How much of one text is drawn, in UTF-16 units: about ten pages. */
export const MAX_LETTERS_SHOWN = 30_000;

/** How much of an item or a value is drawn: a few lines on a phone. */
export const MAX_ITEM_LETTERS_SHOWN = 200;

/**
 * How many parts of a result are drawn: items, or stretches of one author's letters. Each takes several DOM elements.
 */
export const MAX_PARTS_SHOWN = 1_000;

/** A browser's time to break a word into lines grows with the square of its length: seconds for 20,000 letters. */
export const MAX_WORD_LENGTH = 500;

/** Chinese and Japanese need no spaces, because a line can end at any of their characters. */
const WORD = /[^ \n\p{Script=Han}]+/gu;
/** Hardly any text has one, and this is quicker than looking at each word. */
const LONG_STRETCH = new RegExp(`(?:^|[ \n])[^ \n]{${MAX_WORD_LENGTH + 1}}`);
const LONGEST_WORD = new RegExp(`([^]{${MAX_WORD_LENGTH}})([^])`, 'gu');

/**
 * Turns excess combining marks into dots, and some letters of an endless word into spaces. The length stays the same,
 * so a position in an input is still that position on the board.
 */
export function legible(text: string): string {
  const withGaps = (word: string) => word.replace(LONGEST_WORD, (_, kept, next) => kept + ' '.repeat(next.length));
  const marked = withFewMarks(text, '·');
  if (!LONG_STRETCH.test(marked)) return marked;
  return marked.replace(WORD, (word) => (word.length > MAX_WORD_LENGTH ? withGaps(word) : word));
}

/** At most this many UTF-16 units, without cutting a character in two. */
function beginningOf(text: string, length: number): string {
  return text.slice(0, text.codePointAt(length - 1)! > 0xffff ? length - 1 : length);
}

export function drawnText(text: string): string {
  return legible(beginningOf(text, MAX_LETTERS_SHOWN));
}

export function drawnItem(item: string): string {
  return legible(item.length > MAX_ITEM_LETTERS_SHOWN ? `${beginningOf(item, MAX_ITEM_LETTERS_SHOWN)}…` : item);
}

type Part = ComparedPart | Fold;

/** The beginning of a result, and a fold that counts the rest. */
export function drawnParts(kind: FieldKind, parts: readonly Part[]): Part[] {
  const first = parts.slice(0, MAX_PARTS_SHOWN);
  const drawn =
    kind === 'text'
      ? drawnLetters(first)
      : first.map((part) => ('text' in part ? { ...part, text: drawnItem(part.text) } : part));
  const sizeOf = (part: Part) => ('count' in part ? part.count : kind === 'text' ? part.text.length : 1);
  const total = (some: readonly Part[]) => some.reduce((sum, part) => sum + sizeOf(part), 0);
  const count = total(parts) - total(drawn);
  return count > 0 ? [...drawn, { count }] : drawn;
}

/** Combining marks and words can reach across parts, so all parts are made legible as one text. */
function drawnLetters(parts: readonly Part[]): Part[] {
  const whole = drawnText(parts.map((part) => ('text' in part ? part.text : '')).join(''));
  let end = 0;
  return parts.flatMap((part): Part[] => {
    if (end >= whole.length) return [];
    return 'count' in part ? [part] : [{ ...part, text: whole.slice(end, (end += part.text.length)) }];
  });
}

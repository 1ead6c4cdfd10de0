import type { ComparedPart, Fold } from '#src/protocols/merge/comparison/comparison.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import { withoutExcessMarks } from '#src/node/trace/combining-marks.ts';

/**
 * Limits how much a page draws of the strings that students write on the shared board, so that no string can freeze the
 * page or spill over it. The board itself keeps the strings whole.
 */

/** How much of one text is drawn, in UTF-16 units: about ten pages. */
export const MAX_LETTERS_SHOWN = 30_000;

/** How much of a list's item, or of a single value, is drawn: a few lines on a phone. */
export const MAX_ITEM_LETTERS_SHOWN = 200;

/** How many parts of a field (items, or runs of one author's letters) are drawn. Each takes several DOM elements. */
export const MAX_PARTS_SHOWN = 1_000;

/** A browser's time to break a word into lines grows with the square of its length: seconds for 20,000 letters. */
export const MAX_WORD_LENGTH = 500;

/** Letters between which a line can't break. It can break at any Han character, so those end a word, like spaces. */
const WORD = /[^ \n\p{Script=Han}]+/gu;
/** Hardly any text has a word that is too long, and testing for one is quicker than measuring each word. */
const TOO_LONG_WORD = new RegExp(`(?:^|[ \n])[^ \n]{${MAX_WORD_LENGTH + 1}}`);
/** As many letters as a word may have, and the next letter, which is replaced by a gap. */
const WORD_CHUNK = new RegExp(`([^]{${MAX_WORD_LENGTH}})([^])`, 'gu');

/**
 * Turns excess combining marks into dots, and some letters of an endless word into spaces. The length stays the same,
 * so the caret's position in the drawn text is also its position in the real one.
 */
export function safeToDraw(text: string): string {
  const withGaps = (word: string) =>
    word.replace(WORD_CHUNK, (_, chunk, nextLetter) => chunk + ' '.repeat(nextLetter.length));
  const withDots = withoutExcessMarks(text, '·');
  if (!TOO_LONG_WORD.test(withDots)) return withDots;
  return withDots.replace(WORD, (word) => (word.length > MAX_WORD_LENGTH ? withGaps(word) : word));
}

/** At most this many UTF-16 units, without cutting a character in two. */
function beginningOf(text: string, length: number): string {
  return text.slice(0, text.codePointAt(length - 1)! > 0xffff ? length - 1 : length);
}

export function drawnText(text: string): string {
  return safeToDraw(beginningOf(text, MAX_LETTERS_SHOWN));
}

export function drawnItem(item: string): string {
  return safeToDraw(item.length > MAX_ITEM_LETTERS_SHOWN ? `${beginningOf(item, MAX_ITEM_LETTERS_SHOWN)}…` : item);
}

/** A piece of a merged field, or a fold: a placeholder that counts the letters or items that are left out. */
type PartOrFold = ComparedPart | Fold;

/** As many of a merged field's parts as are drawn, followed by a fold that counts the rest. */
export function drawnParts(kind: FieldKind, parts: readonly PartOrFold[]): PartOrFold[] {
  const firstParts = parts.slice(0, MAX_PARTS_SHOWN);
  const drawn =
    kind === 'text'
      ? drawnLetters(firstParts)
      : firstParts.map((part) => ('text' in part ? { ...part, text: drawnItem(part.text) } : part));
  const sizeOf = (part: PartOrFold) => ('count' in part ? part.count : kind === 'text' ? part.text.length : 1);
  const totalSize = (subset: readonly PartOrFold[]) => subset.reduce((sum, part) => sum + sizeOf(part), 0);
  const count = totalSize(parts) - totalSize(drawn);
  return count > 0 ? [...drawn, { count }] : drawn;
}

/** Combining marks and words can reach across parts, so all parts are made safe as one text. */
function drawnLetters(parts: readonly PartOrFold[]): PartOrFold[] {
  const wholeText = drawnText(parts.map((part) => ('text' in part ? part.text : '')).join(''));
  let end = 0;
  return parts.flatMap((part): PartOrFold[] => {
    if (end >= wholeText.length) return [];
    return 'count' in part ? [part] : [{ ...part, text: wholeText.slice(end, (end += part.text.length)) }];
  });
}

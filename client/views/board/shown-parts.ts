import type { ComparedPart, Fold } from '#src/protocols/merge/comparison/comparison.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import { hiddenSpans, MASK, shownLetters } from '#src/room/hidden-text.ts';
import { shownWords, type Hidden } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { hiddenWordsAttributes, wordsAttributes, type WordsAttributes } from '../hidden-words.ts';

/**
 * Masks the words that the teacher has hidden in a field of the shared board, and cuts the field into pieces that the
 * teacher can click to hide them or to show them again. A part is consecutive letters by one author, or one item. A
 * `Fold` stands for parts that are left out.
 */

/** A part with more sentences is only clickable as a whole, because each clickable piece takes a DOM element. */
const MAX_SENTENCES = 20;

/** Matches masked letters in a row, or else letters up to the end of a sentence or a line. */
const SENTENCE_PATTERN = new RegExp(`${MASK}[${MASK}\\s]*|[^${MASK}]+?(?:[.!?\\n]\\s+|\\n|(?=${MASK})|$)`, 'g');

/** Who wrote a part's words. For a moved list item, that's who inserted it, and not who moved it. */
const writerOf = ({ author, originalAuthor = author }: ComparedPart): NodeId => originalAuthor;

type PartOrFold = ComparedPart | Fold;

/** Masks hidden words: letter by letter with `MASK` in a text, and as a whole with a placeholder in other fields. */
export function shownParts(hidden: Hidden, kind: FieldKind, parts: readonly PartOrFold[]): readonly PartOrFold[] {
  if (kind === 'counter') return parts;
  const mask = kind === 'text' ? shownLetters : shownWords;
  return parts.map((part) => ('text' in part ? { ...part, text: mask(hidden, writerOf(part), part.text) } : part));
}

export interface Clickable {
  readonly text: string;
  readonly attributes: WordsAttributes;
}

/** Cuts a part into clickable pieces. In a text field, `drawnText` has its letters where `part.text` has them. */
export function clickablesOf(hidden: Hidden, kind: FieldKind, part: ComparedPart, drawnText: string): Clickable[] {
  const writer = writerOf(part);
  if (kind !== 'text') return [{ text: drawnText, attributes: wordsAttributes(hidden, writer, part.text) }];
  const maskedText = shownLetters(hidden, writer, part.text).slice(0, drawnText.length);
  const hiddenRanges = hiddenSpans(hidden, writer, part.text);
  const sentences = maskedText.match(SENTENCE_PATTERN) ?? [];
  let end = 0;
  return (sentences.length > MAX_SENTENCES ? [maskedText] : sentences).map((sentence) => {
    const start = end;
    end += sentence.length;
    // The entries of the teacher's list of hidden words that reach into this sentence.
    const phrases = hiddenRanges.flatMap(({ from, to, phrase }) => (from < end && to > start ? phrase : []));
    const isHidden =
      hidden.authors.includes(writer) || (phrases.length > 0 && sentence.replaceAll(MASK, '').trim() === '');
    const attributes = isHidden
      ? hiddenWordsAttributes(hidden, writer, phrases)
      : { 'data-by': writer, 'data-words': sentence };
    return { text: drawnText.slice(start, end), attributes };
  });
}

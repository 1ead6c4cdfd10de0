import type { ComparedPart, Fold } from '#src/protocols/merge/comparison/comparison.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import { hiddenSpans, MASK, shownLetters } from '#src/room/hidden-text.ts';
import { shownWords, type Hidden } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { USUAL_KEYS } from '../../session/student/board/default-board-fields.ts';
import { hiddenMark, wordsAttributes, type WordsAttributes } from '../hidden-words.ts';

/** A field's parts without what the teacher has hidden, and what a click on them is about. README.md has VIEW-19. */

/** A part with more sentences is one thing to click, because each takes a DOM element. */
const MAX_SENTENCES = 20;

/** Hidden letters in a row, or else letters up to the end of a sentence or a line. */
const SENTENCE = new RegExp(`${MASK}[${MASK}\\s]*|[^${MASK}]+?(?:[.!?\\n]\\s+|\\n|(?=${MASK})|$)`, 'g');

/** The usual fields, also with a team's number. */
const GIVEN_KEY = new RegExp(`^(${Object.values(USUAL_KEYS).join('|')})\\W*(team)?\\W*\\d*$`);

export const isStudentsKey = (key: string): boolean => !GIVEN_KEY.test(key);

const writerOf = ({ author, writer = author }: ComparedPart): NodeId => writer;

type Part = ComparedPart | Fold;

export function shownParts(hidden: Hidden, kind: FieldKind, parts: readonly Part[]): readonly Part[] {
  if (kind === 'counter') return parts;
  const shown = kind === 'text' ? shownLetters : shownWords;
  return parts.map((part) => ('text' in part ? { ...part, text: shown(hidden, writerOf(part), part.text) } : part));
}

export interface Clickable {
  readonly text: string;
  readonly attributes: WordsAttributes;
}

/**
 * Cuts a part into the things that the teacher can click.
 *
 * @param drawn what is drawn of the part. In a text, it has the same positions
 */
export function clickablesOf(hidden: Hidden, kind: FieldKind, part: ComparedPart, drawn: string): Clickable[] {
  const by = writerOf(part);
  if (kind !== 'text') return [{ text: drawn, attributes: wordsAttributes(hidden, by, part.text) }];
  const shown = shownLetters(hidden, by, part.text).slice(0, drawn.length);
  const spans = hiddenSpans(hidden, by, part.text);
  const sentences = shown.match(SENTENCE) ?? [];
  let end = 0;
  return (sentences.length > MAX_SENTENCES ? [shown] : sentences).map((sentence) => {
    const start = end;
    end += sentence.length;
    const phrases = spans.flatMap(({ from, to, phrase }) => (from < end && to > start ? phrase : []));
    const isMark = hidden.authors.includes(by) || (phrases.length > 0 && sentence.replaceAll(MASK, '').trim() === '');
    const attributes = isMark ? hiddenMark(hidden, by, phrases) : { 'data-by': by, 'data-words': sentence };
    return { text: drawn.slice(start, end), attributes };
  });
}

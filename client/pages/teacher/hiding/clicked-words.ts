import { PLACEHOLDER, type Hidden, type AuthoredText, hiddenPhrasesIn } from '#src/room/hidden.ts';
import { parseNodeId, type NodeId } from '#src/node/vocabulary.ts';

/**
 * Reads whose words an element shows. Pages mark all that students wrote with `data-by` (the author's id) and
 * `data-words` (the text), so that the teacher can click it and hide it.
 */

/** Matches the elements that show a student's name or words (`WordsAttributes` in views/hidden-words.ts). */
export const WORDS_SELECTOR = '[data-by]';

/** What an element said when it was clicked. The page may draw something else there a moment later. */
export interface ClickedWords {
  readonly author: NodeId;
  /** Null if the element shows the author's name. */
  readonly words: string | null;
  /** The entries of the room's list of hidden phrases that match these words. Empty if the words aren't hidden. */
  readonly hiddenPhrases: readonly AuthoredText[];
}

export function clickedWords(element: Pick<Element, 'getAttribute'>, hidden: Hidden): ClickedWords | null {
  const author = parseNodeId(element.getAttribute('data-by') ?? '');
  if (author === undefined) return null;
  const words = element.getAttribute('data-words');
  if (words === null) return { author, words, hiddenPhrases: [] };
  if (words !== PLACEHOLDER) return { author, words, hiddenPhrases: hiddenPhrasesIn(hidden, author, words) };
  // The element shows a placeholder for hidden words. `data-hidden` lists their indexes in `hidden.words`. Without it,
  // the placeholder may stand for any of its author's phrases.
  const indexes = element.getAttribute('data-hidden')?.split(' ');
  const hiddenPhrases = hidden.words.filter(
    (phrase, index) => phrase.by === author && (indexes?.includes(String(index)) ?? true),
  );
  return { author, words, hiddenPhrases };
}

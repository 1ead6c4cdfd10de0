import { PLACEHOLDER, type Hidden, type Phrase } from '#src/room/hidden.ts';
import { parseNodeId, type NodeId } from '#src/node/vocabulary.ts';
import { phrasesIn } from '../../../views/hidden-words.ts';

/** Matches the elements that have `WordsAttributes`. */
export const WORDS_SELECTOR = '[data-by]';

/** What an element said when it was clicked. The page may draw something else there a moment later. */
export interface ClickedWords {
  readonly by: NodeId;
  /** Null for a name. */
  readonly words: string | null;
  /** The phrases that hide these words. */
  readonly phrases: readonly Phrase[];
}

export function clickedWords(element: Pick<Element, 'getAttribute'>, hidden: Hidden): ClickedWords | null {
  const by = parseNodeId(element.getAttribute('data-by') ?? '');
  if (by === undefined) return null;
  const words = element.getAttribute('data-words');
  if (words === null) return { by, words, phrases: [] };
  if (words !== PLACEHOLDER) return { by, words, phrases: phrasesIn(hidden, by, words) };
  // A mark that doesn't say which phrases it stands for may stand for any of its author's.
  const indexes = element.getAttribute('data-hidden')?.split(' ');
  const phrases = hidden.words.filter((phrase, nth) => phrase.by === by && (indexes?.includes(String(nth)) ?? true));
  return { by, words, phrases };
}

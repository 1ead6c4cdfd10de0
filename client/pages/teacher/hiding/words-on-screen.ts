import { type AuthoredText, PLACEHOLDER } from '#src/room/hidden.ts';
import { MAX_HIDDEN_LENGTH, NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { clickedWords, WORDS_SELECTOR } from './clicked-words.ts';

/** The list travels to the teacher's phone in one message. This is two texts for each student of a large class. */
const MAX_LISTED_WORDS = 60;

/** A long text is listed in pieces that the remote may send back. One character can count as two. */
const PIECE_PATTERN = new RegExp(`\\S.{0,${MAX_HIDDEN_LENGTH / 2 - 1}}`, 'gu');

/** The students' words that this page shows and that aren't hidden yet, each only once. */
export function wordsOnScreen(): AuthoredText[] {
  const found = new Map<string, AuthoredText>();
  for (const element of document.querySelectorAll(WORDS_SELECTOR)) {
    const shown = clickedWords(element, NOTHING_HIDDEN);
    if (!shown?.words || shown.words === PLACEHOLDER || element.getClientRects().length === 0) continue;
    for (const text of shown.words.match(PIECE_PATTERN) ?? [])
      found.set(`${shown.author} ${text}`, { by: shown.author, text });
  }
  return [...found.values()].slice(0, MAX_LISTED_WORDS);
}

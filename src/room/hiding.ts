import type { NodeId } from '../node/vocabulary.ts';
import { MAX_HIDDEN_LENGTH } from './protocol-options.ts';
import { MASK } from './hidden-text.ts';
import { shownName, type Hidden, type AuthoredText } from './hidden.ts';

/** One change to what the teacher hides: single phrases (`words`), `names`, or everything by some `authors`. */
export type HiddenChange = (before: Hidden) => Hidden;

/**
 * Cuts a text into phrases that are short enough to store. A phrase ends at a line break, which some pages draw as ¶,
 * and at letters that are masked already. The limit is halved because a character can take two UTF-16 units.
 */
const PHRASE_PATTERN = new RegExp(`[^\\n¶${MASK}]{1,${MAX_HIDDEN_LENGTH / 2}}`, 'gu');

const isAmong = (phrases: readonly AuthoredText[], { by, text }: AuthoredText) =>
  phrases.some((other) => other.by === by && other.text === text);

export const hideWords =
  (author: NodeId, words: string): HiddenChange =>
  (before) => {
    const pieces = new Set(words.match(PHRASE_PATTERN)?.map((piece) => piece.trim()));
    const phrases = [...pieces].map((text) => ({ by: author, text }));
    const newPhrases = phrases.filter((phrase) => phrase.text !== '' && !isAmong(before.words, phrase));
    return { ...before, words: [...before.words, ...newPhrases] };
  };

export const showWords =
  (phrases: readonly AuthoredText[]): HiddenChange =>
  (before) => ({ ...before, words: before.words.filter((phrase) => !isAmong(phrases, phrase)) });

export const hideName =
  (id: NodeId, name: string): HiddenChange =>
  (before) =>
    before.names.some(({ by }) => by === id) ? before : { ...before, names: [...before.names, { by: id, text: name }] };

export const showName =
  (id: NodeId): HiddenChange =>
  (before) => ({ ...before, names: before.names.filter(({ by }) => by !== id) });

/** Hides all that a student writes, and their name unless it's a default one or unknown (undefined). */
export const hideAuthor =
  (id: NodeId, name: string | undefined): HiddenChange =>
  (before) => {
    if (before.authors.includes(id)) return before;
    const after = { ...before, authors: [...before.authors, id] };
    return name === undefined || shownName(after, id, name) === name ? after : hideName(id, name)(after);
  };

/** Shows everything that this student has written, including their name and phrases that were hidden one by one. */
export const showAuthor =
  (id: NodeId): HiddenChange =>
  ({ authors, names, words }) => ({
    authors: authors.filter((author) => author !== id),
    names: names.filter(({ by }) => by !== id),
    words: words.filter(({ by }) => by !== id),
  });

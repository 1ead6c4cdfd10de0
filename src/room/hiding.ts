import type { NodeId } from '../node/vocabulary.ts';
import { MAX_HIDDEN_LENGTH } from './choices.ts';
import { MASK } from './hidden-text.ts';
import { shownName, type Hidden, type Phrase } from './hidden.ts';

/** The ways in which a teacher changes what is hidden. */
export type Hiding = (before: Hidden) => Hidden;

/**
 * A piece ends with its line, which some pages draw as a pilcrow, and at letters that are hidden already. A character
 * can take two UTF-16 units.
 */
const PIECE = new RegExp(`[^\\n¶${MASK}]{1,${MAX_HIDDEN_LENGTH / 2}}`, 'gu');

const isAmong = (phrases: readonly Phrase[], { by, text }: Phrase) =>
  phrases.some((other) => other.by === by && other.text === text);

export const hideWords =
  (by: NodeId, words: string): Hiding =>
  (before) => {
    const pieces = new Set(words.match(PIECE)?.map((piece) => piece.trim()));
    const phrases = [...pieces].map((text) => ({ by, text }));
    const fresh = phrases.filter((phrase) => phrase.text !== '' && !isAmong(before.words, phrase));
    return { ...before, words: [...before.words, ...fresh] };
  };

export const showWords =
  (phrases: readonly Phrase[]): Hiding =>
  (before) => ({ ...before, words: before.words.filter((phrase) => !isAmong(phrases, phrase)) });

export const hideName =
  (id: NodeId, name: string): Hiding =>
  (before) =>
    before.names.some(({ by }) => by === id) ? before : { ...before, names: [...before.names, { by: id, text: name }] };

export const showName =
  (id: NodeId): Hiding =>
  (before) => ({ ...before, names: before.names.filter(({ by }) => by !== id) });

/** @param name undefined if this page has never met the student */
export const hideAuthor =
  (id: NodeId, name: string | undefined): Hiding =>
  (before) => {
    if (before.authors.includes(id)) return before;
    const after = { ...before, authors: [...before.authors, id] };
    return name === undefined || shownName(after, id, name) === name ? after : hideName(id, name)(after);
  };

/** Shows all that this student has written, also what was hidden by itself. */
export const showAuthor =
  (id: NodeId): Hiding =>
  ({ authors, names, words }) => ({
    authors: authors.filter((author) => author !== id),
    names: names.filter(({ by }) => by !== id),
    words: words.filter(({ by }) => by !== id),
  });

import { getContext, setContext } from 'svelte';
import { NOTHING_HIDDEN } from '#src/room/choices.ts';
import { isHidden, PLACEHOLDER, type Hidden, type Phrase } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

const KEY = Symbol('hidden');

/** Tells the parts of a page what the teacher has hidden. Null where no student has written: in an example. */
export function setHidden(read: (() => Hidden) | null): void {
  setContext(KEY, read);
}

export function getHidden(): () => Hidden {
  return getContext<(() => Hidden) | null | undefined>(KEY) ?? (() => NOTHING_HIDDEN);
}

/** Whether the words in this part of the page are those of a real class. */
export const isInClass = (): boolean => Boolean(getContext(KEY));

/** On the teacher's page, a click on an element with these attributes opens `WordsMenu.svelte`. */
export interface WordsAttributes {
  readonly 'data-by': NodeId;
  /** Without it, the element is that student's name. */
  readonly 'data-words'?: string;
  /** For hidden words: the indexes in `Hidden.words` of the phrases that hide them. */
  readonly 'data-hidden'?: string;
}

/** The hidden words themselves stay out of the page. */
export function hiddenMark(hidden: Hidden, by: NodeId, phrases: readonly Phrase[]): WordsAttributes {
  const indexes = new Set(phrases.map((phrase) => hidden.words.indexOf(phrase)));
  return { 'data-by': by, 'data-words': PLACEHOLDER, 'data-hidden': [...indexes].join(' ') };
}

export const phrasesIn = ({ words }: Hidden, by: NodeId, text: string): Phrase[] =>
  words.filter((phrase) => phrase.by === by && text.includes(phrase.text));

/** For something that is shown or hidden as a whole. */
export function wordsAttributes(hidden: Hidden, by: NodeId, text: string): WordsAttributes {
  return isHidden(hidden, by, text)
    ? hiddenMark(hidden, by, phrasesIn(hidden, by, text))
    : { 'data-by': by, 'data-words': text };
}

import type { NodeId } from '../node/vocabulary.ts';
import { isAnimal } from './identity/animals.ts';

export interface Phrase {
  readonly by: NodeId;
  readonly text: string;
}

/**
 * What the teacher has hidden of the students' words. It only changes what pages draw: every protocol still carries
 * and merges the words themselves. README.md has HIDE-1 to HIDE-8.
 */
export interface Hidden {
  /** All that these students write is hidden, also later. */
  readonly authors: readonly NodeId[];
  /** These students' names are hidden, also if they take another. `text` is the name that they had. */
  readonly names: readonly Phrase[];
  /** Hidden wherever their author has written them. */
  readonly words: readonly Phrase[];
}

/** Stands in the place of something hidden. */
export const PLACEHOLDER = '(hidden)';

/** For something that is shown or hidden as a whole, such as an item, a rumour or a note. */
export function isHidden({ authors, words }: Hidden, by: NodeId, text: string): boolean {
  return authors.includes(by) || words.some((each) => each.by === by && text.includes(each.text));
}

export function shownWords(hidden: Hidden, by: NodeId, text: string): string {
  return isHidden(hidden, by, text) ? PLACEHOLDER : text;
}

/** An animal's name was given, and not written, so a hidden author keeps it. */
export function shownName({ authors, names }: Hidden, id: NodeId, name: string): string {
  const isReplaced = names.some(({ by }) => by === id) || (authors.includes(id) && !isAnimal(name));
  // Three digits, because the letters of an id can spell a word.
  return isReplaced ? `Student ${100 + (parseInt(id, 36) % 900)}` : name;
}

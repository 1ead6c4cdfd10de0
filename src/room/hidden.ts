import type { NodeId } from '../vocabulary.ts';

/**
 * What the teacher has hidden of the students' words. It only changes what pages draw: every protocol still carries
 * and merges the words themselves. README.md has the rules.
 */
export interface Hidden {
  /** All that these students write is hidden, also later. */
  readonly authors: readonly NodeId[];
  /** Only the names of these students are hidden. */
  readonly names: readonly NodeId[];
  /** Hidden wherever their author has written them. */
  readonly words: readonly { readonly by: NodeId; readonly text: string }[];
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

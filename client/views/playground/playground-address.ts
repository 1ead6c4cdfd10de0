import { EXAMPLES, type MergeExample } from '#src/protocols/merge/comparison/examples.ts';
import { EditRefused, type BoardAction, type FieldKind } from '#src/protocols/merge/edit.ts';
import { checkedCase, type MergeCase } from '#src/protocols/merge/comparison/merge-case.ts';

/**
 * The playground is a page for trying out merges. Its URL holds the merge case that it shows: the edits of a document
 * (the board) `before` a network split, and each writer's edits while they're `apart`. The URL names an example, or
 * carries the edits as JSON. Both are in the fragment, so no server sees people's edits.
 */

export interface OpenCase {
  readonly mergeCase: MergeCase;
  /** The example that the case comes from. Null for somebody's own edits. */
  readonly example: MergeExample | null;
}

/** A fragment such as `#new-text` starts a new case, whose board has one field of that kind, made by these edits. */
export const INITIAL_EDITS: { readonly [Kind in FieldKind]: readonly BoardAction[] } = {
  text: [{ do: 'type', key: 'note', position: 0, text: 'The exam is on Monday.' }],
  list: ['wake up', 'eat', 'study'].map((item, position) => ({ do: 'insert', key: 'plan', position, item })),
  set: ['bread', 'milk'].map((item) => ({ do: 'add', key: 'cart', item })),
  counter: [{ do: 'increment', key: 'goals', by: 0 }],
  value: [{ do: 'set', key: 'captain', value: 'nobody' }],
};

const JSON_PREFIX = 'edits=';

export const TRUNCATED_LINK_TEXT = 'A part of it seems to be missing. Ask for the whole link.';

export function fragmentOf({ mergeCase, example }: OpenCase): string {
  return `#${example?.name ?? JSON_PREFIX + encodeURIComponent(JSON.stringify(mergeCase))}`;
}

/** The case that a fragment (with its `#`) stands for. Throws an `EditRefused` if the link is damaged. */
export function caseInFragment(fragment: string): OpenCase {
  const text = fragment.slice(1);
  const example = text === '' ? EXAMPLES[0] : EXAMPLES.find(({ name }) => name === text);
  if (example) return { mergeCase: example.mergeCase, example };
  const [, before] = Object.entries(INITIAL_EDITS).find(([kind]) => text === `new-${kind}`) ?? [];
  // Dove and Swift are the names of the two writers.
  if (before) return { mergeCase: { before, apart: { Dove: [], Swift: [] } }, example: null };
  if (!text.startsWith(JSON_PREFIX)) throw new EditRefused('There’s no example with that name.');
  return { mergeCase: checkedCase(parseJson(text.slice(JSON_PREFIX.length))), example: null };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(decodeURIComponent(text));
  } catch {
    throw new EditRefused(TRUNCATED_LINK_TEXT);
  }
}

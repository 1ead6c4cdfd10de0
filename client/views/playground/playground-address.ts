import { EXAMPLES, type Example } from '#src/protocols/merge/comparison/examples.ts';
import { EditRefused, type BoardAction, type FieldKind } from '#src/protocols/merge/edit.ts';
import { checkedScene, type MergeScene } from '#src/protocols/merge/comparison/scene.ts';

/** The playground's address says what it shows. It's all in the fragment, so no server sees people's edits. */

export interface ShownScene {
  readonly scene: MergeScene;
  /** Null for somebody's own edits. */
  readonly example: Example | null;
}

/** The first edits of an empty playground, for addresses such as `#new-text`. */
export const STARTERS: { readonly [Of in FieldKind]: readonly BoardAction[] } = {
  text: [{ do: 'type', key: 'note', position: 0, text: 'The exam is on Monday.' }],
  list: ['wake up', 'eat', 'study'].map((item, position) => ({ do: 'insert', key: 'plan', position, item })),
  set: ['bread', 'milk'].map((item) => ({ do: 'add', key: 'cart', item })),
  counter: [{ do: 'increment', key: 'goals', by: 0 }],
  value: [{ do: 'set', key: 'captain', value: 'nobody' }],
};

const EDITS = 'edits=';

export const CUT_LINK_TEXT = 'A part of it seems to be missing. Ask for the whole link.';

export function fragmentOf({ scene, example }: ShownScene): string {
  return `#${example?.name ?? EDITS + encodeURIComponent(JSON.stringify(scene))}`;
}

/** Throws an `EditRefused` if the link is damaged. */
export function shownAt(fragment: string): ShownScene {
  const text = fragment.slice(1);
  const example = text === '' ? EXAMPLES[0] : EXAMPLES.find(({ name }) => name === text);
  if (example) return { scene: example.scene, example };
  const [, before] = Object.entries(STARTERS).find(([kind]) => text === `new-${kind}`) ?? [];
  if (before) return { scene: { before, apart: { Dove: [], Swift: [] } }, example: null };
  if (!text.startsWith(EDITS)) throw new EditRefused('There’s no example with that name.');
  return { scene: checkedScene(parsed(text.slice(EDITS.length))), example: null };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(decodeURIComponent(text));
  } catch {
    throw new EditRefused(CUT_LINK_TEXT);
  }
}

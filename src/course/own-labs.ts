import type { DefinedLab } from '../lesson/lab-kit/kinds.ts';
import type { HandbookEntry } from './handbook/entry.ts';
import { ownLabFiles } from './own-lab-files.ts';

/** The labs that a lecturer has written, as the table of contents lists them. */

export const OWN_CHAPTER = 'Your own labs';

/** By the names of their labs. An entry comes in its lab's script, so it's here once that has loaded. */
export const OWN_ENTRIES = new Map<string, HandbookEntry>();

export const OWN_LABS = ownLabFiles().map(({ name, title, teaser, load }) => {
  let loaded: { readonly default: DefinedLab } | undefined;
  return {
    name,
    title,
    teaser,
    async module() {
      const [script, kit] = await Promise.all([load(), import('../lesson/lab-kit/lab.ts')]);
      if (loaded) return loaded;
      // The command has checked both before it offered the lab.
      const { lab, handbook } = script.default(() => kit) as { lab: DefinedLab; handbook?: HandbookEntry };
      if (handbook) OWN_ENTRIES.set(name, handbook);
      return (loaded = { default: lab });
    },
  };
});

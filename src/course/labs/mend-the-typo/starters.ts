import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * Starting points for students who write the edit that mends ‘Helo’ themselves. `bug` plants one mistake in
 * `mending.ts` by replacing a piece of its text. `empty` replaces the bodies of the named functions with stubs.
 */
export default {
  // The missing letter lands behind the word, so not even a single edit mends it.
  bug: { file: 'mending.ts', was: "position: 3, text: 'l'", is: "position: 4, text: 'l'" },
  empty: {
    'mending.ts': {
      mend: `
    // 1. textIn('crdt') is the word on your own board. Leave it alone unless it's still the TYPO.
    // 2. fields.edit({ do: 'type', key: 'greeting', position, text }) types in it. Positions count from 0.
  `,
    },
  },
} satisfies Starters;

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write the edit that mends ‘Helo’ themselves. */
export default {
  // The missing letter lands behind the word, so not even a single edit mends it.
  plantedBug: { file: 'mending.ts', original: "position: 3, text: 'l'", replacement: "position: 4, text: 'l'" },
  stubBodies: {
    'mending.ts': {
      mend: `
    // 1. textIn('crdt') is the word on your own board. Leave it alone unless it's still the TYPO.
    // 2. roundBoard.edit({ do: 'type', key: 'greeting', position, text }) types in it. Positions count from 0.
  `,
    },
  },
} satisfies Starters;

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // The node that leaves (‘goes home’) doesn't hand its keys (‘coats’) over.
  plantedBug: {
    file: 'hashing.ts',
    original: '[...coats].filter((ticket) => keeperOf(ticket) !== self)',
    replacement: 'leaver === self ? [] : [...coats].filter((ticket) => keeperOf(ticket) !== self)',
  },
  stubBodies: {
    'hashing.ts': {
      keeperOf: `
    // Who keeps the coat with this ticket? All of you must come to the same answer. For now, it's
    // always the first in the list.
    // 1. If settings.rule is 'remainder', divide the ticket by the number of nodes, ring.length.
    // 2. If not, you stand around a clock. 'ring' lists the places in order, each with its 'position'.
    //    Find the next one after the ticket. What if there's none before 12 o'clock?
    return ring[0]!.id;
  `,
    },
  },
} satisfies Starters;

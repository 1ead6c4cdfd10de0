import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // The person who goes home takes the coats along.
  bug: {
    file: 'hashing.ts',
    was: '[...coats].filter((ticket) => keeperOf(ticket) !== self)',
    is: 'who === self ? [] : [...coats].filter((ticket) => keeperOf(ticket) !== self)',
  },
  empty: {
    'hashing.ts': {
      keeperOf: `
    // Who keeps the coat with this ticket? All of you must come to the same answer. For now, it's
    // always the first in the list.
    // 1. If settings.rule is 'remainder', divide the ticket by the number of places.
    // 2. If not, you stand around a clock. 'places' are in order, and 'at' says where each is.
    //    Find the next one after the ticket. What if there's none before 12 o'clock?
    return places[0]!.id;
  `,
    },
  },
} satisfies Starters;

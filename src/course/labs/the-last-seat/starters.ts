import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // The latest request counts instead of the earliest, so most nodes believe that the seat is theirs.
  plantedBug: { file: 'booking.ts', original: 'Number(a) - Number(b)', replacement: 'Number(b) - Number(a)' },
  stubBodies: {
    'booking.ts': {
      bookThroughRaft: `
    // 1. tree.create(self + '-', { numbered: true, lasting: true }, () => …) stores a request. Raft puts a
    //    number behind its name, higher than any before.
    // 2. tree.look('', (names) => …) lists all requests so far, sorted by name and not by number.
    // 3. Call onOwner with the node that has the seat. Everybody must name the same one.
    onOwner(self);
  `,
    },
  },
} satisfies Starters;

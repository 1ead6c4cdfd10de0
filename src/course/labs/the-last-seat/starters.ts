import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * What students start from if they write this lab's protocol themselves: `bug` plants one mistake in its source, and
 * `empty` has unfinished bodies for the functions that it names.
 */
export default {
  // The latest request counts instead of the earliest, so most nodes believe that the seat is theirs.
  bug: { file: 'booking.ts', was: 'Number(a) - Number(b)', is: 'Number(b) - Number(a)' },
  empty: {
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

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/**
 * What students start from if they write this lab's protocol themselves: `bug` plants one mistake in its source, and
 * `empty` has unfinished bodies for the functions that it names.
 */
export default {
  // A move is written as a removal and an insertion, so even a list that can move items doubles the song.
  bug: {
    file: 'moves.ts',
    was: "fields.edit({ do: 'move', key: 'playlist', from, to });",
    is: `{
      fields.edit({ do: 'drop', key: 'playlist', position: from });
      fields.edit({ do: 'insert', key: 'playlist', position: to, item: MOVED_SONG });
    }`,
  },
  empty: {
    'moves.ts': {
      moveSong: `
    // 1. listIn('crdt') is the playlist on your own board. Leave MOVED_SONG alone unless it's still the last one.
    // 2. fields.edit({ do, key: 'playlist', … }) changes the list. It can 'insert' an item at a position,
    //    'drop' what is at a position, and 'move' an item from one position to another.
    fields.edit({ do: 'insert', key: 'playlist', position: to, item: MOVED_SONG });
  `,
    },
  },
} satisfies Starters;

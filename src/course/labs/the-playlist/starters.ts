import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // A move is written as a removal and an insertion, so even a list that can move items doubles the song.
  bug: {
    file: 'moves.ts',
    was: "fields.edit({ do: 'move', key: 'playlist', from, to });",
    is: `{
      fields.edit({ do: 'drop', key: 'playlist', position: from });
      fields.edit({ do: 'insert', key: 'playlist', position: to, item: SONG });
    }`,
  },
  empty: {
    'moves.ts': {
      moveSong: `
    // 1. listIn('crdt') is the playlist on your own board. Leave the SONG alone unless it's still the last one.
    // 2. fields.edit({ do, key: 'playlist', … }) changes the list. It can 'insert' an item at a position,
    //    'drop' what is at a position, and 'move' an item from one position to another.
    fields.edit({ do: 'insert', key: 'playlist', position: to, item: SONG });
  `,
    },
  },
} satisfies Starters;

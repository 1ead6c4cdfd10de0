import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // A move is written as a removal and an insertion, so even a list that can move items doubles the song.
  plantedBug: {
    file: 'moves.ts',
    original: "roundBoard.edit({ do: 'move', key: 'playlist', from, to });",
    replacement: `{
      roundBoard.edit({ do: 'drop', key: 'playlist', position: from });
      roundBoard.edit({ do: 'insert', key: 'playlist', position: to, item: MOVED_SONG });
    }`,
  },
  stubBodies: {
    'moves.ts': {
      moveSong: `
    // 1. listIn('crdt') is the playlist on your own board. Leave MOVED_SONG alone unless it's still the last one.
    // 2. roundBoard.edit({ do, key: 'playlist', … }) changes the list. It can 'insert' an item at a position,
    //    'drop' what is at a position, and 'move' an item from one position to another.
    roundBoard.edit({ do: 'insert', key: 'playlist', position: to, item: MOVED_SONG });
  `,
    },
  },
} satisfies Starters;

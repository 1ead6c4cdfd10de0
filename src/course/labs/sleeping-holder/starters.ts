import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // The storage compares a token with that of the file that accepts every write, so late writes get through.
  plantedBug: {
    file: 'fencing.ts',
    original: 'if (token >= checked.token)',
    replacement: 'if (token >= unchecked.token)',
  },
  stubBodies: {
    'fencing.ts': {
      storage: `
  let unchecked: StoredFile = { token: 0, author: null, staleCount: 0 };
  let checked = unchecked;
  // Saves a write in a file, and counts the late ones.
  const withWrite = (file: StoredFile, token: number, author: NodeId): StoredFile =>
    ({ token, author, staleCount: file.staleCount + (token < file.token ? 1 : 0) });
  return {
    write(from, { token }, answer) {
      // You're the storage, and a node that got the lock sends you a write. Its token is the number
      // of that lock. Each new holder gets a higher one.
      // 1. The first file saves every write. This part already works.
      unchecked = withWrite(unchecked, token, from);
      // 2. The second file must not save a write that's late. For now, it does.
      checked = withWrite(checked, token, from);
      // 3. You may crash. host.persist({ files: … }) saves both files. They come back in host.persisted.
      host.report({ uncheckedAuthor: unchecked.author!, uncheckedStaleCount: unchecked.staleCount });
      host.report({ checkedAuthor: checked.author!, checkedStaleCount: checked.staleCount });
      answer({});
    },
  };
`,
    },
  },
} satisfies Starters;

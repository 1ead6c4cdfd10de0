import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // With the bug, a write also replaces writes to other keys, which are the ‘lines’ of the replicated notebook.
  plantedBug: {
    file: 'merge.ts',
    original: 'other.line === write.line && replaces(other, write)',
    replacement: 'replaces(other, write)',
  },
  stubBodies: {
    'merge.ts': {
      merge: `
  // 'mine' is your copy of the notebook, and 'theirs' comes from somebody else. A copy has a list
  // of writes, and 'seen': for each node, how often it has written, as far as this copy knows.
  // 1. missingWrites(mine.seen, theirs) is a list of the writes that you don't have yet. Put them together
  //    with yours. For now, you throw yours away.
  const writes = theirs.writes;
  // 2. If two writes are in the same line of the notebook (one.line === other.line), one may have
  //    to go. replaces(one, other) is true if the first one takes the place of the other.
  // 3. For each node, the new copy knows the higher number of the two. For now, it takes theirs.
  const seen = { ...mine.seen, ...theirs.seen };
  return { writes, seen };
`,
    },
  },
} satisfies Starters;

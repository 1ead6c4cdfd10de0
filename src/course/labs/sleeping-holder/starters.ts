import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // The storage compares a write with the wrong file, so late writes get through.
  bug: {
    file: 'fencing.ts',
    was: 'if (token >= checked.token)',
    is: 'if (token >= unchecked.token)',
  },
  empty: {
    'fencing.ts': {
      keeper: `
  let unchecked: File = { token: 0, by: null, late: 0 };
  let checked = unchecked;
  // Saves a write in a file, and counts the late ones.
  const put = (file: File, token: number, by: NodeId): File =>
    ({ token, by, late: file.late + (token < file.token ? 1 : 0) });
  return {
    write(from, { token }, answer) {
      // You're the storage, and a node that got the lock sends you a write. Its token is the number
      // of that lock. Each new holder gets a higher one.
      // 1. The first file saves every write. That's done.
      unchecked = put(unchecked, token, from);
      // 2. The second file must not save a write that's late. For now, it does.
      checked = put(checked, token, from);
      // 3. You may crash. host.persist({ files: … }) saves both files. They come back in host.persisted.
      host.report({ unchecked: unchecked.by!, uncheckedLate: unchecked.late });
      host.report({ checked: checked.by!, checkedLate: checked.late });
      answer({});
    },
  };
`,
    },
  },
} satisfies Starters;

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // The coordinator decides, but doesn't save its decision, so a crash makes it forget.
  bug: {
    file: 'commit.ts',
    was: 'host.persist({ commit: isAll && [...votes.values()].every(({ yes }) => yes) });',
    is: 'persisted.commit = isAll && [...votes.values()].every(({ yes }) => yes);',
  },
  empty: {
    'commit.ts': {
      coordinator: `
  const { others, persisted } = host;
  /** Answers one after the other, so that a class can follow. */
  let told = 0;
  const tell = (answer: (body: { commit: boolean }) => void, commit: boolean) =>
    host.after(EACH_MS * told++, () => answer({ commit }));

  return {
    start() {
      host.choose('begin', [true], () => {
        // 1. Ask the others to vote: host.callWithRetry(others, 'prepare', {}, (votes) => …).
        //    votes.get(id) is { yes: true } or { yes: false }. If somebody left, it's undefined.
        // 2. Does everyone pay, or nobody? host.persist({ commit: … }) saves it, and persisted.commit reads it.
      });
    },
    outcome(_from, _body, answer) {
      // 3. Somebody voted yes, and asks whether to pay: tell(answer, true) or tell(answer, false).
      //    Some ask before all votes are in. Others ask after you've crashed and restarted.
      //    Once you've told anybody an outcome, it must never change, not even after another restart.
    },
  };
`,
    },
  },
} satisfies Starters;

import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** What students start from if they write this lab's protocol themselves. */
export default {
  // An acceptor accepts a colour even if it has promised somebody a higher ballot.
  plantedBug: {
    file: 'paxos.ts',
    original: 'if (ballot >= state().promised) {',
    replacement: 'if (ballot >= (persisted.accepted?.ballot ?? 0)) {',
  },
  stubBodies: {
    'paxos.ts': {
      acceptor: `
  return {
    prepare(_from, { ballot }, answer) {
      // A proposer asks you to promise that you'll take part in its ballot. For now, you always do.
      // 1. You may have promised a higher ballot to somebody else. To refuse, answer with that one.
      // 2. Say what you accepted last: { ballot, colour }, or null. For now, you always say null.
      answer({ promised: ballot, accepted: null });
    },
    accept(_from, { ballot, colour }, answer) {
      // The proposer asks you to accept a colour. Once a majority has accepted it, it's chosen.
      // 3. You may have promised a higher ballot since then. For now, you forget about that.
      // 4. You may crash. persist({ promised: …, accepted: … }) saves both. They come back in 'persisted'.
      answer({ promised: ballot, accepted: { ballot, colour } });
    },
  };
`,
    },
  },
} satisfies Starters;

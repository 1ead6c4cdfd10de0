import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Students who write this lab's protocol start from its source, with either a planted bug or unfinished functions. */
export default {
  // A node votes for everyone who asks, so two nodes can win the same election.
  plantedBug: {
    file: 'elections.ts',
    original: ' && (persisted.votedFor ?? from) === from',
    replacement: '',
  },
  stubBodies: {
    'elections.ts': {
      becomeCandidate: `
    // You haven't heard a leader for a while, so you'd like to lead.
    // 1. Begin a new term, one higher than persisted.term, and vote for yourself:
    //    host.persist({ term: …, votedFor: … }).
    // 2. Ask for votes: askAll('vote', () => …) calls you back if you've won. Then it's time to lead().
    //    Also tell the class which term you've won: host.report({ wonTerm: … }).
    // If nobody wins, you try again a bit later. Stop asking then: askAll returns a function that does,
    // and follow takes it as a fourth argument.
    member.follow(null, randomTimeoutMs(host), becomeCandidate);
  `,
      askAll: `
    const { term, log } = persisted as Required<typeof persisted>;
    // 3. 'replies' has the answers so far, and each value in it is { term, yes }. How many have to say yes
    //    before you go on? Don't forget your own vote.
    const isEnough = (replies: Replies) => false;
    return host.callUntil(isEnough, others, type, { term, log: [...log] }, (replies) => {
      // 4. Somebody may be in a newer term. stepDownIfNewer(…) checks a term, and if it's newer, you follow.
      onMajority();
    });
  `,
    },
  },
} satisfies Starters;

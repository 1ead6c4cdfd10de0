import type { Host, Player } from 'netsplit';

/** Step 1: elect a leader. Whoever sends `append` leads its term. */
export default function raft(host: Host): Player {
  let term = 0;

  return {
    start() {
      // If this node hears of no leader for a while, it stands for election: host.after, host.ask.
    },

    vote(from, question, answer) {
      answer({ term, yes: false });
    },

    append(from, question, answer) {
      answer({ term, yes: false });
    },
  };
}

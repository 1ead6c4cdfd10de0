import type { Exercise } from './exercises.ts';

/** Our own two-phase commit once had this bug. Only a coordinator whose student asks everybody again shows it. */
export const ABORT_IS_NOT_FINAL: Exercise['solution'] = [
  ['commit.ts', 'if (persisted.commit !== undefined) return;', ''],
  ['commit.ts', 'answer(recoverOutcome())', 'answer({ commit: persisted.commit === true })'],
];

/** Subtly wrong protocols: each has one mistake that people have made in real systems. */
export const SUBTLE_MISTAKES: { readonly [lab: string]: Exercise['mistakes'] } = {
  'all-or-nothing': {
    'a coordinator that has said ‘abort’ may ask everybody again': ABORT_IS_NOT_FINAL,
    'a vote isn’t saved, so it can be asked again after a reload': [
      [
        'commit.ts',
        'host.persist({ yes });\n        host.report({ votedYes: yes });',
        'persisted.yes = yes;\n        host.report({ votedYes: yes });',
      ],
    ],
    'one vote may be missing when the coordinator decides': [
      [
        'commit.ts',
        "host.callWithRetry(others, 'prepare', {}, (votes) => {",
        "host.callUntil(({ size }) => size >= others.length - 1, others, 'prepare', {}, (votes) => {",
      ],
      ['commit.ts', 'const haveAllVoted = votes.size === others.length;', 'const haveAllVoted = true;'],
    ],
    'who asks while the votes come in is told no': [
      [
        'commit.ts',
        'else if (persisted.commit === undefined) waiting.set(from, answer);',
        'else if (persisted.commit === undefined) answer({ commit: false });',
      ],
    ],
  },
  'the-duel': {
    'a promise isn’t saved': [
      [
        'paxos.ts',
        'if (ballot >= state().promised) persist({ promised: ballot });',
        'if (ballot >= state().promised) persisted.promised = ballot;',
      ],
    ],
    'what was accepted isn’t saved': [
      [
        'paxos.ts',
        'persist({ promised: ballot, accepted: { ballot, colour } });',
        'persist({ promised: ballot });\n        persisted.accepted = { ballot, colour };',
      ],
    ],
    'it adopts the oldest colour, not the newest': [
      [
        'paxos.ts',
        'acceptedBefore.sort((a, b) => b.ballot - a.ballot)',
        'acceptedBefore.sort((a, b) => a.ballot - b.ballot)',
      ],
    ],
    'half of the acceptors are enough': [
      ['paxos.ts', 'states.size >= majorityOf(acceptors.length)', 'states.size >= Math.floor(acceptors.length / 2)'],
    ],
    'a ballot after a restart has the same number': [
      ['paxos.ts', 'propose(persisted.colour, persisted.ballot!);', 'propose(persisted.colour, 0);'],
    ],
  },
  'two-kings': {
    'a vote isn’t saved': [
      ['elections.ts', 'if (yes) host.persist({ votedFor: from });', 'if (yes) persisted.votedFor = from;'],
    ],
    'a term isn’t saved': [
      [
        'elections.ts',
        'host.persist({ term, votedFor: null });',
        'persisted.term = term;\n    persisted.votedFor = null;',
      ],
    ],
    'a reply from an old term counts': [
      [
        'elections.ts',
        'const yesCount = (replies: Replies) => 1 + [...replies.values()].filter((reply) => reply.yes).length;',
        'const yesCount = (replies: Replies) => 1 + [...replies.values()].filter((reply) => reply.yes || reply.term < term).length;',
      ],
      ['elections.ts', 'if (term <= persisted.term!) return false;', 'if (term <= persisted.term! + 1) return false;'],
    ],
    'it votes for a node that knows less': [['elections.ts', ' && !isLogBehind(log)', '']],
  },
};

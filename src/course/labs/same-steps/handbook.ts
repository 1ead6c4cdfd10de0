import type { HandbookEntry } from '../../handbook/entry.ts';

export default {
  goals: [
    'state the three conditions under which replicas stay equal',
    'make a command that reads the clock deterministic',
  ],
  before: { knowledge: 'Students should know that no two clocks agree exactly.', labs: ['whose-clock'] },
  keywords: [
    'replicated log',
    'total order broadcast',
    'determinism',
    'statement-based replication',
    'active replication',
  ],
  temptations: {
    Yes: 'All run the same commands in the same order. But the last one has an input that isn’t in the log: the replica’s own clock.',
  },
  precisely: {
    model: 'Links lose nothing, and no node crashes. Clocks differ by a few seconds.',
    claim:
      'Replicas that begin in the same state, and apply the same deterministic commands in the same order, go through the same states. Whatever else a command reads, such as the time or a random number, has to be fixed once and put into the log.',
    leftOut:
      'The leader is fixed, and sends its log in one message. Agreeing on the log although leaders crash is the job of Raft or Paxos.',
    arranged:
      'The lab deals the clocks: when the fee is worked out, two say just before noon, and one just after. One follower adds and the other multiplies, so their order always matters.',
  },
  objection: {
    question: 'Wouldn’t better clocks mend it?',
    answer:
      'They would make it rarer. But replicas also run a command at different moments, and one that was down may run it an hour later.',
  },
  discussion: [
    {
      question: 'What else can make a command nondeterministic?',
      answer: 'Random numbers, the order of a hash table, races between threads, and any call to another service.',
    },
    {
      question: 'When could replicas do without a common order?',
      answer: 'If all commands commute, as additions do. Operation-based CRDTs are built on that.',
    },
  ],
  problem: {
    given:
      'Every replica of a counter begins at 4. Three clients each send one command: add 1, add 3, and multiply by 2. There is no log, so a replica may run them in any order.',
    parts: [
      {
        question: 'How many different values can replicas end with?',
        answer: '4',
        working: 'It only matters which additions come before the multiplication. That gives 12, 13, 15 and 16.',
      },
      {
        question: 'The third command is replaced by ‘add 2’. How many are there now?',
        answer: '1',
        working: 'Additions commute, so every order gives 10.',
      },
    ],
  },
  book: { chapter: 5, section: 'Implementation of Replication Logs' },
} satisfies HandbookEntry;

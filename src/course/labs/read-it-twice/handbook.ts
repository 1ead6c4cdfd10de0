import type { HandbookEntry } from '../../handbook/entry.ts';

export default {
  goals: [
    'construct a stale read from majority reads and one unfinished write',
    'explain why a read in ABD has to write',
  ],
  before: { knowledge: 'Students should know that any two majorities overlap.', labs: ['where-is-my-post'] },
  keywords: ['linearizability', 'regular register', 'atomic register', 'new/old inversion', 'read repair', 'quorum'],
  temptations: {
    'No: any two majorities overlap':
      'They do. But the replica that two readers share may be one that the write hasn’t reached yet.',
  },
  precisely: {
    model:
      'There is one writer, and there are three replicas. Messages may be lost or late, and are sent again. A majority of the replicas never crashes.',
    claim:
      'If writes and reads each use a majority, the register is regular: a read that overlaps a write returns the old value or the new one. If a read also writes its value to a majority before it returns, the register is linearizable.',
    leftOut:
      'The price only rises, so it serves as its own timestamp. With several writers, a write first has to ask a majority for the highest timestamp.',
    arranged:
      'The write only reaches one replica, and stays unfinished for the whole round. That replica reads first. A group goes on reading until the old price comes back, nine times at most.',
  },
  objection: {
    question: 'The write wasn’t finished. Isn’t either price allowed then?',
    answer:
      'For one read, yes. But linearizability needs one moment at which the write takes effect. The first read puts that moment before its end, so a read that begins later must see it.',
  },
  discussion: [
    {
      question: 'Why isn’t it enough that a reader remembers the newest price that it has seen?',
      answer: 'That gives monotonic reads for this reader. The next one may be somebody else, who asks other replicas.',
    },
    {
      question: 'Can you build a lock from such a register, with compare-and-set?',
      answer:
        'No. ABD gives reads and writes without consensus, even if delays have no bound. Compare-and-set would solve consensus, so it needs an algorithm such as Raft.',
    },
  ],
  problem: {
    given:
      'A register has 5 replicas. An unfinished write has reached 1 of them, and gets no further. Each read asks 3 replicas, chosen at random, and returns the newest value among them.',
    parts: [
      {
        question: 'How likely is a read to return the new value?',
        answer: '60%',
        working: 'It asks 3 of 5 replicas, so it includes the one with the new value with probability 3/5.',
      },
      {
        question:
          'Two reads run one after the other, and write nothing back. How likely is the new value first, and then the old?',
        answer: '24%',
        working: 'The reads are independent, and 0.6 × 0.4 = 0.24. With a write-back, it can’t happen.',
      },
    ],
  },
  book: { chapter: 9, section: 'Implementing Linearizable Systems' },
} satisfies HandbookEntry;

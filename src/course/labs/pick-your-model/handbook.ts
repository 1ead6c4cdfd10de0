import type { HandbookEntry } from '../../handbook/entry.ts';

export default {
  goals: ['classify a property as safety or liveness', 'state the FLP theorem with its assumptions'],
  before: { knowledge: 'Raft elects by majority, and no timeout proves a crash.', labs: ['one-decision', 'how-long'] },
  keywords: [
    'FLP',
    'system model',
    'asynchronous system',
    'partial synchrony',
    'crash-stop',
    'crash-recovery',
    'omission',
    'termination',
  ],
  temptations: {
    'Only liveness':
      'Retrying seems sure to succeed, and late votes seem dangerous. But every attempt can time out, and a vote only counts in its own term.',
    Both: 'Raft is known to survive a minority’s crashes. But it only makes progress while messages beat its timeouts.',
    Neither:
      'Delays can leave two nodes believing that they lead. But their terms differ, and they can’t commit conflicting entries.',
  },
  precisely: {
    model:
      'Messages between living nodes arrive eventually, but delays have no bound. A minority may crash for good. No node lies.',
    claim:
      'In an asynchronous system where one process may crash, no deterministic protocol guarantees agreement, validity and termination together (FLP). Raft stays safe under any delays, but needs a majority with timely messages for progress.',
    leftOut:
      'Netsplit’s own Raft runs on three fixed nodes, without omissions, pauses or drift. Finite runs neither prove safety nor refute liveness.',
    arranged:
      'After a calm start, links are mostly held up, and one node crashes. A run is stuck unless the rest share a lasting leader by a deadline. Seeds are fixed, so all classes get the same numbers.',
  },
  objection: {
    question: 'Raft’s timeouts are random. Doesn’t that escape FLP?',
    answer:
      'FLP does only cover deterministic protocols. But Raft’s randomness merely breaks ties, and a network that delays every vote beyond the timeout still stops it. Ben-Or’s randomised protocol needs no timeouts, and terminates with probability 1 if only a minority crashes.',
  },
  discussion: [
    {
      question: 'Why does consensus work in practice?',
      answer:
        'FLP says that an endless run exists, not that it’s likely. Real networks usually become timely for long enough, which partial synchrony models.',
    },
    {
      question: 'Is ‘a leader is elected within ten seconds’ a liveness property?',
      answer: 'No, it’s safety: a finite run can violate it beyond repair. ‘Eventually’ can always still come true.',
    },
  ],
  problem: {
    given:
      'Three processes have the inputs 4, 7 and 9. Each sends its input to the others, waits, and decides the smallest value that it knows. Links are reliable. At most one process crashes, possibly between two sends.',
    parts: [
      {
        question:
          'The system is asynchronous, and each waits for both other inputs. Which can fail, safety or liveness?',
        answer: 'Liveness',
        working: 'Every decision is 4. But if a process crashes before sending, the others wait for ever.',
      },
      {
        question:
          'Instead, each waits for just one other input, and decides the smaller of that and its own. Which different values can be decided in one run?',
        answer: '4 and 7',
        working:
          'The holders of 7 and 9 may hear each other first, while the third decides 4. Safety fails without any crash.',
      },
      {
        question:
          'Now rounds are synchronous, and in each, all send the smallest value that they know. How many rounds are needed to guarantee that the survivors agree?',
        answer: '2',
        working:
          'In one round, the 4 may reach just one survivor. One of two rounds has no crash, and makes all agree.',
      },
    ],
  },
  book: { chapter: 8, section: 'System Model and Reality' },
} satisfies HandbookEntry;

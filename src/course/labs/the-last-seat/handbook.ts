import type { HandbookEntry } from '../../handbook/entry.ts';

export default {
  goals: [
    'show that replicas can converge and still break an invariant',
    'decide whether an invariant needs coordination, by merging two valid states',
  ],
  before: {
    knowledge: 'Replicas of a CRDT with the same edits converge. At most one side of a partition has a majority.',
    labs: ['one-list-two-sides', 'one-decision'],
  },
  keywords: [
    'invariant confluence',
    'compare-and-set',
    'coordination avoidance',
    'CRDT',
    'eventual consistency',
    'double booking',
  ],
  temptations: {
    Nobody:
      'A careful system might refuse during a partition, or cancel conflicting bookings. These phones ask only their own replicas, and the merge cancels nothing.',
    'One of you':
      'Every phone checks first, and the replicas converge. But no check sees the other side, so they converge on an oversold seat.',
  },
  precisely: {
    model:
      'Each node checks and edits its own replica, and confirms at once. The partition heals, and the merge keeps every edit.',
    claim:
      'Operations are invariant confluent if any two states that they reach from a common ancestor, through valid states only, merge into a valid state. Replicas can keep the invariant, stay available and converge without coordination if and only if that holds (Bailis et al.). It doesn’t hold if several replicas may book one seat.',
    leftOut:
      'The seat is just a CRDT counter, without payment or cancellation. Raft runs a separate race among the same nodes, so its winner needn’t have won in the CRDT.',
    arranged:
      'Every replica has the free seat before the partition. The lab cuts off about a third of each team, so the rest are a majority. A node tries to book if its student doesn’t, and the partition heals a few seconds after all have tried.',
  },
  objection: {
    question: 'Would the CRDT be safe without partitions?',
    answer:
      'No. Two phones can both book within the time that a message takes, and each sees a free seat. A partition only stretches that window, and reading from a quorum doesn’t close it. The check and the booking must be one atomic step: a compare-and-set.',
  },
  discussion: [
    {
      question: 'Does selling a seat only once need a majority?',
      answer:
        'No. One owner for each seat is enough, but sales stop while it is out of reach. To survive its crash takes consensus, which needs a quorum.',
    },
    {
      question: 'What changes if the phone says ‘requested’ instead of ‘yours’?',
      answer:
        'Requests merge freely, and a rule can pick the winner. But a final ‘yes’ must wait until no rival request can win, so the coordination is only postponed.',
    },
  ],
  problem: {
    given:
      'A replicated set of administrators starts empty, and merges by union. Any replica may add Ann, Bo or Cy, one at a time, if its own copy then satisfies the invariant. Nobody is ever removed. Taking each invariant on its own, is it sure to hold without coordination? Give a proof or a counterexample.',
    parts: [
      {
        question: 'There are at most 2 administrators.',
        answer: 'No',
        working: 'The sets {Ann, Bo} and {Cy} are valid, but their union has three members.',
      },
      {
        question: 'If the set has Ann, it also has Bo.',
        answer: 'Yes',
        working:
          'If a union has Ann, one of the merged copies had her. That copy was valid, so it brings Bo along. A foreign key without deletions works like this.',
      },
      {
        question: 'If the set has both Ann and Bo, it also has Cy.',
        answer: 'No',
        working: 'The sets {Ann} and {Bo} are valid. Their union has both, but lacks Cy.',
      },
    ],
  },
  book: { chapter: 12, section: 'Enforcing Constraints' },
} satisfies HandbookEntry;

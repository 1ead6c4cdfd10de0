import type { HandbookEntry } from '../handbook/entry.ts';

export default {
  goals: ['predict what last write wins keeps after a partition', 'state what a CRDT promises, and what it costs'],
  before: {
    knowledge: 'Several nodes can hold copies of the same data.',
    labs: [],
  },
  keywords: [
    'strong eventual consistency',
    'convergence',
    'LWW register',
    'network partition',
    'multi-leader replication',
  ],
  temptations: {
    'All of them': 'Nobody removed anything. But a save replaces the whole list, and no list had both sides’ things.',
    'The longer list': 'That would lose less, but the rule only compares timestamps.',
    'The last thing': 'It was typed last, but its save included everything else on that node’s list.',
  },
  precisely: {
    model: 'Nodes write without waiting, and none lies. Every edit eventually reaches every node.',
    claim:
      'Replicas of a CRDT that have received the same updates have equivalent states. For replicas that exchange states, it’s enough that merging is commutative, associative and idempotent, and that merging an updated state with its predecessor gives the updated one. Last write wins qualifies if timestamps are unique and totally ordered, and even a local write only replaces a lower one.',
    leftOut:
      'Nobody removes or moves anything, so those slides are made up, and so are their ids. Of two entries in one place, Yjs puts the smaller client id first, and Automerge the larger operation id. Nodes send edits in causal order, and rebuild each saved list from them.',
    arranged:
      'The sides take turns. Pink saves last, and from five nodes on it’s the smaller side, or the longer list would seem to win. The teacher’s page replays the class’s edits in the same Yjs and Automerge that the phones run.',
  },
  objection: {
    question: 'With last write wins, the replicas converge, too. Isn’t that a CRDT as well?',
    answer:
      'It is. A CRDT promises equal replicas without coordination, and not that every write survives. What survives depends on the data type, and one register is a poor choice for a list. Yjs and Automerge also show only one of two concurrent writes to the same key, though Automerge lets you ask for the other.',
  },
  discussion: [
    {
      question: 'Can last write wins lose things without a partition?',
      answer:
        'Yes, whenever two nodes save before hearing from each other, even on one side. A partition only stretches that window.',
    },
    {
      question: 'Why can’t a replica just forget a deleted thing?',
      answer:
        'An addition that names it as its neighbour may still be on its way, and needs its place. So a tombstone stays. Yjs drops the deleted content and keeps the id, while Automerge keeps the whole history.',
    },
  ],
  problem: {
    given:
      'Two replicas hold the list {tent} in a last-write-wins register. During a partition, A adds map at time 10, B adds rope at time 12, and A adds tea at time 14. Each addition saves that replica’s whole list. Then the partition heals.',
    parts: [
      {
        question: 'Both clocks are right. On which list do the replicas converge?',
        answer: '{map, tea, tent}',
        working: 'A’s last write has the highest timestamp. It replaces B’s list, so the rope is lost.',
      },
      {
        question: 'On which list do they converge if B’s clock is 5 ahead?',
        answer: '{rope, tent}',
        working: 'B’s write is stamped 17, so it beats a write that was really made later.',
      },
      {
        question: 'And if the list is a CRDT that merges by union?',
        answer: '{map, rope, tea, tent}',
        working: 'A union keeps concurrent additions, in whatever order they arrive, and needs no clock.',
      },
    ],
  },
  book: { chapter: 5, section: 'Handling Write Conflicts' },
} satisfies HandbookEntry;

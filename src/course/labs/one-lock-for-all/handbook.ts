import type { HandbookEntry } from '../../handbook/entry.ts';

export default {
  goals: [
    'count the notifications of a simple lock and of a queue lock',
    'explain why a notified client must check the queue again',
  ],
  before: {
    knowledge:
      'Students should know locks. Tell them that a watch asks a service for one notification when an entry changes.',
    labs: [],
  },
  keywords: [
    'herd effect',
    'ZooKeeper',
    'watch',
    'ephemeral sequential znode',
    'leader election',
    'coordination service',
  ],
  temptations: {
    '6': 'This counts one notification for each handover, as in a queue. But the nodes that lose the race were woken, too.',
    '14': 'Two for each node suggests taking and releasing. But a node is notified of every release before its own turn.',
    '42': 'This lets every release wake all the others. Nodes that have had their turn no longer wait, which halves the total.',
  },
  precisely: {
    model: 'A coordination service orders all updates, and a watch fires once. No client crashes or loses its session.',
    claim:
      'Let n clients contend at once, and each take the lock once. If every waiting client is watching the lock at each release, there are n(n − 1)/2 notifications. If each watches only its predecessor in a queue, there are n − 1.',
    leftOut:
      'The recipes are ZooKeeper’s, but run on your group’s own store. Only notifications are counted, not the failed attempts and reads that follow them. There are no shared locks or late arrivals.',
    arranged:
      'The lab arranges the worst case. A barrier, whose notifications aren’t counted, starts all nodes together. Each holder keeps the lock long enough for the losers to watch it again. Students only choose how long they work.',
  },
  objection: {
    question: 'Why not let each node wait a random time before it tries again?',
    answer:
      'That spreads the attempts out, and helps where there is no queue. But the lock may stand idle while all wait, and an unlucky node can keep losing to newcomers. A queue hands it over promptly, in order of arrival.',
  },
  discussion: [
    {
      question: 'When is it right to notify everybody?',
      answer:
        'It is right when all can use the news, as with a changed configuration or a barrier that opens. Their simultaneous requests can still overload the service.',
    },
    {
      question: 'A client joins the queue, but the reply is lost. May it simply join again?',
      answer:
        'No. Its first entry may exist, and lasts as long as its session, so it would wait behind itself. It should put a unique identifier in the name, and look for that first.',
    },
  ],
  problem: {
    given:
      'A read-write lock has the queue W1, R2, R3, W4, R5, W6, where W marks a writer and R a reader. A writer watches the nearest earlier entry, and a reader the nearest earlier writer. A client with nothing to watch holds the lock. Releasing deletes its entry and notifies that entry’s watchers, which apply the rule again at once.',
    parts: [
      {
        question: 'W1 releases. Which clients are notified?',
        answer: 'R2, R3',
        working: 'Both watch W1, and both may now read. R5 watches W4.',
      },
      {
        question: 'R3 releases next. Does W4 now hold the lock?',
        answer: 'No',
        working: 'It is notified, but R2 is still reading, so it watches R2.',
      },
      {
        question: 'The rest release in queue order. How many notifications have been sent since the start?',
        answer: '6',
        working: 'W1’s release sends two. Those of R3, R2, W4 and R5 send one each.',
      },
    ],
  },
  book: { chapter: 9, section: 'Membership and Coordination Services', isOnlyRelated: true },
} satisfies HandbookEntry;

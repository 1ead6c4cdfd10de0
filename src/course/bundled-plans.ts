import { CHAPTERS, variantLabsOf } from './contents.ts';
import { CLOSING_QUESTION } from './first-lesson-ending.ts';
import { PUZZLES } from './puzzles.ts';
import type { Lens } from '../room/live/live-class.ts';
import type { Plan, Item } from '../lesson/plan/plan.ts';

/**
 * The lesson plans that ship with Netsplit. Each of a plan's `steps` is one item: a `lab` (an experiment that the class
 * plays), a `question`, a `puzzle`, an `example` of conflicting edits, or a lens of the live class to
 * `watch`. `notes` are speaker's notes, and each lab's `settings` are described in its own folder.
 */

export interface BundledPlan {
  /** The plan's name in URLs. */
  readonly name: string;
  readonly plan: Plan;
}

const namedPlans = (plans: { readonly [name: string]: Plan }): readonly BundledPlan[] =>
  Object.entries(plans).map(([name, plan]) => ({ name, plan }));

const SPREAD_THE_NEWS: Item = {
  lab: 'spread-the-news',
  notes: 'Ask them to pick without looking at the projector: a node can’t see who knows.',
};

const WHO_KNEW_WHAT: Item = {
  lab: 'who-knew-what',
  notes: 'Let them say the rule for receiving aloud before you start the round.',
};

const ONE_LIST_TWO_SIDES: Item = {
  lab: 'one-list-two-sides',
  notes: 'Press Next when most of a side have written.',
};

const ONE_DECISION: Item = {
  lab: 'one-decision',
  notes:
    'Terms and votes follow Raft, and its log holds one booking. In etcd, a leader also steps down by itself if it hears from no majority.',
};

export const FIRST_LESSON: Plan = {
  title: 'A first lesson',
  steps: [
    SPREAD_THE_NEWS,
    WHO_KNEW_WHAT,
    ONE_LIST_TWO_SIDES,
    ONE_DECISION,
    {
      watch: 'merge',
      minutes: 5,
      notes: 'Leave it to them, and name what happens. G, K, M and E change the lens.',
    },
    {
      ...CLOSING_QUESTION,
      notes:
        'A last-write-wins register is a CRDT, too. It’s dangerous when a write builds on what was read. After ‘Finish’, the three choices stay on the projector. Ask which they’d use for a profile picture, a shared document and a unique user name.',
    },
  ],
};

const FAILURES: Plan = {
  title: 'What can go wrong, in 45 minutes',
  steps: [
    {
      question: 'You sent a request, and no reply has come. What do you know?',
      answers: ['The request was lost', 'The other node has crashed', 'The reply was lost', 'It may be any of these'],
      right: ['It may be any of these'],
      why: 'Silence looks the same whatever its cause, and the reply may even still be on its way. So you can’t know whether your request was carried out.',
    },
    { lab: 'did-it-arrive', notes: 'They see that if you try again, you may buy twice.' },
    { lab: 'did-it-arrive', settings: { remembers: true }, notes: 'Ask first what the shop would have to remember.' },
    { lab: 'how-long', notes: 'Nobody can be both quick and right.' },
    { lab: 'traitors', notes: 'One liar can split three, but not four.' },
    { lab: 'two-cash-machines', notes: 'If you can’t ask, you lose money or customers.' },
    {
      lab: 'two-cash-machines',
      settings: { limit: 0 },
      notes: 'Now no money is lost. End with ‘Save the lesson’, and hand the page out.',
    },
  ],
};

const MERGING: Plan = {
  title: 'Merging in 45 minutes',
  steps: [
    ONE_LIST_TWO_SIDES,
    {
      lab: 'the-sides-disagree',
      notes: 'Wait until both sides have a captain.',
    },
    {
      lab: 'a-wrong-clock',
      notes: 'Let pink write within ten minutes of blue.',
    },
    { lab: 'count-the-goals', notes: 'A CRDT is a small idea: everybody has an entry of their own.' },
    { lab: 'mend-the-typo', notes: 'Keeping every edit can be wrong.' },
    {
      lab: 'the-last-seat',
      notes: 'Some rules need consensus before the answer.',
    },
    {
      question: 'A CRDT’s copies merge by themselves. Which of these can it do without waiting for anybody?',
      answers: ['Count likes', 'Hand out unique user names', 'Let anybody book the last seat, but only once'],
      right: ['Count likes'],
      why: 'Likes add up in any order. The other two are rules about everybody’s edits together, so two edits that are each fine can break them when they’re merged.',
      notes:
        'Homework: in ‘Build a CRDT’, get the counter and the set to pass, and hand in the file. Add three sentences: which story broke your first attempt, which law it named, and what you changed. Then find two edits in the playground that one library merges well and another badly, and hand in the link.',
    },
  ],
};

/** The speaker's notes name the sections of the book's first edition. */
const DDIA_CHAPTER_8: Plan = {
  title: 'Designing Data-Intensive Applications, chapter 8 (9 in the second edition)',
  steps: [
    {
      watch: 'leader',
      notes:
        'Faults and Partial Failures. Ask the leader to pull the plug: a part fails, and the rest goes on. The chapter takes two lectures: stop before the clocks.',
    },
    {
      lab: 'did-it-arrive',
      notes: 'Unreliable Networks. A lost request, a dead node and a lost reply look the same to the sender.',
    },
    {
      lab: 'eight-fallacies',
      notes: 'Network Faults in Practice. Each thing that programmers take for granted has its price.',
    },
    { lab: 'how-long', notes: 'Detecting Faults. A short timeout declares living nodes dead, and a long one is slow.' },
    {
      lab: 'slow-server',
      notes: 'Timeouts and Unbounded Delays: network congestion and queueing. Near full load, waiting times explode.',
    },
    {
      question: 'Why does a telephone line have a bounded delay, and the internet none?',
      answers: ['Its cables are faster', 'It reserves bandwidth for each call', 'It retries lost packets'],
      right: ['It reserves bandwidth for each call'],
      why: 'A circuit has its share of the line to itself, so nothing ever queues. Packets share the line, which makes better use of it, but they may wait for any length of time.',
      notes: 'Synchronous Versus Asynchronous Networks.',
    },
    {
      lab: 'whose-clock',
      settings: { measures: 'how long it takes' },
      notes: 'Unreliable Clocks: Monotonic Versus Time-of-Day Clocks. Only one of them can measure a duration.',
    },
    { lab: 'whose-clock', notes: 'Clock Synchronization and Accuracy. The round trip limits what you can know.' },
    {
      example: 'slow-clock',
      notes: 'Relying on Synchronized Clocks: timestamps for ordering events. The later write is the one that’s lost.',
    },
    {
      lab: 'wait-out-the-doubt',
      notes: 'Clock readings have a confidence interval. Spanner waits until it has passed.',
    },
    {
      lab: 'sleeping-holder',
      notes: 'Process Pauses, and fencing tokens. A paused node doesn’t notice that its lease has run out.',
    },
    {
      lab: 'who-is-there',
      notes: 'Knowledge, Truth, and Lies: The Truth Is Defined by the Majority. A node can’t trust its own view.',
    },
    {
      lab: 'traitors',
      notes:
        'Byzantine Faults. f liars take 3f + 1 nodes, unless messages are signed and their delay has a known bound.',
    },
    { lab: 'pick-your-model', notes: 'System Model and Reality. An algorithm is only correct under its assumptions.' },
    {
      question: 'Which of these is a liveness property?',
      answers: ['No two nodes get the same token', 'Tokens only ever rise', 'A node that asks gets a token in the end'],
      right: ['A node that asks gets a token in the end'],
      why: 'Safety says that nothing bad happens, and once it’s broken, it stays broken. Liveness says that something good happens eventually, so there’s always hope.',
      notes: 'Safety and liveness.',
    },
  ],
};

/** Plans for a whole lesson or two. */
export const LESSONS = namedPlans({
  'first-lesson': FIRST_LESSON,
  merging: MERGING,
  failures: FAILURES,
  'ddia-8': DDIA_CHAPTER_8,
});

/** Short plans for one topic each. They say which lab goes with which lecture. */
export const TOPICS = namedPlans({
  retries: {
    title: 'Remote calls, retries and idempotence',
    steps: [
      { lab: 'did-it-arrive', notes: 'If you try again, you may buy twice.' },
      {
        lab: 'did-it-arrive',
        settings: { remembers: true },
        notes: 'A shop that deduplicates makes retries harmless.',
      },
      { lab: 'slow-server', notes: 'Queues grow long before a server is full.' },
      {
        lab: 'slow-server',
        settings: { load: 0.5, callers: 'ask again at once' },
        notes: 'Retries add load just when there’s too much of it.',
      },
      { lab: 'eight-fallacies' },
      { puzzle: 'did-it-arrive' },
    ],
  },
  'circuit-breakers': {
    title: 'Bulkheads and circuit breakers',
    steps: [
      { lab: 'cash-only', notes: 'One silent service blocks customers who don’t even need it.' },
      { lab: 'cash-only', settings: { guard: 'a till for cards' }, notes: 'That’s a bulkhead.' },
      { lab: 'cash-only', settings: { guard: 'a sign' }, notes: 'That’s a circuit breaker.' },
      { puzzle: 'cash-only' },
    ],
  },
  'tail-latency': {
    title: 'Tail latency, stragglers and MapReduce',
    steps: [
      { lab: 'one-slow-in-twenty', notes: 'If you wait for many, the rare slow reply becomes the usual case.' },
      {
        lab: 'one-slow-in-twenty',
        settings: { copies: 2 },
        notes: 'Asking twice trades load for time. A hedged request waits first, and then asks another replica.',
      },
      { lab: 'many-hands', notes: 'The slowest worker decides when the job ends.' },
      { lab: 'many-hands', settings: { gives: 'the last ones twice' }, notes: 'MapReduce calls these backup tasks.' },
      { puzzle: 'one-slow-in-twenty' },
    ],
  },
  'failure-detectors': {
    title: 'Timeouts, failure detectors and membership',
    steps: [
      { lab: 'how-long', notes: 'Nobody can be both quick and right.' },
      { lab: 'how-long', settings: { link: 'congested' }, notes: 'Ask who would change their timeout now.' },
      { lab: 'who-is-there', notes: 'Press V, and select a face to see whom that node believes dead.' },
      { puzzle: 'how-long' },
    ],
  },
  gossip: {
    title: 'Gossip',
    steps: [
      SPREAD_THE_NEWS,
      {
        watch: 'gossip',
        notes: 'Let one student add a thing. Split the class, and ask how the next one will reach the other side.',
      },
      { lab: 'pass-it-on', notes: 'If all tell all, the news survives any crash. Gossip tells only a few.' },
      { lab: 'rumours' },
      { lab: 'rumours', settings: { loss: 0.5 }, notes: 'Loss only slows gossip down.' },
      { lab: 'rumours', settings: { way: 'tree', loss: 0.5 }, notes: 'A tree needs fewer messages, and each of them.' },
      { puzzle: 'rumours' },
    ],
  },
  'physical-clocks': {
    title: 'Physical clocks',
    steps: [
      { lab: 'whose-clock', notes: 'The round trip limits what you can know about another clock.' },
      { lab: 'whose-clock', settings: { measures: 'how long it takes' }, notes: 'Measure with a monotonic clock.' },
      { example: 'slow-clock' },
      { lab: 'wait-out-the-doubt', notes: 'This is Spanner’s commit wait.' },
      { puzzle: 'wait-out-the-doubt' },
    ],
  },
  'logical-clocks': {
    title: 'Vector clocks and the order of messages',
    steps: [
      WHO_KNEW_WHAT,
      { lab: 'what-came-first', notes: 'Wall clocks can put an answer before its question.' },
      {
        watch: 'clocks',
        notes: 'Let two students in opposite corners tap at once. Ask first how the two vectors will compare.',
      },
      { lab: 'who-wants-cake' },
      { lab: 'who-wants-cake', settings: { order: 'causes first' }, notes: 'That’s causal broadcast.' },
      { puzzle: 'who-wants-cake' },
    ],
  },
  snapshots: {
    title: 'Snapshots',
    steps: [
      { lab: 'fool-the-inspector', notes: 'Everybody is honest, and the sum can still be wrong.' },
      { lab: 'fool-the-inspector', settings: { count: 'with marks' }, notes: 'That’s Chandy and Lamport’s algorithm.' },
      { puzzle: 'fool-the-inspector' },
    ],
  },
  raft: {
    title: 'Split brain, leader election and Raft',
    steps: [
      ONE_DECISION,
      { lab: 'two-kings', notes: 'A split class gets two leaders.' },
      { lab: 'two-kings', settings: { by: 'a majority' }, notes: 'Only one side can have a majority.' },
      {
        lab: 'two-kings',
        settings: { by: 'a majority', asks: 'what’s in the log' },
        notes: 'This is the time to hand out ‘Build Raft’.',
      },
      { watch: 'leader', notes: 'Ask the leader to pull the plug. With slower hops, everybody can follow the votes.' },
      { puzzle: 'two-kings' },
      { lab: 'same-steps', notes: 'That’s what a leader’s log is for.' },
    ],
  },
  consensus: {
    title: 'Consensus, Paxos, and what is impossible',
    steps: [
      { lab: 'two-generals', notes: 'The sender of the last message can’t know whether it arrived.' },
      { puzzle: 'two-generals' },
      { lab: 'the-duel', notes: 'Ask who was in both majorities.' },
      {
        lab: 'the-duel',
        settings: { asks: 'a majority' },
        notes: 'Without turns, both can hear of no colour. Ballots settle that.',
      },
      {
        lab: 'the-duel',
        settings: { asks: 'all', crashes: true },
        notes: 'Paxos is always safe, but it need not end.',
      },
      {
        lab: 'the-duel',
        settings: { asks: 'all', crashes: true, retry: 'after a while' },
        notes: 'Random waits end the duel, but only if messages eventually arrive in time. FLP still holds.',
      },
      { lab: 'pick-your-model' },
    ],
  },
  'byzantine-faults': {
    title: 'Byzantine faults',
    steps: [
      { lab: 'traitors', notes: 'One liar can split three, but not four.' },
      {
        lab: 'traitors',
        settings: { signed: true },
        notes:
          'With signatures, nobody can lie about what others said. Three are only enough because every message arrives in time.',
      },
      {
        lab: 'the-lying-leader',
        notes: 'That’s PBFT. It stays safe however late messages are, so it needs four even with signatures.',
      },
      {
        lab: 'the-lying-leader',
        settings: { leader: 'is honest' },
        notes: 'That’s PBFT’s price even if nobody lies. Later protocols, such as HotStuff, need fewer messages.',
      },
    ],
  },
  commits: {
    title: 'Two-phase commit and sagas',
    steps: [
      {
        lab: 'all-or-nothing',
        notes: 'After voting yes, a node may not decide alone.',
      },
      { puzzle: 'all-or-nothing' },
      { lab: 'undo-the-coffee', notes: 'A saga holds no locks, so others see its half-done work.' },
      { lab: 'undo-the-coffee', settings: { conductor: true }, notes: 'Orchestration, instead of choreography.' },
    ],
  },
  replication: {
    title: 'Replication, quorums and stale reads',
    steps: [
      { lab: 'where-is-my-post', notes: 'Each replica is behind by its own amount.' },
      { lab: 'where-is-my-post', settings: { reloads: 'ask the same' }, notes: 'That gives monotonic reads.' },
      { lab: 'read-it-twice', notes: 'Majorities overlap, and a read can still be stale.' },
      { lab: 'the-vanished-write', notes: 'Last write wins drops a write that it has acknowledged.' },
      { lab: 'the-vanished-write', settings: { merge: 'keep both' }, notes: 'Riak calls them siblings.' },
      { puzzle: 'the-vanished-write' },
    ],
  },
  'last-write-wins': { title: 'Merging after a partition', steps: MERGING.steps.slice(0, 3) },
  crdts: {
    title: 'CRDTs',
    steps: [
      ONE_LIST_TWO_SIDES,
      { lab: 'count-the-goals', notes: 'Everybody has an entry of their own.' },
      { lab: 'count-the-goals', settings: { messages: 'come twice' }, notes: '‘Add 1’ isn’t idempotent. Merging is.' },
      {
        lab: 'one-story',
        notes:
          'Words vanish without any split. A class that really types loses more than simulated students, who add a few words every twelve seconds. Two real authors lose 43% of their letters with the whole text, and 0.7% with paragraphs (the trace ‘clownschool’ of Joseph Gentle’s editing-traces).',
      },
      { example: 'two-paragraphs', notes: 'Small values are why real products get away with last write wins.' },
    ],
  },
  'limits-of-merging': {
    title: 'What merging can’t do',
    steps: [
      { lab: 'mend-the-typo', notes: 'Keeping every edit can be wrong.' },
      { example: 'typed-backwards' },
      { lab: 'the-playlist', notes: 'Real libraries disagree.' },
      { lab: 'the-playlist', settings: { moved: 'folders' } },
      { example: 'shopping-cart', notes: 'Amazon’s Dynamo paper reports this one.' },
      { lab: 'the-last-seat', notes: 'Some rules need consensus before the answer.' },
    ],
  },
  cap: {
    title: 'The CAP theorem',
    steps: [
      {
        lab: 'answer-or-refuse',
        notes:
          'CAP’s C is linearizability: once a write is confirmed, or a read has returned it, no later read returns an older value.',
      },
      { lab: 'two-cash-machines', notes: 'An overdraft breaks an invariant. That’s the C of ACID, not that of CAP.' },
      { lab: 'two-cash-machines', settings: { limit: 0 }, notes: 'These keep the invariant, and serve nobody.' },
      { puzzle: 'two-cash-machines' },
    ],
  },
  locks: {
    title: 'Locks, leases and fencing tokens',
    steps: [
      { lab: 'one-lock-for-all', notes: 'That’s the thundering herd.' },
      { lab: 'one-lock-for-all', settings: { watches: 'the one before' }, notes: 'That’s ZooKeeper’s recipe.' },
      { lab: 'sleeping-holder', notes: 'Only the storage can reject an old token.' },
      { puzzle: 'sleeping-holder' },
    ],
  },
  partitioning: {
    title: 'Partitioning and consistent hashing',
    steps: [
      { lab: 'the-cloakroom', notes: 'With a remainder, most keys move when one node leaves.' },
      { lab: 'the-cloakroom', settings: { rule: 'clock' }, notes: 'Only that node’s keys move, all to one neighbour.' },
      { lab: 'the-cloakroom', settings: { rule: 'clock, 20 places each' }, notes: 'Virtual nodes spread them out.' },
      { puzzle: 'the-cloakroom' },
    ],
  },
});

const TOPIC_BY_LAB = new Map(
  TOPICS.flatMap(({ plan }) => plan.steps.flatMap((item) => ('lab' in item ? [[item.lab, plan.title] as const] : []))),
);

/** The title of each lab's topic, by the lab's name. If no topic has a lab, as none has a lecturer's own, it's its chapter's. */
export const TOPIC_OF: ReadonlyMap<string, string> = new Map([
  ...CHAPTERS.flatMap(({ title, labs }) =>
    labs.flatMap(({ name }) => (TOPIC_BY_LAB.has(name) ? [] : [[name, title] as const])),
  ),
  ...TOPIC_BY_LAB,
]);

/** By a lab’s name, the lens through which a learner tries the live class just before that lab, in the plan of the whole course. */
const LENS_BEFORE = new Map<string, Lens>([['rumours', 'gossip']]);

/** By a lab’s name, the variant that follows it in that plan, because its puzzle builds on that. */
const VARIANT_BEFORE_PUZZLE = new Map([['the-duel', { asks: 'a majority' }]]);

function courseItemsFor(lab: string): readonly Item[] {
  const lens = LENS_BEFORE.get(lab);
  const settings = VARIANT_BEFORE_PUZZLE.get(lab);
  return [
    ...(lens ? [{ watch: lens }] : []),
    { lab },
    ...(settings ? [{ lab, settings }] : []),
    ...[lab, ...variantLabsOf(lab).map(({ name }) => name)].flatMap((puzzle) =>
      PUZZLES.has(puzzle) ? { puzzle } : [],
    ),
  ];
}

/** Every lab, in the order of the table of contents, each followed by its first puzzle. */
export const COURSE: Plan = {
  title: 'The whole course',
  steps: CHAPTERS.flatMap(({ labs }) => labs.flatMap(({ name }) => courseItemsFor(name))),
};

export const BUNDLED_PLANS = [...LESSONS, ...TOPICS, ...namedPlans({ course: COURSE })];

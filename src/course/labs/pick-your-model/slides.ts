import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { type Assumptions, isLive, isSafe, VOTE_REQUEST } from '../../../lesson/lab-kit/system-models.ts';
import { ideaSlide, verdictOn } from '../../../lesson/lab-kit/telling.ts';
import type { Timeline } from '../../../room/activity/timeline.ts';
import type { Actor, Arrow, Panel, Slide, Thing } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import type { ModelFacts } from './facts.ts';
import { promises, promisesKept } from './pictures.ts';
import type { LabTypes } from './trials.ts';

/** A picture of a run has the nodes that its moments are about, and fills up with bystanders. */
const MAX_NODES = 3;

const ONE_RUN = say`One of those runs`;

const server = (name: string): Actor => ({ id: name, sign: 'server', role: [name] });

function serverAt({ name, roleName, states, outages }: Timeline['rows'][number], at: number): Actor {
  const covers = ({ from, to }: { from: number; to: number }) => from <= at && at <= to;
  if (outages.some((outage) => outage.value === 'down' && covers(outage))) return { ...server(name), state: 'crashed' };
  const state = states.findLast(covers)?.value;
  const leads = state?.startsWith('leads');
  return { ...server(name), leads, lies: roleName === 'lies', holds: state && !leads ? [{ text: [state] }] : [] };
}

/** A slide for each decisive moment of a run, with what its nodes believed then. */
function momentSlides({ rows, moments, arrows }: Timeline): Slide[] {
  const blamed = arrows.find(({ emphasis }) => emphasis === 'wrong');
  const involved = new Set([...moments.map(({ row }) => row), ...(blamed ? [blamed.from, blamed.to] : [])]);
  const shown = [...new Set([...involved, ...rows.keys()])].slice(0, Math.max(MAX_NODES, involved.size));
  const top = blamed?.from ?? shown[0]!;
  const arrowsAt = (at: number): Arrow[] => {
    if (blamed?.sentAt !== at) return [];
    const [from, to] = [rows[blamed.from]!, rows[blamed.to]!];
    const carries: Thing = { sign: 'letter', text: from.roleName === 'lies' ? say`a lie` : say`late`, tone: 'bad' };
    return [{ from: from.name, to: to.name, carries, fate: 'flying' }];
  };
  return moments.map(({ at, says }) => {
    const placed = [[top], shown.filter((row) => row !== top)].map((indexes) =>
      indexes.map((row) => serverAt(rows[row]!, at)),
    );
    return {
      says: [says],
      panels: [
        {
          title: ONE_RUN,
          picture: { kind: 'stage', rows: placed.filter(({ length }) => length > 0), arrows: arrowsAt(at) },
        },
      ],
    };
  });
}

/** A candidate gives up at each of these times, of 10, and each of its requests arrives after that. */
function lateRequests(candidate: string, voter: string, givesUpAt: readonly number[]): Panel['picture'] {
  const elections = givesUpAt.map((to, i) => ({ from: givesUpAt[i - 1] ?? 0, to, arrivesAt: to + 1 }));
  const waits = elections.map(({ from, to }, i) => ({
    from,
    to,
    thing: { text: i === 0 ? say`waits` : say`waits longer` },
  }));
  const lastTry: Thing = { text: elections.length === 1 ? say`starts over` : say`and so on`, tone: 'bad' };
  return {
    kind: 'time',
    until: 10,
    lanes: [
      { actor: server(candidate), spans: [...waits, { from: givesUpAt.at(-1) ?? 0, to: 10, thing: lastTry }] },
      {
        actor: server(voter),
        spans: [],
        events: elections.map(({ arrivesAt }) => ({ at: arrivesAt, thing: { text: say`too late` } })),
      },
    ],
    arrows: elections.map(({ from, arrivesAt }) => ({
      from: candidate,
      to: voter,
      carries: { sign: 'hand', text: [VOTE_REQUEST] },
      at: from + 0.2,
      arrivesAt,
    })),
  };
}

const ONE_VOTE: Slide = {
  says: say`Why never two winners of one election? Each would need 2 of the 3 votes, and a node only has one.`,
  panels: [
    {
      isImagined: true,
      title: say`two stand, and each votes for itself`,
      picture: {
        kind: 'stage',
        rows: [
          [
            { ...server('Winner'), leads: true, holds: [{ text: say`2 votes`, tone: 'good' }] },
            { ...server('Rival'), holds: [{ text: say`1 vote` }] },
          ],
          [server('Voter')],
        ],
        arrows: [{ from: 'Voter', to: 'Winner', carries: { sign: 'yes', text: say`my one vote` } }],
      },
      verdict: { says: say`Raft’s safety doesn’t depend on time`, tone: 'good' },
    },
  ],
};

const WAIT_LONGER: Slide = {
  says: say`Why not wait longer? Messages may be later still, every time. Then there is never a leader.`,
  panels: [
    {
      isImagined: true,
      title: say`a candidate starts over, and waits longer each time`,
      picture: lateRequests('Candidate', 'Voter', [2.5, 7.5]),
    },
  ],
};

const tied = (name: string): Actor => ({
  ...server(name),
  holds: [{ text: say`1 vote` }, { sign: 'wait', text: say`waits` }],
});

const WAIT_FOR_EVER: Slide = {
  says: say`And why not wait for ever? A voter that has crashed is just as silent as a slow one, and its vote may never come.`,
  panels: [
    {
      isImagined: true,
      title: say`two stand, and the only other voter has crashed for good`,
      picture: {
        kind: 'stage',
        rows: [[tied('Candidate'), tied('Rival')], [{ ...server('Voter, crashed'), state: 'crashed' }]],
        arrows: [],
      },
      verdict: { says: say`So it has to give up at some time, which may be too early`, tone: 'bad' },
    },
  ],
};

/** A follower gives up on its leader, whose message is still on its way. */
const lateHeartbeat = (leader: string, follower: string): Panel['picture'] => ({
  kind: 'time',
  until: 10,
  lanes: [
    { actor: { ...server(leader), leads: true }, spans: [] },
    {
      actor: server(follower),
      spans: [
        { from: 0, to: 4, thing: { text: say`waits` } },
        { from: 4, to: 10, thing: { text: say`wants a new election`, tone: 'bad' } },
      ],
    },
  ],
  arrows: [{ from: leader, to: follower, carries: { sign: 'heart', text: say`I’m alive` }, at: 0.5, arrivesAt: 8 }],
});

/** Null unless a request for a vote came too late in this run of Raft, or a leader's message did. */
function lateMessageSlide({ rows, arrows }: Timeline): Slide | null {
  const late = arrows.find(({ emphasis }) => emphasis === 'wrong');
  if (!late) return null;
  const [sender, receiver] = [rows[late.from]!, rows[late.to]!];
  if (late.label === VOTE_REQUEST)
    return {
      says: say`The simulator held messages up on purpose. ${[sender.name]} asked for votes, gave up waiting, and started over.`,
      panels: [
        {
          title: say`One of those runs. Only one of the voters is drawn`,
          picture: lateRequests(sender.name, receiver.name, [5]),
        },
      ],
    };
  const hasGivenUp = receiver.states.some(({ value, from }) => value === 'no leader' && from > late.sentAt);
  if (!serverAt(sender, late.sentAt).leads || !hasGivenUp) return null;
  return {
    says: say`The simulator held messages up on purpose. ${[receiver.name]} didn’t hear from its leader in time, and gave up on it.`,
    panels: [{ title: ONE_RUN, picture: lateHeartbeat(sender.name, receiver.name) }],
  };
}

/** Why Raft stays safe while messages are late, but may never finish. Null if that isn't what the run shows. */
function electionSlides(run: Timeline, assumptions: Assumptions): Slide[] | null {
  const lateMessage = assumptions.algorithm === 'Raft' && isSafe(assumptions) ? lateMessageSlide(run) : null;
  const mayStayCrashed = assumptions.failures === 'stop';
  return lateMessage && [ONE_VOTE, lateMessage, WAIT_LONGER, ...(mayStayCrashed ? [WAIT_FOR_EVER] : [])];
}

/** What theory says, which no number of runs can. */
function guarantees(assumptions: Assumptions, title: Words): Panel {
  const verdictOf = (isSure: boolean): Thing[] => [
    isSure
      ? { sign: 'yes', text: say`guaranteed`, tone: 'good' }
      : { sign: 'no', text: say`not guaranteed`, tone: 'bad' },
  ];
  return {
    isImagined: true,
    title,
    picture: promises(assumptions, verdictOf(isSafe(assumptions)), verdictOf(isLive(assumptions))),
  };
}

const OTHER_MODELS: readonly (readonly [Partial<Assumptions>, Words])[] = [
  [{ delays: 'bounded' }, say`no message is late`],
  [{ failures: 'come back' }, say`nodes restart with their disks`],
  [{ delays: 'not bounded' }, say`messages may take any time`],
  [{ failures: 'stop' }, say`nodes crash for good`],
];

/** The same algorithm, with one assumption changed that matters to it. */
function otherModelSlides(assumptions: Assumptions): Slide[] {
  for (const [change, title] of OTHER_MODELS) {
    const other = { ...assumptions, ...change };
    if (isSafe(other) !== isSafe(assumptions) || isLive(other) !== isLive(assumptions))
      return [
        {
          says: say`So is it a good algorithm? That depends on what you assume, which is called the system model.`,
          panels: [guarantees(other, title)],
        },
      ];
  }
  return [];
}

export function tell({ players, settings, run, summary }: ModelFacts): Slide[] {
  const cause = (run && electionSlides(run, settings)) ?? [
    ...(run ? momentSlides(run) : []),
    ...otherModelSlides(settings),
  ];
  return [
    {
      says: [summary],
      panels: [
        {
          title: say`Short runs, full of the trouble that the question allows`,
          picture: promisesKept(players, settings),
        },
      ],
    },
    ...cause,
    ideaSlide(concept(settings), guarantees(settings, say`we could try every possible run`)),
  ];
}

export function tellOne(_facts: ModelFacts, { reported }: PlayerView<LabTypes>): Words | null {
  const { runCount = 0, safeRunCount = 0, opinion } = reported;
  if (runCount === 0) return null;
  return say`${verdictOn(opinion, false)}One bad run refutes safety, but good runs don’t prove it. ${safeRunCount} of your ${runCount} stayed safe.`;
}

export function concept(assumptions: Assumptions): Concept {
  const { algorithm, delays } = assumptions;
  if (['Raft', 'Paxos'].includes(algorithm) && delays === 'not bounded' && isSafe(assumptions))
    return {
      name: 'safety without liveness',
      definition: `it isn’t just ${algorithm}. If messages may take any time and one node may crash, no safe, deterministic way to agree is sure to finish: the FLP theorem`,
      usedIn: 'Real networks are mostly quick, so the database etcd, which runs Raft, rarely lacks a leader for long.',
      linkTitle: 'Fischer, Lynch and Paterson, Impossibility of Distributed Consensus with One Faulty Process, 1985',
      href: 'https://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf',
      citation: 'FLP: Fischer, Lynch and Paterson, 1985',
    };
  return {
    name: 'a system model',
    definition: 'it says which delays and failures you assume. A guarantee only holds as long as they’re the only ones',
    usedIn: 'etcd assumes that disks keep their data, and that delays settle in the end (partial synchrony).',
    linkTitle: 'Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony, 1988',
    href: 'https://groups.csail.mit.edu/tds/papers/Lynch/jacm88.pdf',
  };
}

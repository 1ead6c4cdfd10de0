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
    thing: { text: i === 0 ? say`waits` : say`starts over, and waits longer` },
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
  says: say`But an election never has two winners. Each would need 2 of the 3 votes, and a node only has one.`,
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

/** Null unless the run is one of Raft in which a request for a vote came too late. */
function electionSlides({ rows, arrows }: Timeline): Slide[] | null {
  const request = arrows.find(({ label }) => label === VOTE_REQUEST);
  if (!request) return null;
  const [candidate, voter] = [rows[request.from]!.name, rows[request.to]!.name];
  return [
    {
      says: say`The simulator held messages up on purpose. ${[candidate]} asked for votes, gave up waiting, and started over.`,
      panels: [
        {
          title: say`One of those runs. Only one of the voters is drawn`,
          picture: lateRequests(candidate, voter, [5]),
        },
      ],
    },
    {
      says: say`Why not wait longer? Messages may be later still, every time. Then there is never a leader.`,
      panels: [
        {
          isImagined: true,
          title: say`it waits longer each time`,
          picture: lateRequests(candidate, voter, [2.5, 7.5]),
          verdict: { says: say`Nor can it wait for ever: the missing vote may never come`, tone: 'bad' },
        },
      ],
    },
    ONE_VOTE,
  ];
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
  const cause = (run && electionSlides(run)) ?? [...(run ? momentSlides(run) : []), ...otherModelSlides(settings)];
  return [
    {
      says: [summary],
      panels: [{ title: say`Short runs, made hard on purpose`, picture: promisesKept(players, settings) }],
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
      definition:
        'if messages may take any time and one node may crash, every safe, deterministic way to agree can go on for ever without a decision. That’s the FLP theorem',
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

import { oneOf, outOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import {
  ALGORITHMS,
  DELAYS,
  FAILURES,
  isLive,
  isSafe,
  type Assumptions,
  PROMISES,
} from '../../../lesson/lab-kit/system-models.ts';
import { concept, story } from './story.ts';
import { RUNS, trials, type LabTypes } from './trials.ts';
import { holdings, marked, row, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';

const DELAY_TEXTS: { readonly [name in Assumptions['delays']]: string } = {
  bounded: 'Messages always arrive in time.',
  'bounded in the end': 'Messages may be late for a while, then always arrive in time.',
  'not bounded': 'Messages may take any time, even longer than nodes wait.',
};

const FAILURE_TEXTS: { readonly [name in Assumptions['failures']]: string } = {
  stop: 'Some nodes may crash for good, but fewer than half.',
  'come back': 'Nodes crash, and restart with their disks.',
  'come back empty': 'Nodes crash, and restart with amnesia: their disks are empty.',
  lie: 'One node is Byzantine: it lies.',
};

const PURPOSES: { readonly [name in Assumptions['algorithm']]: string } = {
  'Naive election': 'a way to choose a leader',
  'Bully election': 'a way to choose a leader',
  Raft: 'a way to elect a leader by majority',
  Paxos: 'a way to agree on a value',
  'Two-phase commit': 'a way to act all together or not at all',
  'Lock without tokens': 'a way to take turns',
  'Lock with tokens': 'a way to take turns',
};

/** What must never happen, in a few words. */
const harmOf = ({ algorithm }: Assumptions) =>
  algorithm === 'Raft' ? 'two winners of one election' : PROMISES[algorithm][0];

/** What became of a run that didn't finish. In the one that is shown, Raft may have had no leader at all. */
const stuckTextOf = ({ algorithm }: Assumptions) =>
  algorithm === 'Raft' ? 'never settled on a leader' : PROMISES[algorithm][3];

const answersFor = (assumed: Assumptions) => [
  `Only safety: never ${harmOf(assumed)}`,
  `Only liveness: in the end, ${PROMISES[assumed.algorithm][1]}`,
  'Both',
  'Neither',
];
const answerFor = (assumed: Assumptions, safe: boolean, live: boolean) =>
  answersFor(assumed)[safe ? (live ? 2 : 0) : live ? 1 : 3]!;

const sum = (all: Group<LabTypes>, field: 'runs' | 'safe' | 'live') =>
  all.reduce((total, { reported }) => total + (reported[field] ?? 0), 0);

/** One value for each run: whether it was safe, or finished. */
const share = (field: 'safe' | 'live') => (all: Group<LabTypes>) => outOf(sum(all, field), sum(all, 'runs'));

/** How many of the runs the node at this place plays. */
const runsOf = (place: number, size: number) => Math.max(0, Math.ceil((RUNS - place) / size));

function runToShow(all: Group<LabTypes>) {
  const [soonest] = all
    .filter(({ reported }) => reported.unsafeRun !== undefined)
    .sort((a, b) => a.reported.unsafeMs! - b.reported.unsafeMs!);
  if (soonest) return { label: 'Watch the shortest run that went wrong', number: soonest.reported.unsafeRun! };
  const endless = all.find(({ reported }) => reported.endlessRun !== undefined);
  return endless ? { label: 'Watch a run that didn’t finish', number: endless.reported.endlessRun! } : null;
}

/** Both promises of the algorithm, and in how many runs it broke each. */
function summary(all: Group<LabTypes>, assumed: Assumptions): Diagram {
  const runs = sum(all, 'runs');
  const brokenIn = (count: number) => withBar((count > 0 ? wrong : marked)(`${count} of ${runs}`), count, runs);
  const blamesDelays = (sum(all, 'safe') < runs ? isSafe : isLive)({ ...assumed, delays: 'bounded' });
  const isStuckRaft = assumed.algorithm === 'Raft' && sum(all, 'safe') === runs;
  const lateness = isStuckRaft
    ? 'Two can’t both get a majority. But the simulator made messages slower than nodes wait, so often nobody got one.'
    : `${DELAY_TEXTS[assumed.delays]} So nobody can tell a slow node from a dead one.`;
  return holdings({
    title: 'All simulated classes',
    columns: [''],
    rows: [
      row(`Had ${isStuckRaft ? harmOf(assumed) : PROMISES[assumed.algorithm][0]}`, brokenIn(runs - sum(all, 'safe'))),
      row(
        stuckTextOf(assumed).replace(/^./, (letter) => letter.toUpperCase()),
        brokenIn(runs - sum(all, 'live')),
      ),
    ],
    verdict: blamesDelays ? lateness : `${FAILURE_TEXTS[assumed.failures]} It isn’t made for that.`,
  });
}

export default {
  name: 'pick-your-model',
  title: 'Pick your model',
  protocol: trials,
  uses: { simulator: { runToShow, summary } },
  settings: {
    algorithm: oneOf('Algorithm', ALGORITHMS, 'Raft'),
    delays: oneOf('Delays are', DELAYS, 'not bounded'),
    failures: oneOf('Nodes that fail', FAILURES, 'stop'),
  },
  variants: {
    'Two-phase commit': { algorithm: 'Two-phase commit' },
    'Two-phase commit, and nodes restart': {
      algorithm: 'Two-phase commit',
      failures: 'come back',
    },
    'Paxos, and disks are lost': {
      algorithm: 'Paxos',
      delays: 'bounded',
      failures: 'come back empty',
    },
    'Bully election, and no message is late': {
      algorithm: 'Bully election',
      delays: 'bounded',
    },
  },
  question: (assumed) => {
    const truth = answerFor(assumed, isSafe(assumed), isLive(assumed));
    return {
      setup: `${assumed.algorithm} is ${PURPOSES[assumed.algorithm]}. ${DELAY_TEXTS[assumed.delays]} ${FAILURE_TEXTS[assumed.failures]} Your devices try it in ${RUNS} simulated classes.`,
      question: 'What does the algorithm guarantee?',
      answers: answersFor(assumed).map((text) => (text === truth ? right(text) : text)),
    };
  },
  script: () => [
    {
      label: `Your devices simulate ${RUNS} classes`,
      howFar: (all) => sum(all, 'runs') / RUNS,
      until: (all) => all.every(({ reported, place, group }) => (reported.runs ?? 0) >= runsOf(place, group.length)),
    },
  ],
  live: (all) => [totalReported(all, 'runs'), 'classes simulated'],
  role: ({ reported, place, group }) => ({
    title: 'A simulator',
    text: `Your device has simulated ${reported.runs ?? 0} of its ${runsOf(place, group.length)} classes.`,
  }),
  badge: ({ runs }) => (runs === undefined ? null : String(runs)),
  hasResult: (all) => sum(all, 'runs') > 0,
  result: ([all], assumed) => {
    const [runs, safe, live] = [sum(all, 'runs'), sum(all, 'safe'), sum(all, 'live')];
    const { algorithm } = assumed;
    const [bad] = PROMISES[algorithm];
    const classes = `${runs} simulated classes`;
    if (safe < runs) return `${algorithm} wasn’t safe: ${runs - safe} of ${classes} ended with ${bad}.`;
    if (live < runs)
      return `${algorithm} never had ${harmOf(assumed)}. But ${runs - live} of ${classes} ${stuckTextOf(assumed)}.`;
    const proof = isSafe(assumed) ? '' : ' That’s no proof: others could go wrong.';
    return `${algorithm} finished in all ${classes}, and never did anything wrong.${proof}`;
  },
  /** Runs can refute a guarantee, but never prove one. */
  outcome: ([all], assumed) => {
    const hold = (field: 'safe' | 'live') => sum(all, field) === sum(all, 'runs');
    return answerFor(assumed, isSafe(assumed) && hold('safe'), isLive(assumed) && hold('live'));
  },
  story,
  concept,
  personalResult: ({ reported: { runs = 0, safe = 0 } }) =>
    runs === 0
      ? null
      : `Your device simulated ${runs} classes. ${safe < runs ? `${runs - safe} of them went wrong` : 'All stayed safe'}.`,
  measures: {
    safe: {
      label: 'Runs that stayed safe',
      theory: (assumed) => (isSafe(assumed) ? 1 : null),
      limits: (assumed) => (isSafe(assumed) ? { minMean: 1 } : {}),
      share: share('safe'),
    },
    live: {
      label: 'Runs that finished in time',
      theory: (assumed) => (isLive(assumed) ? 1 : null),
      limits: (assumed) => (isLive(assumed) ? { minMean: 1 } : {}),
      share: share('live'),
    },
  },
  chart: { kind: 'table', rows: 'algorithm', columns: ['delays', 'failures'] },

  explanation:
    'Safety means that nothing bad ever happens, and liveness that something good finally does. What an algorithm guarantees depends on what you assume, the system model. If messages may take any time, a node that works can seem dead, so the others may start over for ever.',
} satisfies Lab<LabTypes>;

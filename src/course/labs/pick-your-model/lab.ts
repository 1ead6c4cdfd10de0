import {
  setting,
  trueOutOf,
  markedRight,
  type PlayerGroup,
  YES_OR_NO,
  defineLabWith,
} from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import {
  ALGORITHMS,
  DELAYS,
  FAILURES,
  isLive,
  isSafe,
  type Assumptions,
} from '../../../lesson/lab-kit/system-models.ts';
import { analyse, answerFor, ANSWERS, totalOf } from './facts.ts';
import { briefing, pictures } from './pictures.ts';
import { concept, tell, tellOne } from './slides.ts';
import { TOTAL_RUNS, trials, type LabTypes } from './trials.ts';

/**
 * Describes the lab ‘Pick your model’, on safety and liveness. The settings are an algorithm and a system model, and
 * the class's devices (`players`) share many simulated runs of it (`trials.ts`).
 * `isSafe` and `isLive` say what theory guarantees.
 */

const DELAY_TEXTS: { readonly [name in Assumptions['delays']]: string } = {
  bounded: 'The system is synchronous: delays, pauses and clock drift have known bounds.',
  'bounded in the end': 'The system is partially synchronous: delays, pauses and drift are eventually bounded.',
  'not bounded': 'The system is asynchronous: messages may take any time.',
};

const FAILURE_TEXTS: { readonly [name in Assumptions['failures']]: string } = {
  stop: 'A minority may crash for good (crash-stop).',
  'come back': 'For a while, nodes crash, and restart with their disks (crash-recovery).',
  'come back empty': 'For a while, nodes crash, and restart with amnesia: their disks are empty.',
  lie: 'One node is Byzantine: it lies.',
};

const RULES: { readonly [name in Assumptions['algorithm']]: string } = {
  'Naive election': 'A node that gets no heartbeat before its timeout takes over.',
  'Bully election': 'In the bully election, a node takes the lead if no higher id replies in time.',
  Raft: 'In Raft, a quorum elects a leader. After a timeout, the nodes vote again in a new term.',
  Paxos:
    'In Paxos, a majority chooses a value, and must remember it. Assume that random waits end duels if messages are on time.',
  'Two-phase commit': 'In two-phase commit, one coordinator decides, and all who voted yes keep asking it.',
  'Lock without tokens': 'Nodes take turns with a lease. The storage accepts every write.',
  'Lock with tokens': 'Nodes take turns with a lease. The storage rejects writes with an old fencing token.',
};

/** One value for each run: whether it was safe, or finished. */
const runFlagsOf = (field: 'safeRunCount' | 'liveRunCount') => (players: PlayerGroup<LabTypes>) =>
  trueOutOf(totalOf(players, field), totalOf(players, 'runCount'));

/** How many of the runs fall to the node with this index, in a group of `size` nodes. */
const runQuotaOf = (index: number, size: number) => Math.max(0, Math.ceil((TOTAL_RUNS - index) / size));

/** The number of the run to replay for the class: the one that violated safety soonest, or else an unfinished one. */
function runToShow(players: PlayerGroup<LabTypes>) {
  const [soonest] = players
    .filter(({ reported }) => reported.unsafeRun !== undefined)
    .sort((a, b) => a.reported.unsafeAtMs! - b.reported.unsafeAtMs!);
  if (soonest) return { label: 'Watch the shortest run that went wrong', number: soonest.reported.unsafeRun! };
  const unfinished = players.find(({ reported }) => reported.unfinishedRun !== undefined);
  return unfinished ? { label: 'Watch a run that didn’t finish', number: unfinished.reported.unfinishedRun! } : null;
}

export default defineLabWith<LabTypes>({
  ...trials,
  uses: { simulator: { runToShow } },
  settings: {
    algorithm: setting('Algorithm', ALGORITHMS, 'Raft'),
    delays: setting('Delays are', DELAYS, 'not bounded'),
    failures: setting('Nodes that fail', FAILURES, 'stop'),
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
  question: (assumptions) => {
    const rightAnswer = answerFor(isSafe(assumptions), isLive(assumptions));
    // Figure 2's Raft isn't safe without its disk, any more than Paxos is.
    const rejoins = assumptions.algorithm === 'Raft' && assumptions.failures === 'come back empty';
    return {
      setup: `${RULES[assumptions.algorithm]} ${DELAY_TEXTS[assumptions.delays]} ${FAILURE_TEXTS[assumptions.failures]}${rejoins ? ' Unlike in plain Raft, they then no longer vote.' : ''}`,
      question: 'Which promise does it always keep?',
      answers: ANSWERS.map((text) => (text === rightAnswer ? markedRight(text) : text)),
    };
  },
  briefing,
  group: { specialRoles: 1 },
  choices: { opinion: YES_OR_NO },
  steps: [
    {
      label: `Your devices try it ${TOTAL_RUNS} times in a simulator`,
      progress: (players) => totalOf(players, 'runCount') / TOTAL_RUNS,
      until: (players) =>
        players.every(
          ({ reported, indexInGroup, group }) =>
            reported.opinion !== undefined && (reported.runCount ?? 0) >= runQuotaOf(indexInGroup, group.length),
        ),
    },
  ],
  look: {
    ...pictures,
    // The number that the projector shows during the round, and its label. It has nothing to do with liveness.
    live: (players) => [totalReported(players, 'runCount'), 'runs simulated'],
    role: ({ reported, indexInGroup, group }) => ({
      title: 'A simulator',
      text:
        reported.opinion === undefined
          ? 'Suppose that nothing bad happens in any of your runs. Does that prove that it never can?'
          : `Your device has simulated ${reported.runCount ?? 0} of its ${runQuotaOf(indexInGroup, group.length)} runs.`,
    }),
  },
  hasEarlyResult: (players) => totalOf(players, 'runCount') > 0,
  slides: { analyse, tell, tellOne },
  concept,
  measures: {
    safe: {
      label: 'Runs that stayed safe',
      theory: (assumptions) => (isSafe(assumptions) ? 1 : null),
      studentCodeLimits: (assumptions) => (isSafe(assumptions) ? { minMean: 1 } : {}),
      share: runFlagsOf('safeRunCount'),
    },
    live: {
      label: 'Runs that finished in time',
      theory: (assumptions) => (isLive(assumptions) ? 1 : null),
      studentCodeLimits: (assumptions) => (isLive(assumptions) ? { minMean: 1 } : {}),
      share: runFlagsOf('liveRunCount'),
    },
  },
  chart: { kind: 'table', rowSetting: 'algorithm', columnSettings: ['delays', 'failures'] },
  explanation:
    'Safety means that nothing bad ever happens, and liveness that something good eventually does. Which of them an algorithm guarantees depends on the system model. In an asynchronous system, a working node can seem dead, so the others may start over for ever. To show that, the simulator delays the messages on each link most of the time, by up to 15 seconds, and a run that misses its deadline counts as stuck.',
});

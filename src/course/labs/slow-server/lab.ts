import {
  hasAllMembers,
  sumOf,
  settingWithDefault,
  trueOutOf,
  markedRight,
  answerTextOf,
  type PlayerGroup,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import {
  RETRY_POLICIES,
  TIMEOUT_MS,
  QUEUE_CAPACITY,
  SPIKE,
  ROUND_SECONDS,
  MEAN_WORK_MS,
  WORKERS,
  type LabTypes,
} from './calls.ts';
import { FINAL_SECONDS, queues } from './queues.ts';
import { concept, story, replySecondsOf, labels, LOADS, unlimitedQueueSeconds } from './story.ts';

/**
 * The lab ‘The slow server’: how waiting grows with load, and how retries keep a server overloaded after a load spike.
 * A group's first player is the server, and the others are callers. `queues.ts` has the protocol. The setting `callers`
 * is their retry policy: with 'wait', nobody times out, and there's no spike. With `refuses`, the server sheds load.
 */

type Settings = LabTypes['settings'];

const MEAN_WORK_S = MEAN_WORK_MS / 1_000;

const RECOVERS_SOON = 'After some seconds';

const secondsText = (seconds: number) => `${Number(seconds.toFixed(1))} s`;
const percent = (share: number) => `${Math.round(100 * share)}%`;

const meanReplySeconds = ([server]: PlayerGroup<LabTypes>) => sumOf(replySecondsOf(server)) / WORKERS;
const refusedShareOf = ([{ reported }]: PlayerGroup<LabTypes>) =>
  reported.refusedCount ? reported.refusedCount / (reported.refusedCount + reported.servedCount!) : 0;
/** The share of the replies in the round's last seconds that came after their callers' timeout. */
const lateShareOf = ([{ reported }]: PlayerGroup<LabTypes>) =>
  reported.finalReplyCount ? reported.lateReplyCount! / reported.finalReplyCount : 0;
/** How likely a call is to find 0, 1, 2 … others in its queue, compared with finding none. */
const queueLengthWeights = (load: number, maxLength: number) =>
  Array.from({ length: maxLength + 1 }, (_, callsAhead) => load ** callsAhead);

/** How long a reply takes in theory: an M/M/1 queue, or M/M/1/K if calls are refused. */
const expectedReplySeconds = ({ load, refuses }: Settings) => {
  const weights = queueLengthWeights(load, QUEUE_CAPACITY - 1);
  const callsToWaitFor = sumOf(weights.map((weight, callsAhead) => weight * (callsAhead + 1))) / sumOf(weights);
  return refuses ? MEAN_WORK_S * callsToWaitFor : unlimitedQueueSeconds(load);
};
/** The share of calls that find their queue full, in theory. */
const expectedRefusedShare = (load: number) => load ** QUEUE_CAPACITY / sumOf(queueLengthWeights(load, QUEUE_CAPACITY));

/** Whether retries alone are enough to keep the server too busy, so that every reply comes too late. */
const staysOverloaded = ({ load, callers, refuses }: Settings) =>
  !refuses && (1 + RETRY_POLICIES[callers].retriesPerCall) * load > 1;

const retriesText = (callers: Settings['callers']) => `up to ${RETRY_POLICIES[callers].maxAttempts - 1} times`;

const RETRY_TEXTS: { readonly [retryRule in Settings['callers']]: string } = {
  wait: 'go on waiting',
  'ask again at once': `call again at once, ${retriesText('ask again at once')}`,
  'ask again later': `call again ${retriesText('ask again later')}, and wait longer each time`,
  'seldom ask again': `may call again, but only for ${percent(RETRY_POLICIES['seldom ask again'].retriesPerCall)} of your calls`,
};

const question = (settings: Settings): Question => {
  const { load, callers, refuses } = settings;
  const refusal = `The server refuses a call if ${QUEUE_CAPACITY} others are already in its queue.`;
  const markRight = (correct: string, ...answers: readonly string[]) =>
    answers.map((text) => (text === correct ? markedRight(text) : text));
  if (callers !== 'wait') {
    const spike = `For ${SPIKE.endS - SPIKE.startS} seconds, you all call ${SPIKE.factor} times as often, and then as before.`;
    const retryRule = `If you get no reply within ${TIMEOUT_MS / 1_000} seconds, you ${RETRY_TEXTS[callers]}.`;
    return {
      setup: [`The server is ${percent(load)} busy.`, spike, retryRule, ...(refuses ? [refusal] : [])].join(' '),
      question: 'When are replies quick again?',
      answers: markRight(staysOverloaded(settings) ? 'Never' : RECOVERS_SOON, 'At once', RECOVERS_SOON, 'Never'),
    };
  }
  if (refuses)
    return {
      setup: `You all call one server, which is ${percent(load)} busy. To keep waiting short, it has a limit now. ${refusal}`,
      question: 'How many calls does it refuse?',
      answers: [markedRight(percent(expectedRefusedShare(load))), '25%', '50%', '75%'],
    };
  return {
    setup: `You all call one server. ${load === 0.5 ? `Each call is ${MEAN_WORK_S} seconds of work.` : `When it is 50% busy, a reply takes ${2 * MEAN_WORK_S} seconds on average.`}`,
    question: `About how long does a reply take when the server is ${percent(load)} busy?`,
    answers: markRight(secondsText(expectedReplySeconds(settings)), '0.4 s', '0.5 s', '1 s', '4 s'),
  };
};

const hasReachedSecond =
  (second: number) =>
  ([server]: PlayerGroup<LabTypes>) =>
    (server.reported.elapsedS ?? 0) >= second;

export default {
  name: 'slow-server',
  title: 'The slow server',
  protocol: queues,
  settings: {
    load: settingWithDefault('How busy the server is', LOADS, 0.95),
    callers: settingWithDefault(
      'Callers without a reply',
      ['wait', 'ask again at once', 'ask again later', 'seldom ask again'],
      'wait',
    ),
    refuses: settingWithDefault('The server refuses calls when queues are full', [false, true], false),
  },
  variants: {
    '80% busy': { load: 0.8 },
    'The server refuses calls when queues are full': { refuses: true },
    'A load spike, and you retry at once': { load: 0.5, callers: 'ask again at once' },
    'A load spike, and you wait before you retry': { load: 0.5, callers: 'ask again later' },
    'A load spike, and you rarely retry': { load: 0.5, callers: 'seldom ask again' },
    'A load spike, and the server refuses calls': { load: 0.5, callers: 'ask again at once', refuses: true },
  },
  question,

  // The round starts over if a caller leaves, because the server would be less busy than the question says.
  needsEverybody: true,

  script: ({ callers }) => [
    ...(callers === 'wait'
      ? []
      : [
          { label: 'The server has time to spare', until: hasReachedSecond(SPIKE.startS) },
          { label: `Everyone calls ${SPIKE.factor} times as often`, until: hasReachedSecond(SPIKE.endS) },
        ]),
    {
      label: callers === 'wait' ? 'Everyone calls the server' : 'Everyone calls as often as before',
      // The server only reports `servedCount` when the round is over.
      until: ([server]) => server.reported.servedCount !== undefined,
      progress: ([server]) => (server.reported.elapsedS ?? 0) / ROUND_SECONDS,
    },
  ],
  live: ([server]) => [server.reported.pendingCount ?? 0, 'calls at the server'],
  role: ({ indexInGroup, reported }) => {
    // `lastReplyMs` is 0 before the first reply, and null if the last call timed out or was refused.
    const { pendingCount = 0, lastReplyMs = 0 } = reported;
    if (indexInGroup === 0)
      return { title: 'The server', text: `Your ${WORKERS} workers have ${pendingCount} calls to do.` };
    const lastReplyText =
      lastReplyMs === null
        ? 'Your last call got no reply in time'
        : `Your last reply took ${secondsText(lastReplyMs / 1_000)}`;
    return { title: 'A caller', text: lastReplyMs === 0 ? 'You keep calling the server.' : `${lastReplyText}.` };
  },
  // What the projector draws on a node: a short text, or a red dot.
  badge: ({ pendingCount, lastReplyMs }) => {
    if (lastReplyMs === undefined) return pendingCount === undefined ? null : `${pendingCount}`;
    if (lastReplyMs === 0) return null;
    return lastReplyMs === null ? 'red' : secondsText(lastReplyMs / 1_000);
  },
  result: ([players], { load, refuses }) => {
    if (players[0].reported.finalReplyCount)
      return `${ROUND_SECONDS - FINAL_SECONDS - SPIKE.endS} seconds after the load spike, ${lateShareOf(players) > 0.5 ? `${percent(lateShareOf(players))} of the replies still came too late` : `${percent(1 - lateShareOf(players))} of the replies came in time again`}.`;
    if (replySecondsOf(players[0]).length === 0) return 'The server was still busy.';
    const refusals =
      refusedShareOf(players) > 0 ? ` The server refused ${percent(refusedShareOf(players))} of the calls.` : '';
    const theory = refuses ? '' : ` Theory says ${Number(unlimitedQueueSeconds(load).toFixed(1))}.`;
    return `In this round, a reply took ${meanReplySeconds(players).toFixed(1)} seconds on average.${theory}${refusals}`;
  },
  // Which of the question's answers came true. If they're numbers, it's the nearest to what was measured.
  outcome: ([players], settings) => {
    if (settings.callers !== 'wait') return lateShareOf(players) > 0.5 ? 'Never' : RECOVERS_SOON;
    const measured = settings.refuses ? 100 * refusedShareOf(players) : meanReplySeconds(players);
    const distance = (text: string) => Math.abs(parseFloat(text) - measured);
    return question(settings)
      .answers.map(answerTextOf)
      .sort((a, b) => distance(a) - distance(b))[0]!;
  },
  story,
  labels,
  concept,
  personalResult: ({ indexInGroup, reported: { callCount = 0, replyCount = 0, servedCount = 0, refusedCount = 0 } }) =>
    indexInGroup === 0
      ? `You accepted ${servedCount} calls${refusedCount > 0 ? `, and refused ${refusedCount}` : ''}.`
      : `You called ${callCount} times, and got ${replyCount} replies.`,
  measures: {
    took: {
      label: 'Seconds until a reply',
      theory: (settings) => (settings.callers === 'wait' ? expectedReplySeconds(settings) : null),
      // If somebody has left, there are fewer calls.
      theoryApplies: hasAllMembers,
      mean: ([server]) => replySecondsOf(server),
    },
    refused: {
      label: 'Refused calls',
      share: ([{ reported }]) =>
        reported.refusedCount
          ? trueOutOf(reported.refusedCount, reported.refusedCount + reported.servedCount!)
          : undefined,
    },
    inVain: {
      label: 'Replies that came too late, at the end',
      theory: (settings) => (staysOverloaded(settings) ? 1 : null),
      theoryApplies: hasAllMembers,
      share: ([{ reported }]) => trueOutOf(reported.lateReplyCount ?? 0, reported.finalReplyCount ?? 0),
    },
  },
  explanation:
    'Calls come at random. If many come together, they queue, and a busy server has little time to catch up. Halve its spare time, and replies take twice as long. Retries add more work.',
} satisfies Lab<LabTypes>;

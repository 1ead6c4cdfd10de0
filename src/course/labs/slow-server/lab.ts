import {
  isComplete,
  sumOf,
  oneOf,
  outOf,
  right,
  textOf,
  type Group,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { HABITS, TIMEOUT_MS, PLACES, RUSH, SECONDS, WORK_MS, WORKERS, type LabTypes } from './calls.ts';
import { LAST_SECONDS, queues } from './queues.ts';
import { concept, story, timesOf, labels, LOADS, secondsAt } from './story.ts';

type Settings = LabTypes['settings'];

const WORK_S = WORK_MS / 1_000;

const SOON = 'After some seconds';

const inSeconds = (seconds: number) => `${Number(seconds.toFixed(1))} s`;
const percent = (share: number) => `${Math.round(100 * share)}%`;

const averageOf = ([server]: Group<LabTypes>) => sumOf(timesOf(server)) / WORKERS;
const refusedShareOf = ([{ reported }]: Group<LabTypes>) =>
  reported.refused ? reported.refused / (reported.refused + reported.served!) : 0;
const lateShareOf = ([{ reported }]: Group<LabTypes>) => (reported.last ? reported.inVain! / reported.last : 0);
/** How likely a call is to find 0, 1, 2 … others in its queue, compared with finding none. */
const queueLengthWeights = (load: number, most: number) =>
  Array.from({ length: most + 1 }, (_, before) => load ** before);

/** How long a reply takes in theory: an M/M/1 queue, or M/M/1/K if calls are refused. */
const secondsFor = ({ load, refuses }: Settings) => {
  const usual = queueLengthWeights(load, PLACES - 1);
  const callsToWaitFor = sumOf(usual.map((share, before) => share * (before + 1))) / sumOf(usual);
  return refuses ? WORK_S * callsToWaitFor : secondsAt(load);
};
const refusedAt = (load: number) => load ** PLACES / sumOf(queueLengthWeights(load, PLACES));

/** Whether retries alone are enough to keep the server too busy, so that every reply comes too late. */
const staysBusy = ({ load, callers, refuses }: Settings) => !refuses && (1 + HABITS[callers].allows) * load > 1;

const retries = (callers: Settings['callers']) => `up to ${HABITS[callers].attempts - 1} times`;

const HABIT_TEXTS: { readonly [habit in Settings['callers']]: string } = {
  wait: 'go on waiting',
  'ask again at once': `call again at once, ${retries('ask again at once')}`,
  'ask again later': `call again ${retries('ask again later')}, and wait longer each time`,
  'seldom ask again': `may call again, but only for ${percent(HABITS['seldom ask again'].allows)} of your calls`,
};

const question = (settings: Settings): Question => {
  const { load, callers, refuses } = settings;
  const refusal = `The server refuses a call if ${PLACES} others are already in its queue.`;
  const choose = (correct: string, ...answers: readonly string[]) =>
    answers.map((text) => (text === correct ? right(text) : text));
  if (callers !== 'wait') {
    const spike = `For ${RUSH.to - RUSH.from} seconds, you all call ${RUSH.times} times as often, and then as before.`;
    const habit = `If you get no reply within ${TIMEOUT_MS / 1_000} seconds, you ${HABIT_TEXTS[callers]}.`;
    return {
      setup: [`The server is ${percent(load)} busy.`, spike, habit, ...(refuses ? [refusal] : [])].join(' '),
      question: 'When are replies quick again?',
      answers: choose(staysBusy(settings) ? 'Never' : SOON, 'At once', SOON, 'Never'),
    };
  }
  if (refuses)
    return {
      setup: `You all call one server, which is ${percent(load)} busy. To keep waiting short, it has a limit now. ${refusal}`,
      question: 'How many calls does it refuse?',
      answers: [right(percent(refusedAt(load))), '25%', '50%', '75%'],
    };
  return {
    setup: `You all call one server. ${load === 0.5 ? `Each call is ${WORK_S} seconds of work.` : `When it is 50% busy, a reply takes ${2 * WORK_S} seconds on average.`}`,
    question: `About how long does a reply take when the server is ${percent(load)} busy?`,
    answers: choose(inSeconds(secondsFor(settings)), '0.4 s', '0.5 s', '1 s', '4 s'),
  };
};

const isAt =
  (second: number) =>
  ([server]: Group<LabTypes>) =>
    (server.reported.second ?? 0) >= second;

export default {
  name: 'slow-server',
  title: 'The slow server',
  protocol: queues,
  settings: {
    load: oneOf('How busy the server is', LOADS, 0.95),
    callers: oneOf(
      'Callers without a reply',
      ['wait', 'ask again at once', 'ask again later', 'seldom ask again'],
      'wait',
    ),
    refuses: oneOf('The server refuses calls when queues are full', [false, true], false),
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

  // With fewer callers, the server is less busy than the question says.
  needsEverybody: true,

  script: ({ callers }) => [
    ...(callers === 'wait'
      ? []
      : [
          { label: 'The server has time to spare', until: isAt(RUSH.from) },
          { label: `Everyone calls ${RUSH.times} times as often`, until: isAt(RUSH.to) },
        ]),
    {
      label: callers === 'wait' ? 'Everyone calls the server' : 'Everyone calls as often as before',
      until: ([server]) => server.reported.served !== undefined,
      howFar: ([server]) => (server.reported.second ?? 0) / SECONDS,
    },
  ],
  live: ([server]) => [server.reported.waiting ?? 0, 'calls at the server'],
  role: ({ place, reported }) => {
    const { waiting = 0, newestMs = 0 } = reported;
    if (place === 0) return { title: 'The server', text: `Your ${WORKERS} workers have ${waiting} calls to do.` };
    const newest =
      newestMs === null ? 'Your last call got no reply in time' : `Your last reply took ${inSeconds(newestMs / 1_000)}`;
    return { title: 'A caller', text: newestMs === 0 ? 'You keep calling the server.' : `${newest}.` };
  },
  badge: ({ waiting, newestMs }) => {
    if (newestMs === undefined) return waiting === undefined ? null : `${waiting}`;
    if (newestMs === 0) return null;
    return newestMs === null ? 'red' : inSeconds(newestMs / 1_000);
  },
  result: ([all], { load, refuses }) => {
    if (all[0].reported.last)
      return `${SECONDS - LAST_SECONDS - RUSH.to} seconds after the load spike, ${lateShareOf(all) > 0.5 ? `${percent(lateShareOf(all))} of the replies still came too late` : `${percent(1 - lateShareOf(all))} of the replies came in time again`}.`;
    if (timesOf(all[0]).length === 0) return 'The server was still busy.';
    const refusals = refusedShareOf(all) > 0 ? ` The server refused ${percent(refusedShareOf(all))} of the calls.` : '';
    const theory = refuses ? '' : ` Theory says ${Number(secondsAt(load).toFixed(1))}.`;
    return `In this round, a reply took ${averageOf(all).toFixed(1)} seconds on average.${theory}${refusals}`;
  },
  outcome: ([all], settings) => {
    if (settings.callers !== 'wait') return lateShareOf(all) > 0.5 ? 'Never' : SOON;
    const seen = settings.refuses ? 100 * refusedShareOf(all) : averageOf(all);
    const distance = (text: string) => Math.abs(parseFloat(text) - seen);
    return question(settings)
      .answers.map(textOf)
      .sort((a, b) => distance(a) - distance(b))[0]!;
  },
  story,
  labels,
  concept,
  personalResult: ({ place, reported: { calls = 0, answers = 0, served = 0, refused = 0 } }) =>
    place === 0
      ? `You accepted ${served} calls${refused > 0 ? `, and refused ${refused}` : ''}.`
      : `You called ${calls} times, and got ${answers} replies.`,
  measures: {
    took: {
      label: 'Seconds until a reply',
      theory: (settings) => (settings.callers === 'wait' ? secondsFor(settings) : null),
      // If somebody has left, there are fewer calls.
      covers: isComplete,
      mean: ([server]) => timesOf(server),
    },
    refused: {
      label: 'Refused calls',
      share: ([{ reported }]) =>
        reported.refused ? outOf(reported.refused, reported.refused + reported.served!) : undefined,
    },
    inVain: {
      label: 'Replies that came too late, at the end',
      theory: (settings) => (staysBusy(settings) ? 1 : null),
      covers: isComplete,
      share: ([{ reported }]) => outOf(reported.inVain ?? 0, reported.last ?? 0),
    },
  },
  explanation:
    'Calls come at random. If many come together, they queue, and a busy server has little time to catch up. Halve its spare time, and replies take twice as long. Retries add more work.',
} satisfies Lab<LabTypes>;

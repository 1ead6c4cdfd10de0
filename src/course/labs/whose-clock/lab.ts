import { MS_A_DAY_PER_PPM } from '../../../node/clocks/clock-sync.ts';
import {
  meanOf,
  type PlayerGroup,
  type Lab,
  settingWithDefault,
  type Question,
  markedRight,
  type PlayerView,
  answerTextOf,
  youOrYourNode,
} from '../../../lesson/lab-kit/lab.ts';
import { clocks, SET_BACK_MS, REPLY_DELAY_MS, type LabTypes, WATCH_SECONDS } from './clocks.ts';
import { concept, offsetErrorMs, msText, secondsText, story, askersWithDrift, labels } from './story.ts';

/**
 * The lab ‘Whose clock is right?’, whose nodes run NTP in `clocks.ts`. The first node is the time server. The others
 * ask it for the time, and the setting `measures` says what they find out: their offset, a duration, or their drift. An
 * asker's `offsetErrorMs` is the difference between the offsets that it finds with quick replies and with delayed ones.
 */

type Quantity = LabTypes['settings']['measures'];

const askersOf = ([, ...askers]: PlayerGroup<LabTypes>) => askers;
const haveAllReported = (all: PlayerGroup<LabTypes>, field: keyof LabTypes['reported']) =>
  askersOf(all).every(({ reported }) => reported[field] !== undefined);

const offsetErrorsMs = (all: PlayerGroup<LabTypes>) => askersOf(all).flatMap((self) => offsetErrorMs(self) ?? []);
const wallClockLossMs = ({ reported: { wallClockElapsedMs, monotonicElapsedMs } }: PlayerView<LabTypes>) =>
  wallClockElapsedMs === undefined || monotonicElapsedMs === undefined
    ? undefined
    : monotonicElapsedMs - wallClockElapsedMs;

const wallClockDurationsMs = (all: PlayerGroup<LabTypes>) =>
  askersOf(all).flatMap(({ reported }) => reported.wallClockElapsedMs ?? []);

const perDayText = (ppm: number) => `${secondsText(Math.abs(ppm) * MS_A_DAY_PER_PPM)} seconds a day`;
const driftText = ({ ppm = 0, errorPpm = 0 }: Partial<LabTypes['reported']>) =>
  `${ppm < 0 ? 'lose' : 'gain'} ${perDayText(ppm)}, give or take ${secondsText(errorPpm * MS_A_DAY_PER_PPM)}`;

/** Roughly how long a delayed reply takes, rounded for the answers that the class chooses from. */
const SLOW_REPLY_MS = 500;

const QUESTIONS: { readonly [measures in Quantity]: Question } = {
  'how wrong it is': {
    setup: `You ask another clock for the time. The reply takes ${REPLY_DELAY_MS} ms longer than the question.`,
    question: 'By how much do you misjudge your own clock?',
    answers: ['0 ms', msText(REPLY_DELAY_MS / 4), markedRight(msText(REPLY_DELAY_MS / 2)), msText(REPLY_DELAY_MS)],
  },
  'how long it takes': {
    setup: `You ask for the time. The reply comes after about half a second. Meanwhile, somebody sets your clock back by ${SET_BACK_MS / 1_000} second.`,
    question: 'How long did it take, according to your clock?',
    answers: [
      markedRight(`${secondsText(SLOW_REPLY_MS - SET_BACK_MS)} s`),
      '0 s',
      `${secondsText(SLOW_REPLY_MS)} s`,
      `${secondsText(SLOW_REPLY_MS + SET_BACK_MS)} s`,
    ],
  },
  'how fast it runs': {
    setup: `Even good clocks gain or lose a few seconds a day. You each compare yours with another clock for ${WATCH_SECONDS} seconds.`,
    question: 'Who can tell whose clock runs faster?',
    answers: ['All of you', 'Some of you', markedRight('None of you')],
  },
};

export default {
  name: 'whose-clock',
  title: 'Whose clock is right?',
  protocol: clocks,
  settings: {
    measures: settingWithDefault(
      'What you measure about your clock',
      ['how wrong it is', 'how long it takes', 'how fast it runs'],
      'how wrong it is',
    ),
  },
  variants: {
    'Somebody sets your clock back': { measures: 'how long it takes' },
    'Your devices: whose clock runs faster?': { measures: 'how fast it runs' },
  },
  question: ({ measures }) => QUESTIONS[measures],
  // Once all have measured with quick replies, the server's replies are delayed.
  links: (all, { measures }) =>
    measures !== 'how fast it runs' && haveAllReported(all, 'quickOffsetMs')
      ? askersOf(all).map(({ id }) => ({ from: all[0].id, to: id, latencyMs: REPLY_DELAY_MS }))
      : [],
  choices: {
    // An asker chooses whether it sets its clock by the offset that it has measured.
    sets: {
      label: (adjusts) => (adjusts ? 'Adjust my clock' : 'Leave my clock alone'),
      simulatedChoice: (_from, random) => random() < 0.5,
    },
  },
  script: ({ measures }) => [
    { label: 'Everyone asks for the time', until: (all) => haveAllReported(all, 'quickOffsetMs') },
    ...{
      'how wrong it is': [
        {
          label: `Replies take ${REPLY_DELAY_MS} ms longer`,
          until: (all: PlayerGroup<LabTypes>) => haveAllReported(all, 'slowOffsetMs'),
        },
        {
          label: 'Do you adjust your clock?',
          until: (all: PlayerGroup<LabTypes>) => haveAllReported(all, 'adjustsClock'),
        },
      ],
      'how long it takes': [
        {
          label: 'Clocks are set back while you measure',
          until: (all: PlayerGroup<LabTypes>) => haveAllReported(all, 'wallClockElapsedMs'),
        },
      ],
      'how fast it runs': [
        {
          label: `Everyone compares clocks for ${WATCH_SECONDS} seconds`,
          until: (all: PlayerGroup<LabTypes>) =>
            askersOf(all).every(({ reported }) => reported.watchedSeconds === WATCH_SECONDS),
        },
      ],
    }[measures],
  ],
  // The count that the projector shows during the round, and its caption.
  live: (all) => [
    all.filter(({ reported }) => (reported.quickOffsetMs ?? reported.wallClockElapsedMs ?? reported.ppm) !== undefined)
      .length,
    'clocks measured',
  ],
  role: ({ indexInGroup, reported }) => {
    if (indexInGroup === 0) return { title: 'The other clock', text: 'Everyone asks you for the time.' };
    const offsetMs = reported.slowOffsetMs ?? reported.quickOffsetMs;
    const title = 'An asker';
    if (offsetMs === undefined) return { title, text: 'You ask another clock for the time.' };
    return {
      title,
      text:
        reported.ppm === undefined
          ? `Your clock seems to be ${msText(Math.abs(offsetMs))} ${offsetMs < 0 ? 'fast' : 'slow'}.`
          : `The other clock seems to ${driftText(reported)}.`,
    };
  },
  badge: ({ adjustsClock }) => (adjustsClock === undefined ? null : adjustsClock ? 'red' : 'green'),
  // Whether there's a result if the teacher ends the round now.
  hasEarlyResult: (all) => wallClockDurationsMs(all).length + offsetErrorsMs(all).length > 0,
  result: ([all], { measures }) => {
    if (measures !== 'how fast it runs' && wallClockDurationsMs(all).length + offsetErrorsMs(all).length === 0)
      return 'Nobody had their result yet.';
    if (measures === 'how long it takes')
      return `According to clocks that were set back, a reply took ${secondsText(meanOf(wallClockDurationsMs(all)))} seconds.`;
    if (measures === 'how fast it runs') {
      // A drift only counts if it's larger than its error.
      const driftingAskers = askersWithDrift(all);
      if (driftingAskers.length === 0)
        return `After ${WATCH_SECONDS} seconds, none of you could tell whose clock runs faster.`;
      const largestPpm = Math.max(...driftingAskers.map(({ reported }) => Math.abs(reported.ppm!)));
      return `${driftingAskers.length} of you could tell whose clock runs faster. The largest difference was ${perDayText(largestPpm)}.`;
    }

    return `Replies took ${REPLY_DELAY_MS} ms longer than questions, so you misjudged your clocks by ${msText(meanOf(offsetErrorsMs(all)))}.`;
  },
  outcome: ([all], { measures }) => {
    // Picks the question's answer that is closest to what the class has measured.
    const answerTexts = QUESTIONS[measures].answers.map(answerTextOf);
    if (measures === 'how fast it runs') {
      const driftingCount = askersWithDrift(all).length;
      // The answers are ‘All of you’, ‘Some of you’ and ‘None of you’.
      return answerTexts[driftingCount === 0 ? 2 : driftingCount < askersOf(all).length ? 1 : 0]!;
    }
    const isClockSetBack = measures === 'how long it takes';
    const measured = isClockSetBack ? meanOf(wallClockDurationsMs(all)) / 1_000 : meanOf(offsetErrorsMs(all));
    const distanceTo = (text: string) => Math.abs(parseFloat(text.replace('−', '-')) - measured);
    return answerTexts.sort((a, b) => distanceTo(a) - distanceTo(b))[0]!;
  },
  story,
  pictureFootnote: ([all], _shown, { measures }) =>
    measures === 'how wrong it is'
      ? `The picture shows 1 of the ${offsetErrorsMs(all).length} askers. With replies ${REPLY_DELAY_MS} ms slower, you were ${msText(meanOf(offsetErrorsMs(all)))} off on average.`
      : null,
  labels,
  concept,
  personalResult: (self) => {
    const { indexInGroup, reported } = self;
    if (indexInGroup === 0) return 'You told everyone the time.';
    if (reported.wallClockElapsedMs !== undefined)
      return `According to your clock, the reply took ${secondsText(reported.wallClockElapsedMs)} seconds. It really took ${secondsText(reported.monotonicElapsedMs ?? 0)}.`;
    if (reported.ppm !== undefined)
      return `You compared clocks for ${WATCH_SECONDS} seconds. The other one seemed to ${driftText(reported)}.`;
    const errorMs = offsetErrorMs(self);
    if (errorMs === undefined) return null;
    return reported.adjustsClock
      ? `You misjudged your clock by ${msText(errorMs)}, adjusted it, and made it wrong.`
      : `${youOrYourNode(self, 'sets')} misjudged your clock by ${msText(errorMs)}, but left it alone.`;
  },
  // The lab's statistics, which have nothing to do with the setting of the same name.
  measures: {
    error: {
      label: 'Milliseconds by which you misjudged your clocks',
      theory: ({ measures }) => (measures === 'how wrong it is' ? REPLY_DELAY_MS / 2 : null),
      mean: offsetErrorsMs,
    },
    bound: {
      label: 'Half of the round trip, in milliseconds',
      mean: (all) => askersOf(all).flatMap(({ reported }) => reported.errorBoundMs ?? []),
    },
    sure: {
      label: 'Clocks that may run equally fast',
      share: (all) =>
        askersOf(all).flatMap(({ reported: { ppm, errorPpm } }) =>
          ppm === undefined ? [] : Math.abs(ppm) <= errorPpm!,
        ),
    },
    lost: {
      label: 'Milliseconds missing on the clock',
      theory: ({ measures }) => (measures === 'how long it takes' ? SET_BACK_MS : null),
      mean: (all) => askersOf(all).flatMap((self) => wallClockLossMs(self) ?? []),
    },
  },
  explanation:
    'You can measure the round trip, but not how it divides, so you can be off by half of it. To time things, use a monotonic clock, which nobody sets.',
} satisfies Lab<LabTypes>;

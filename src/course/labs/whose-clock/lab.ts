import { MS_A_DAY_PER_PPM } from '../../../node/clocks/clock-sync.ts';
import {
  meanOf,
  type Group,
  type Lab,
  oneOf,
  type Question,
  right,
  type PlayerView,
  textOf,
} from '../../../lesson/lab-kit/lab.ts';
import { clocks, SET_BACK_MS, SLOWER_MS, type LabTypes, WATCH_SECONDS } from './clocks.ts';
import { concept, errorOf, ms, seconds, story, sureOf, labels } from './story.ts';

type Asked = LabTypes['settings']['measures'];

const askersOf = ([, ...askers]: Group<LabTypes>) => askers;
const haveAll = (all: Group<LabTypes>, field: keyof LabTypes['reported']) =>
  askersOf(all).every(({ reported }) => reported[field] !== undefined);

const errorsOf = (all: Group<LabTypes>) => askersOf(all).flatMap((self) => errorOf(self) ?? []);
/** How many milliseconds less the wall clock has measured than the monotonic one. */
const lostOf = ({ reported: { byWall, byMonotonic } }: PlayerView<LabTypes>) =>
  byWall === undefined || byMonotonic === undefined ? undefined : byMonotonic - byWall;

const wallTimesOf = (all: Group<LabTypes>) => askersOf(all).flatMap(({ reported }) => reported.byWall ?? []);

const perDayText = (ppm: number) => `${seconds(Math.abs(ppm) * MS_A_DAY_PER_PPM)} seconds a day`;
const drift = ({ ppm = 0, errorPpm = 0 }: Partial<LabTypes['reported']>) =>
  `${ppm < 0 ? 'lose' : 'gain'} ${perDayText(ppm)}, give or take ${seconds(errorPpm * MS_A_DAY_PER_PPM)}`;

/** How long a slow reply really takes. */
const SLOW_REPLY_MS = 500;

const QUESTIONS: { readonly [asked in Asked]: Question } = {
  'how wrong it is': {
    setup: `You ask another clock for the time. The reply takes ${SLOWER_MS} ms longer than the question.`,
    question: 'By how much do you misjudge your own clock?',
    answers: ['0 ms', ms(SLOWER_MS / 4), right(ms(SLOWER_MS / 2)), ms(SLOWER_MS)],
  },
  'how long it takes': {
    setup: `You ask for the time. The reply comes after about half a second. Meanwhile, somebody sets your clock back by ${SET_BACK_MS / 1_000} second.`,
    question: 'How long did it take, according to your clock?',
    answers: [
      right(`${seconds(SLOW_REPLY_MS - SET_BACK_MS)} s`),
      '0 s',
      `${seconds(SLOW_REPLY_MS)} s`,
      `${seconds(SLOW_REPLY_MS + SET_BACK_MS)} s`,
    ],
  },
  'how fast it runs': {
    setup: `Even good clocks gain or lose a few seconds a day. You each compare yours with another clock for ${WATCH_SECONDS} seconds.`,
    question: 'Who can tell whose clock runs faster?',
    answers: ['All of you', 'Some of you', right('None of you')],
  },
};

export default {
  name: 'whose-clock',
  title: 'Whose clock is right?',
  protocol: clocks,
  settings: {
    measures: oneOf(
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
  links: (all, { measures }) =>
    measures !== 'how fast it runs' && haveAll(all, 'before')
      ? askersOf(all).map(({ id }) => ({ from: all[0].id, to: id, latencyMs: SLOWER_MS }))
      : [],
  choices: {
    sets: {
      label: (yes) => (yes ? 'Adjust my clock' : 'Leave my clock alone'),
      classmate: (_from, random) => random() < 0.5,
    },
  },
  script: ({ measures }) => [
    { label: 'Everyone asks for the time', until: (all) => haveAll(all, 'before') },
    ...{
      'how wrong it is': [
        {
          label: `Replies take ${SLOWER_MS} ms longer`,
          until: (all: Group<LabTypes>) => haveAll(all, 'after'),
        },
        {
          label: 'Do you adjust your clock?',
          until: (all: Group<LabTypes>) => haveAll(all, 'sets'),
        },
      ],
      'how long it takes': [
        {
          label: 'Clocks are set back while you measure',
          until: (all: Group<LabTypes>) => haveAll(all, 'byWall'),
        },
      ],
      'how fast it runs': [
        {
          label: `Everyone compares clocks for ${WATCH_SECONDS} seconds`,
          until: (all: Group<LabTypes>) => askersOf(all).every(({ reported }) => reported.watched === WATCH_SECONDS),
        },
      ],
    }[measures],
  ],
  live: (all) => [
    all.filter(({ reported }) => (reported.before ?? reported.byWall ?? reported.ppm) !== undefined).length,
    'clocks measured',
  ],
  role: ({ place, reported }) => {
    if (place === 0) return { title: 'The other clock', text: 'Everyone asks you for the time.' };
    const offset = reported.after ?? reported.before;
    const title = 'An asker';
    if (offset === undefined) return { title, text: 'You ask another clock for the time.' };
    return {
      title,
      text:
        reported.ppm === undefined
          ? `Your clock seems to be ${ms(Math.abs(offset))} ${offset < 0 ? 'fast' : 'slow'}.`
          : `The other clock seems to ${drift(reported)}.`,
    };
  },
  badge: ({ sets }) => (sets === undefined ? null : sets ? 'red' : 'green'),
  hasResult: (all) => wallTimesOf(all).length + errorsOf(all).length > 0,
  result: ([all], { measures }) => {
    if (measures !== 'how fast it runs' && wallTimesOf(all).length + errorsOf(all).length === 0)
      return 'Nobody had their result yet.';
    if (measures === 'how long it takes')
      return `According to clocks that were set back, a reply took ${seconds(meanOf(wallTimesOf(all)))} seconds.`;
    if (measures === 'how fast it runs') {
      const sure = sureOf(all);
      if (sure.length === 0) return `After ${WATCH_SECONDS} seconds, none of you could tell whose clock runs faster.`;
      const most = Math.max(...sure.map(({ reported }) => Math.abs(reported.ppm!)));
      return `${sure.length} of you could tell whose clock runs faster. The largest difference was ${perDayText(most)}.`;
    }

    return `Replies took ${SLOWER_MS} ms longer than questions, so you misjudged your clocks by ${ms(meanOf(errorsOf(all)))}.`;
  },
  outcome: ([all], { measures }) => {
    const texts = QUESTIONS[measures].answers.map(textOf);
    if (measures === 'how fast it runs') {
      const sure = sureOf(all).length;
      return texts[sure === 0 ? 2 : sure < askersOf(all).length ? 1 : 0]!;
    }
    const isStep = measures === 'how long it takes';
    const seen = isStep ? meanOf(wallTimesOf(all)) / 1_000 : meanOf(errorsOf(all));
    const off = (text: string) => Math.abs(parseFloat(text.replace('−', '-')) - seen);
    return texts.sort((a, b) => off(a) - off(b))[0]!;
  },
  story,
  leavesOut: ([all], _shown, { measures }) =>
    measures === 'how wrong it is'
      ? `The picture shows 1 of the ${errorsOf(all).length} askers. With replies ${SLOWER_MS} ms slower, you were ${ms(meanOf(errorsOf(all)))} off on average.`
      : null,
  labels,
  concept,
  personalResult: (self) => {
    const { place, reported } = self;
    if (place === 0) return 'You told everyone the time.';
    if (reported.byWall !== undefined)
      return `According to your clock, the reply took ${seconds(reported.byWall)} seconds. It really took ${seconds(reported.byMonotonic ?? 0)}.`;
    if (reported.ppm !== undefined)
      return `You compared clocks for ${WATCH_SECONDS} seconds. The other one seemed to ${drift(reported)}.`;
    const error = errorOf(self);
    if (error === undefined) return null;
    return reported.sets
      ? `You misjudged your clock by ${ms(error)}, adjusted it, and made it wrong.`
      : `You misjudged your clock by ${ms(error)}, but left it alone.`;
  },
  measures: {
    error: {
      label: 'Milliseconds by which you misjudged your clocks',
      theory: ({ measures }) => (measures === 'how wrong it is' ? SLOWER_MS / 2 : null),
      mean: errorsOf,
    },
    bound: {
      label: 'Half of the round trip, in milliseconds',
      mean: (all) => askersOf(all).flatMap(({ reported }) => reported.bound ?? []),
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
      mean: (all) => askersOf(all).flatMap((self) => lostOf(self) ?? []),
    },
  },
  explanation:
    'You can measure the round trip, but not how it divides, so you can be off by half of it. To time things, use a monotonic clock, which nobody sets.',
} satisfies Lab<LabTypes>;

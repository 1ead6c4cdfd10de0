import { boardScript, countText, haveMerged, linksWith, whileWriting } from '../../../lesson/lab-kit/board-lab.ts';
import { isComplete, oneOf, right, sumOf, type BoardFocus, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { goals, TAPS, tapsOf, type LabTypes } from './goals.ts';
import { concept, story } from './story.ts';

type Settings = LabTypes['settings'];

const LATENCY_MS = 1_000;
/** The share of messages that come twice. */
const DUPLICATE_SHARE = 0.5;

const ANSWERS = { fewer: 'No, fewer', same: 'Yes', more: 'No, more' };

const comeTwice = ({ messages }: Settings) => messages === 'come twice';
const eachOf = (all: Group<LabTypes>, field: 'added' | 'entries') => all.map(({ reported }) => reported[field] ?? 0);
const highestAdded = (all: Group<LabTypes>) => Math.max(...eachOf(all, 'added'));

/** Theory is about a class in which everybody taps, and nobody misses a message because of a reload. */
const isUndisturbed = (all: Group<LabTypes>) =>
  isComplete(all) &&
  all.every(({ downAt }) => downAt === null) &&
  sumOf(all.map(({ reported }) => reported.wrote?.length ?? 0)) === TAPS;

const COUNTER_ROW: BoardFocus['rows'][number] = {
  engine: 'yjs',
  name: 'A count for each phone',
  explains: { kept: 'Each of you only changes your own count. The score is their sum.' },
};

export default {
  name: 'count-the-goals',
  title: 'Count the goals',
  protocol: goals,
  uses: { board: true },
  moreEngines: ['yjs'],
  focus: (settings) =>
    comeTwice(settings)
      ? { rows: [COUNTER_ROW], openingEdits: 1, isBelowDiagram: true }
      : {
          rows: [
            {
              engine: 'lww',
              name: 'One number',
              calls: { lost: 'Taps were lost' },
              explains: {
                lost: 'Each colour is one person’s taps. Those that are struck out were overwritten by somebody who hadn’t got them yet.',
              },
            },
            COUNTER_ROW,
          ],
          openingEdits: 1,
        },
  settings: { messages: oneOf('Messages', ['are slow', 'come twice'], 'are slow') },
  variants: { 'You send ‘add 1’, and messages come twice': { messages: 'come twice' } },
  question: (settings) => {
    const correct = comeTwice(settings) ? ANSWERS.more : ANSWERS.fewer;
    return {
      setup: comeTwice(settings)
        ? `Together, you tap ${TAPS} times. Each tap sends a message to everybody, who adds 1 for it. Half of the messages arrive twice.`
        : `Together, you tap ${TAPS} times. Each tap reads the score on your phone, adds 1, and sends the new score to everybody. Messages take a second, and none is lost.`,
      question: `Will ${TAPS} taps make ${TAPS}?`,
      answers: [ANSWERS.same, ANSWERS.fewer, ANSWERS.more].map((text) => (text === correct ? right(text) : text)),
    };
  },
  links: (all, settings) =>
    comeTwice(settings)
      ? linksWith(all, () => ({ duplicate: DUPLICATE_SHARE }))
      : whileWriting(all, () => ({ latencyMs: LATENCY_MS })),
  choices: { goal: { label: () => 'Goal! +1', classmate: () => true } },
  script: (settings) => [
    ...boardScript<LabTypes>('Count your goals', 'The last messages arrive'),
    ...(comeTwice(settings)
      ? [
          {
            label: 'You compare your counts',
            until: (all: Group<LabTypes>) => all.every(({ reported }) => reported.hasSynced),
          },
        ]
      : []),
  ],
  live: (all) => [all.flatMap(({ reported }) => reported.wrote ?? []).length, 'taps so far'],
  role: ({ place, group, reported: { wrote = [], overwritten = 0, added = 0, isDone } }, settings) => ({
    title: 'A fan',
    text: `${isDone ? 'Done. You tapped' : 'You’ve tapped'} ${wrote.length} of ${countText(tapsOf(place, group.length), 'time')}.\nThe score on your phone: ${comeTwice(settings) ? added : overwritten}`,
  }),
  result: ([all], settings) => {
    const { taps = 0, overwritten = 0, counter = 0 } = all[0].reported;
    if (!comeTwice(settings))
      return `${countText(taps, 'tap')} made ${overwritten} in one shared number. Adding up each phone’s own count of its taps made ${counter}.`;
    const [lowest, highest] = [Math.min(...eachOf(all, 'entries')), Math.max(...eachOf(all, 'entries'))];
    return `${countText(taps, 'tap')} made up to ${highestAdded(all)} with ‘add 1’. Adding up each fan’s own count made ${lowest === highest ? `${lowest} on every phone` : `${lowest} to ${highest}`}.`;
  },
  outcome: ([all], settings) => {
    const { taps = 0, overwritten = 0 } = all[0].reported;
    const score = comeTwice(settings) ? highestAdded(all) : overwritten;
    return score === taps ? ANSWERS.same : score < taps ? ANSWERS.fewer : ANSWERS.more;
  },
  story,
  labels: { goal: ({ count }) => `my goal number ${count}`, total: ({ count }) => `I counted ${count}` },
  concept,
  personalResult: ({ reported: { wrote = [], added } }) => {
    if (added !== undefined) return `By adding 1 for each tap and message, your phone got to ${added}.`;
    return wrote.length === 0 ? null : `Your taps wrote these scores: ${wrote.join(', ')}.`;
  },
  properties: (settings) => [
    eventually('An entry for each node counts every tap once', (all) => {
      if (comeTwice(settings)) return !isUndisturbed(all) || eachOf(all, 'entries').every((sum) => sum === TAPS);
      return !haveMerged(all) || all[0].reported.counter === all[0].reported.taps;
    }),
  ],
  measures: {
    overwritten: {
      label: 'The score in one shared number',
      mean: ([{ reported }], settings) => (comeTwice(settings) ? undefined : (reported.overwritten ?? 0)),
    },
    added: {
      label: 'A phone’s score with ‘add 1’',
      // A node's own taps take no message.
      theory: (settings, size) => (comeTwice(settings) ? TAPS + DUPLICATE_SHARE * (TAPS - TAPS / size) : null),
      covers: isUndisturbed,
      mean: (all, settings) => (comeTwice(settings) ? eachOf(all, 'added') : undefined),
    },
    counter: {
      label: 'The score with a count for each phone',
      theory: () => TAPS,
      covers: isUndisturbed,
      mean: (all, settings) => (comeTwice(settings) ? eachOf(all, 'entries') : (all[0].reported.counter ?? 0)),
    },
  },
  chart: {
    kind: 'bars',
    label: 'The score',
    of: { overwritten: 'one number', added: '‘add 1’', counter: 'a count each' },
  },
  explanation:
    'If two of you read the same score and add 1, one goal is overwritten. Sending ‘add 1’ mends that, until a message comes twice. A count for each phone, a simple CRDT, survives both: nobody else writes yours, and hearing it again changes nothing.',
} satisfies Lab<LabTypes>;

import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  isComplete,
  anyOf,
  between,
  oneOf,
  right,
  type Group,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { CASH, COUNTING_MS, PAYS_EVERY_MS, snapshot, type LabTypes } from './snapshot.ts';
import { concept, missedBy, moneyOf, story, sumOf, totalOf, twiceBy, labels } from './story.ts';

type Settings = LabTypes['settings'];

/** How long a euro is on its way. If it took much longer, nodes would think that others have crashed. */
const TRAVELS_MS = 400;

/** A link's latency without any rule. */
const USUAL_MS = 30;
const SLOW_LINK = { latencyMs: TRAVELS_MS - USUAL_MS };

const ANSWERS = ['No', 'Yes, too low', 'Yes, too high', 'Yes, either way'] as const;

const TRUTH: { readonly [count in Settings['count']]: (typeof ANSWERS)[number] } = {
  'one by one': 'Yes, either way',
  'all at once': 'Yes, too low',
  'with marks': 'No',
};

const SETUPS: { readonly [count in Settings['count']]: string } = {
  'one by one': 'An inspector asks one of you after the other how much you have, and adds it up.',
  'all at once': 'An inspector asks all of you at the same moment how much you have, and adds it up.',
  'with marks': 'When an inspector counts your money, you send everyone a mark: ‘From now on, my euros don’t count.’',
};

const question = ({ count }: Settings): Question => ({
  setup: `You each have €${CASH}, and keep paying each other. ${SETUPS[count]}`,
  question: 'Everyone tells the truth. Can the sum be wrong?',
  answers: ANSWERS.map((answer) => (answer === TRUTH[count] ? right(answer) : answer)),
});

/** Theory is about random payments, not those that the class steers. With marks, they make no difference. */
const isUnsteered = (all: Group<LabTypes>, { count }: Settings) =>
  count === 'with marks' || all.every(({ reported }) => (reported.pays ?? 'anyone') === 'anyone');

/** How many euros are missed, and how many are counted twice, on average. */
function expected({ count }: Settings, size: number): { missed: number; twice: number } {
  if (count === 'with marks') return { missed: 0, twice: 0 };
  const gapMs = count === 'one by one' ? COUNTING_MS / (size - 1) : 0;
  // The inspector counts its own money first. Its questions take as long as a euro.
  const countedAt = Array.from({ length: size }, (_, place) => place && place * gapMs + TRAVELS_MS);
  // A euro is missed if it leaves before its payer is counted, and arrives after its payee was. This is how
  // long that's possible, for each pair of nodes. If it's negative, euros are counted twice for that time.
  const times = countedAt.flatMap((payer, a) =>
    countedAt.flatMap((payee, b) => (a === b ? [] : payer - (payee - TRAVELS_MS))),
  );
  const eurosIn = (all: readonly Milliseconds[]) => all.reduce((sum, ms) => sum + ms, 0) / PAYS_EVERY_MS / (size - 1);
  return {
    missed: eurosIn(times.filter((ms) => ms > 0)),
    twice: -eurosIn(times.filter((ms) => ms < 0)),
  };
}

export default {
  name: 'fool-the-inspector',
  title: 'Fool the inspector',
  protocol: snapshot,
  settings: {
    count: oneOf('How you’re counted', ['one by one', 'all at once', 'with marks'], 'one by one'),
  },
  variants: {
    'Everyone is asked at the same moment': { count: 'all at once' },
    'With marks: try to fool it now': { count: 'with marks' },
  },
  question,
  links: (all) => all.flatMap((a, i) => all.slice(i + 1).flatMap((b) => between(a.id, b.id, SLOW_LINK))),
  choices: {
    pays: {
      label: (pays) => `Pay ${pays}`,
      classmate: (from, random, { count }) => (count === 'with marks' ? anyOf(from, random) : 'anyone'),
    },
    count: { label: () => 'Count the money', classmate: () => true },
  },
  needsEverybody: true,
  script: () => [
    {
      label: 'Can you make money appear? Choose who gets your money',
      until: ([inspector]) => inspector.reported.counted !== undefined,
    },
    {
      label: 'The inspector adds up',
      until: (all) => (all[0].reported.sums ?? 0) >= all.length,
      howFar: (all) => (all[0].reported.sums ?? 0) / all.length,
    },
  ],
  live: (all) => [haveReported(all, 'counted'), 'have been counted'],
  role: ({ place, group, reported }, { count }) => {
    const { cash = CASH, counted, pays, sums = 0, total = 0 } = reported;
    const isCounted = counted !== undefined;
    if (place === 0)
      return {
        title: 'The inspector',
        text: isCounted
          ? `You’ve counted ${sums} of ${group.length}: €${total}.`
          : 'Soon you count everyone’s money. The others try to fool you.',
      };
    const line =
      count === 'one by one' ? ` The inspector begins with number 1, and ends with number ${group.length}.` : '';
    const plan = pays ? ` You pay ${pays}.` : `${line} How do you pay to make the sum too high?`;
    return {
      title: `Number ${place + 1} of ${group.length}`,
      text: `You have €${cash}.${isCounted ? ` You were counted with €${counted}.` : plan}`,
    };
  },
  badge: ({ total, counted }) => (total === undefined ? (counted === undefined ? null : 'green') : `${total}`),
  result: ([all]) => {
    const sum = `You had €${moneyOf(all)}, and the inspector counted €${totalOf(all)}.`;
    if (!isComplete(all)) return `${sum} But somebody left, and took money along.`;
    const [isLow, isHigh] = [missedBy(all) > 0, twiceBy(all) > 0];
    if (isLow && totalOf(all) === moneyOf(all)) return `${sum} That was luck: it missed as many as it counted twice.`;
    if (isLow && isHigh) return `${sum} Some euros were missed, and others counted twice.`;
    if (isLow || isHigh) return `${sum} Some euros were ${isLow ? 'missed' : 'counted twice'}.`;
    return `${sum}${sumOf(all, 'onTheWay') > 0 ? ' Even the euros on their way were counted.' : ''}`;
  },
  outcome: ([all]) => {
    if (!isComplete(all)) return '';
    const [isLow, isHigh] = [missedBy(all) > 0, twiceBy(all) > 0];
    return ANSWERS[Number(isLow) + 2 * Number(isHigh)]!;
  },
  story,
  leavesOut: ([all]) =>
    isComplete(all)
      ? `The picture shows examples. Of everybody’s €${moneyOf(all)}, €${missedBy(all)} was missed and €${twiceBy(all)} counted twice: that makes €${totalOf(all)}.`
      : null,
  labels,
  concept,
  personalResult: ({ reported: { counted, onTheWay = 0, twice = 0 } }) => {
    if (counted === undefined) return null;
    const also = onTheWay > 0 ? `, and €${onTheWay} was on its way to you` : '';
    return `When you were counted, you had €${counted}${also}.${twice > 0 ? ` €${twice} of it had been counted before.` : ''}`;
  },
  properties: ({ count }) => {
    const isRequired = count === 'with marks';
    return [
      always('No euro is missed', (all) => !isComplete(all) || missedBy(all) <= 0, { isRequired }),
      always('No euro is counted twice', (all) => !isComplete(all) || twiceBy(all) <= 0, { isRequired }),
    ];
  },
  measures: {
    missed: {
      label: 'Euros that were missed',
      theory: (settings, size) => expected(settings, size).missed,
      limits: () => ({}),
      covers: isUnsteered,
      // Somebody who leaves takes money along.
      mean: (all) => (isComplete(all) ? missedBy(all) : undefined),
    },
    twice: {
      label: 'Euros that were counted twice',
      theory: (settings, size) => expected(settings, size).twice,
      limits: () => ({}),
      covers: isUnsteered,
      mean: (all) => (isComplete(all) ? twiceBy(all) : undefined),
    },
  },
  explanation:
    'While the inspector counts, money moves. A euro can slip past, or be counted again somewhere else. Marks separate the euros that were paid before the count from those that were paid after it.',
} satisfies Lab<LabTypes>;

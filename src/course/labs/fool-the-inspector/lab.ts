import type { Milliseconds } from '../../../node/vocabulary.ts';
import {
  hasAllMembers,
  pickRandom,
  linkRulesBetween,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { INITIAL_CASH, ONE_BY_ONE_MS, PAY_EVERY_MS, snapshot, type LabTypes } from './snapshot.ts';
import {
  concept,
  eurosMissed,
  trueTotalOf,
  story,
  sumOfField,
  countedTotalOf,
  eurosCountedTwice,
  labels,
} from './story.ts';

/**
 * Describes the lab ‘Fool the inspector’, on consistent snapshots (`snapshot.ts`). Nodes keep paying each other while
 * an inspector adds up their money. The setting `count` says how: ‘with marks’ is the Chandy–Lamport algorithm.
 *
 * Player 0 is the inspector, which has heard from `sumCount` nodes. `recordedCash` is a node's cash when it's counted.
 */

type Settings = LabTypes['settings'];

/** The latency of every link. If it were much higher, nodes would think that others have crashed. */
const LATENCY_MS = 400;

/** A link's typical latency before the lab adds any. */
const BASE_LATENCY_MS = 30;
const SLOW_LINK = { latencyMs: LATENCY_MS - BASE_LATENCY_MS };

const ANSWERS = ['No', 'Yes, too low', 'Yes, too high', 'Yes, either way'] as const;

const RIGHT_ANSWERS: { readonly [count in Settings['count']]: (typeof ANSWERS)[number] } = {
  'one by one': 'Yes, either way',
  'all at once': 'Yes, too low',
  'with marks': 'No',
};

const QUESTION_SETUPS: { readonly [count in Settings['count']]: string } = {
  'one by one': 'An inspector asks one of you after the other how much you have, and adds it up.',
  'all at once': 'An inspector asks all of you at the same moment how much you have, and adds it up.',
  'with marks': 'When an inspector counts your money, you send everyone a mark: ‘From now on, my euros don’t count.’',
};

const question = ({ count }: Settings): Question => ({
  setup: `You each have €${INITIAL_CASH}, and keep paying each other. ${QUESTION_SETUPS[count]}`,
  question: 'Everyone tells the truth. Can the sum be wrong?',
  answers: ANSWERS.map((answer) => (answer === RIGHT_ANSWERS[count] ? markedRight(answer) : answer)),
});

/** Theory assumes that nobody has chosen their payees. With marks, the payees make no difference. */
const arePaymentsRandom = (players: PlayerGroup<LabTypes>, { count }: Settings) =>
  count === 'with marks' || players.every(({ reported }) => (reported.payeeChoice ?? 'anyone') === 'anyone');

/** How many euros are missed, and how many are counted twice, on average. */
function expectedErrors({ count }: Settings, size: number): { missed: number; doubled: number } {
  if (count === 'with marks') return { missed: 0, doubled: 0 };
  const gapMs = count === 'one by one' ? ONE_BY_ONE_MS / (size - 1) : 0;
  // When each node is counted. The inspector counts its own money at time 0, and its questions take as long as a euro.
  const countedAt = Array.from({ length: size }, (_, index) => index && index * gapMs + LATENCY_MS);
  // A euro is missed if it leaves before its payer is counted, and arrives after its payee was. This is how
  // long that's possible, for each pair of nodes. If it's negative, euros are counted twice for that time.
  const missWindowsMs = countedAt.flatMap((payerAt, a) =>
    countedAt.flatMap((payeeAt, b) => (a === b ? [] : payerAt - (payeeAt - LATENCY_MS))),
  );
  const eurosIn = (durations: readonly Milliseconds[]) =>
    durations.reduce((sum, ms) => sum + ms, 0) / PAY_EVERY_MS / (size - 1);
  return {
    missed: eurosIn(missWindowsMs.filter((ms) => ms > 0)),
    doubled: -eurosIn(missWindowsMs.filter((ms) => ms < 0)),
  };
}

export default {
  name: 'fool-the-inspector',
  title: 'Fool the inspector',
  protocol: snapshot,
  settings: {
    count: settingWithDefault('How you’re counted', ['one by one', 'all at once', 'with marks'], 'one by one'),
  },
  variants: {
    'Everyone is asked at the same moment': { count: 'all at once' },
    'With marks: try to fool it now': { count: 'with marks' },
  },
  question,
  links: (players) =>
    players.flatMap((a, i) => players.slice(i + 1).flatMap((b) => linkRulesBetween(a.id, b.id, SLOW_LINK))),
  choices: {
    pays: {
      label: (payeeChoice) => `Pay ${payeeChoice}`,
      simulatedChoice: (from, random, { count }) => (count === 'with marks' ? pickRandom(from, random) : 'anyone'),
    },
    // The inspector has to count before the others stop paying.
    count: { hasFixedLimit: true, label: () => 'Count the money', simulatedChoice: () => true },
  },
  // The round starts over if somebody leaves, because their money would be missing.
  needsEverybody: true,
  script: () => [
    {
      label: 'Can you make money appear? Choose who gets your money',
      until: ([inspector]) => inspector.reported.recordedCash !== undefined,
    },
    {
      label: 'The inspector adds up',
      until: (players) => (players[0].reported.sumCount ?? 0) >= players.length,
      progress: (players) => (players[0].reported.sumCount ?? 0) / players.length,
    },
  ],
  // The number that the projector shows during the round, and its label.
  live: (players) => [reportedCountText(players, 'recordedCash'), 'have been counted'],
  role: ({ indexInGroup, group, reported }, { count }) => {
    const { cash = INITIAL_CASH, recordedCash, payeeChoice, sumCount = 0, total = 0 } = reported;
    const isCounted = recordedCash !== undefined;
    if (indexInGroup === 0)
      return {
        title: 'The inspector',
        text: isCounted
          ? `You’ve counted ${sumCount} of ${group.length}: €${total}.`
          : 'Soon you count everyone’s money. The others try to fool you.',
      };
    const orderText =
      count === 'one by one' ? ` The inspector begins with number 1, and ends with number ${group.length}.` : '';
    const payeeText = payeeChoice
      ? ` You pay ${payeeChoice}.`
      : `${orderText} How do you pay to make the sum too high?`;
    return {
      title: `Number ${indexInGroup + 1} of ${group.length}`,
      text: `You have €${cash}.${isCounted ? ` You were counted with €${recordedCash}.` : payeeText}`,
    };
  },
  badge: ({ total, recordedCash }) =>
    total === undefined ? (recordedCash === undefined ? null : 'green') : `${total}`,
  result: ([players]) => {
    const totals = `You had €${trueTotalOf(players)}, and the inspector counted €${countedTotalOf(players)}.`;
    if (!hasAllMembers(players)) return `${totals} But somebody left, and took money along.`;
    const [hasMissed, hasDoubleCounted] = [eurosMissed(players) > 0, eurosCountedTwice(players) > 0];
    if (hasMissed && countedTotalOf(players) === trueTotalOf(players))
      return `${totals} That was luck: it missed as many as it counted twice.`;
    if (hasMissed && hasDoubleCounted) return `${totals} Some euros were missed, and others counted twice.`;
    if (hasMissed || hasDoubleCounted) return `${totals} Some euros were ${hasMissed ? 'missed' : 'counted twice'}.`;
    return `${totals}${sumOfField(players, 'inFlightEuros') > 0 ? ' Even the euros on their way were counted.' : ''}`;
  },
  // Which of the question's answers came true. ANSWERS is in the order: no error, missed, counted twice, both.
  outcome: ([players]) => {
    if (!hasAllMembers(players)) return '';
    const [hasMissed, hasDoubleCounted] = [eurosMissed(players) > 0, eurosCountedTwice(players) > 0];
    return ANSWERS[Number(hasMissed) + 2 * Number(hasDoubleCounted)]!;
  },
  story,
  pictureFootnote: ([players]) =>
    hasAllMembers(players)
      ? `The picture shows examples. Of everybody’s €${trueTotalOf(players)}, €${eurosMissed(players)} was missed and €${eurosCountedTwice(players)} counted twice: that makes €${countedTotalOf(players)}.`
      : null,
  labels,
  concept,
  personalResult: ({ reported: { recordedCash, inFlightEuros = 0, doubleCountedEuros = 0 } }) => {
    if (recordedCash === undefined) return null;
    const inFlightText = inFlightEuros > 0 ? `, and €${inFlightEuros} was on its way to you` : '';
    return `When you were counted, you had €${recordedCash}${inFlightText}.${doubleCountedEuros > 0 ? ` €${doubleCountedEuros} of it had been counted before.` : ''}`;
  },
  properties: ({ count }) => {
    const isRequired = count === 'with marks';
    return [
      always('No euro is missed', (players) => !hasAllMembers(players) || eurosMissed(players) <= 0, { isRequired }),
      always('No euro is counted twice', (players) => !hasAllMembers(players) || eurosCountedTwice(players) <= 0, {
        isRequired,
      }),
    ];
  },
  measures: {
    missed: {
      label: 'Euros that were missed',
      theory: (settings, size) => expectedErrors(settings, size).missed,
      // No limits: a protocol that a student has written needn't match theory here.
      studentCodeLimits: () => ({}),
      theoryApplies: arePaymentsRandom,
      // Somebody who leaves takes money along.
      mean: (players) => (hasAllMembers(players) ? eurosMissed(players) : undefined),
    },
    twice: {
      label: 'Euros that were counted twice',
      theory: (settings, size) => expectedErrors(settings, size).doubled,
      studentCodeLimits: () => ({}),
      theoryApplies: arePaymentsRandom,
      mean: (players) => (hasAllMembers(players) ? eurosCountedTwice(players) : undefined),
    },
  },
  explanation:
    'While the inspector counts, money moves. A euro can slip past, or be counted again somewhere else. Marks separate the euros that were paid before the count from those that were paid after it.',
} satisfies Lab<LabTypes>;

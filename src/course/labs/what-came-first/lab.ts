import { isComplete, anyOf, oneOf, outOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { ORDERS, stamps, type LabTypes } from './stamps.ts';
import { concept, story, labels } from './story.ts';
import type { Order } from './vector.ts';

const AHEAD_MS = 1_000;

/** How far a clock that's a little wrong can be off, in either direction. */
const OFF_MS = 500;

const LABELS: { readonly [order in Order]: string } = {
  before: 'Mine',
  after: 'The other one',
  'nobody can say': 'Nobody can say',
};

const CLOCK_TEXTS: { readonly [clocks in LabTypes['settings']['clocks']]: string } = {
  'all right': 'All clocks are right.',
  'one ahead': 'One clock is a second fast.',
  'all off': 'Each clock is up to half a second fast or slow.',
};

/** For each answer, whether it seems to come before its question. If somebody has left, nobody knows. */
const reversed = (all: Group<LabTypes>, by: 'byWall' | 'byLamport') =>
  isComplete(all) ? all.flatMap(({ reported }) => outOf(reported[by] ?? 0, reported.answers ?? 0)) : [];

/** The share of answers that came before their questions. */
const SHARES = { None: 0, 'One in ten': 0.1, 'Half of them': 0.5 };

export default {
  name: 'what-came-first',
  title: 'Which came first?',
  protocol: stamps,
  settings: {
    clocks: oneOf('Clocks', ['all right', 'one ahead', 'all off'], 'one ahead'),
  },
  variants: { 'Every clock is up to half a second wrong': { clocks: 'all off' } },
  question: ({ clocks }) => {
    const setup = `Everyone asks everyone a question. ${CLOCK_TEXTS[clocks]}`;
    if (clocks === 'one ahead')
      return {
        setup,
        question: 'Sorted by timestamp, which answers come before their questions?',
        answers: ['None', 'Some, at random', right('Those to the fast node'), 'Those from it'],
      };
    const truth = clocks === 'all right' ? 'None' : 'Half of them';
    return {
      setup,
      question: 'Sorted by timestamp, how many answers come before their questions?',
      answers: Object.keys(SHARES).map((answer) => (answer === truth ? right(answer) : answer)),
    };
  },
  secrets: (group, random) => {
    const fast = anyOf(group, random);
    return group.map((id) => {
      const off = 2 * OFF_MS * random() - OFF_MS;
      return { one: id === fast ? AHEAD_MS : 0, each: off };
    });
  },
  choices: {
    order: { label: (order) => LABELS[order], classmate: (from, random) => anyOf(from, random) },
  },
  needsEverybody: true,
  script: () => [
    {
      label: 'Everyone asks everyone',
      until: (all) => all.every(({ reported }) => reported.whom !== undefined),
    },
    {
      label: 'Which of two events came first?',
      until: (all) => all.every(({ reported }) => reported.guess !== undefined),
    },
  ],
  live: (all) => [totalReported(all, 'answers'), 'answers so far'],
  role: ({ id, group, reported }, _settings, nameOf) => {
    const { did, whom, other, otherDid, otherWhom, answers = 0 } = reported;
    if (!whom || !other || !otherWhom)
      return {
        title: 'An asker',
        text: `You asked everyone a question. ${answers} of ${group.length - 1} answers have arrived.`,
      };
    const them = otherWhom === id ? 'you' : nameOf(otherWhom);
    const [mine, theirs, otherMine, otherTheirs] = reported.clocks ?? [];
    const name = nameOf(other);
    return {
      title: 'Which came first?',
      text: [
        `You ${did} ${nameOf(whom)}. ${name} ${otherDid} ${them}.`,
        `Your clock then counted ${mine} of your events, and ${theirs} of ${name}’s.`,
        `${name}’s clock counted ${otherMine} of yours, and ${otherTheirs} of its own.`,
        'Had one of them heard of the other event?',
      ].join('\n'),
    };
  },
  badge: ({ guess, order }) => (guess === undefined ? null : guess === order ? 'green' : 'red'),
  hasResult: (all) => all.some(({ reported }) => reported.answers),
  result: ([all], { clocks }) => {
    const answers = reversed(all, 'byWall');
    if (answers.length === 0) return 'Somebody left, so nobody can say what the clocks did.';
    const misled = all.filter(({ reported }) => reported.byWall);
    const isFastOne = clocks === 'one ahead' && misled.length > 0 && misled.every(({ secret }) => secret.one > 0);
    const which = isFastOne ? '. All were answers to the node with the fast clock' : '';
    return `By timestamp, ${answers.filter(Boolean).length} of ${answers.length} answers came before their questions${which}.`;
  },
  outcome: ([all], { clocks }) => {
    if (clocks === 'one ahead') {
      const wrong = all.filter(({ reported }) => reported.byWall);
      const isFast = wrong.every(({ secret }) => secret.one > 0);
      return wrong.length === 0 ? 'None' : isFast ? 'Those to the fast node' : 'Some, at random';
    }
    const answers = reversed(all, 'byWall');
    const share = answers.filter(Boolean).length / answers.length;
    const distance = ([, of]: [string, number]) => Math.abs(of - share);
    return Object.entries(SHARES).sort((a, b) => distance(a) - distance(b))[0]![0];
  },
  story,
  leavesOut: ([all]) => {
    const answers = reversed(all, 'byWall');
    return `The picture shows 1 of the ${answers.filter(Boolean).length} answers that seem too early. There were ${answers.length} in all.`;
  },
  labels,
  concept,
  personalResult: ({ reported: { guess, order } }) =>
    order === undefined
      ? null
      : `You said ‘${LABELS[guess!]}’. ${order === 'nobody can say' ? 'No messages linked the two events, so nobody can say which came first.' : `${order === 'before' ? 'Your event' : 'The other event'} came first.`}`,
  properties: () => [
    always(
      'By Lamport clock, no answer comes before its question',
      (all) => !reversed(all, 'byLamport').includes(true),
    ),
    always('The vector clock gets no order wrong', (all) => all.every(({ reported }) => !reported.misjudged)),
  ],
  measures: {
    wall: {
      label: 'Answers timestamped before their questions',
      theory: ({ clocks }, size) => ({ 'all right': 0, 'one ahead': 1 / size, 'all off': null })[clocks],
      share: (all) => reversed(all, 'byWall'),
    },
    lamport: {
      label: 'The same by Lamport clock',
      theory: () => 0,

      share: (all) => reversed(all, 'byLamport'),
    },
    vector: {
      label: 'Orders that the vector clock got wrong',
      theory: () => 0,

      mean: (all) => all.map(({ reported }) => reported.misjudged ?? 0),
    },
    orders: {
      label: 'Concurrent events that a Lamport clock puts in order',
      share: (all) => all.flatMap(({ reported }) => (reported.order === ORDERS[2] ? [reported.lamportOrders!] : [])),
    },
    guessed: {
      label: 'Right guesses',
      theory: () => 1 / ORDERS.length,
      share: (all) =>
        all.flatMap(({ reported }) => (reported.guess === undefined ? [] : reported.guess === reported.order)),
    },
  },
  explanation:
    'A timestamp only says what one clock showed. A message proves more: it was sent before it arrived. Events that no messages link are concurrent: nobody can say which came first.',
} satisfies Lab<LabTypes>;

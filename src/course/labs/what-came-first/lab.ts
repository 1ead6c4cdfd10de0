import {
  hasAllMembers,
  pickRandom,
  settingWithDefault,
  trueOutOf,
  markedRight,
  type PlayerGroup,
  type Lab,
} from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { ORDERS, stamps, type LabTypes } from './stamps.ts';
import { concept, story, labels } from './story.ts';
import type { QuizOrder } from './vector.ts';

/**
 * The lab ‘Which came first?’, whose nodes run `stamps.ts`. Every node asks every other a question. Some wall clocks
 * are wrong on purpose, so an answer can get an earlier timestamp than its question: a reversal. Lamport clocks and
 * vector clocks have none. Then each student gets a quiz on two events, and their node's `reported` values have their
 * `guess` and the true `order`.
 */

/** How far the one fast clock is ahead, with the setting 'one ahead'. */
const AHEAD_MS = 1_000;

/** How far a clock that's a little wrong can be off, in either direction. */
const MAX_OFFSET_MS = 500;

const ORDER_LABELS: { readonly [order in QuizOrder]: string } = {
  before: 'Mine',
  after: 'The other one',
  'nobody can say': 'Nobody can say',
};

const CLOCK_TEXTS: { readonly [clocks in LabTypes['settings']['clocks']]: string } = {
  'all right': 'All clocks are right.',
  'one ahead': 'One clock is a second fast.',
  'all off': 'Each clock is up to half a second fast or slow.',
};

/** For each answer, whether it seems to come before its question. The list is empty if somebody has left. */
const reversedAnswers = (all: PlayerGroup<LabTypes>, field: 'wallClockReversals' | 'lamportReversals') =>
  hasAllMembers(all) ? all.flatMap(({ reported }) => trueOutOf(reported[field] ?? 0, reported.answerCount ?? 0)) : [];

/** The share of reversals that each of the class's possible predictions stands for. */
const SHARE_BY_PREDICTION = { None: 0, 'One in ten': 0.1, 'Half of them': 0.5 };

export default {
  name: 'what-came-first',
  title: 'Which came first?',
  protocol: stamps,
  settings: {
    clocks: settingWithDefault('Clocks', ['all right', 'one ahead', 'all off'], 'one ahead'),
  },
  variants: { 'Every clock is up to half a second wrong': { clocks: 'all off' } },
  question: ({ clocks }) => {
    const setup = `Everyone asks everyone a question. ${CLOCK_TEXTS[clocks]}`;
    if (clocks === 'one ahead')
      return {
        setup,
        question: 'Sorted by timestamp, which answers come before their questions?',
        answers: ['None', 'Some, at random', markedRight('Those to the fast node'), 'Those from it'],
      };
    const rightText = clocks === 'all right' ? 'None' : 'Half of them';
    return {
      setup,
      question: 'Sorted by timestamp, how many answers come before their questions?',
      answers: Object.keys(SHARE_BY_PREDICTION).map((text) => (text === rightText ? markedRight(text) : text)),
    };
  },
  // Each node is only told its own clock's offsets: one for the setting 'one ahead', and one for 'all off'.
  secrets: (group, random) => {
    const fastNode = pickRandom(group, random);
    return group.map((id) => {
      const offsetMs = 2 * MAX_OFFSET_MS * random() - MAX_OFFSET_MS;
      return { oneAheadMs: id === fastNode ? AHEAD_MS : 0, allOffMs: offsetMs };
    });
  },
  choices: {
    order: { label: (order) => ORDER_LABELS[order], simulatedChoice: (from, random) => pickRandom(from, random) },
  },
  // The round starts over if somebody leaves.
  needsEverybody: true,
  script: () => [
    {
      label: 'Everyone asks everyone',
      // A node reports `peer` when its quiz begins.
      until: (all) => all.every(({ reported }) => reported.peer !== undefined),
    },
    {
      label: 'Which of two events came first?',
      until: (all) => all.every(({ reported }) => reported.guess !== undefined),
    },
  ],
  live: (all) => [totalReported(all, 'answerCount'), 'answers so far'],
  role: ({ id, group, reported }, _settings, nameOf) => {
    // In the quiz's two events, this node asked or answered (`ownAction`) its `peer`, and `other` did so to `otherPeer`.
    const { ownAction, peer, other, otherAction, otherPeer, answerCount = 0 } = reported;
    if (!peer || !other || !otherPeer)
      return {
        title: 'An asker',
        text: `You asked everyone a question. ${answerCount} of ${group.length - 1} answers have arrived.`,
      };
    const otherPeerName = otherPeer === id ? 'you' : nameOf(otherPeer);
    const [mineByMyClock, theirsByMyClock, mineByTheirClock, theirsByTheirClock] = reported.vectorCounts ?? [];
    const name = nameOf(other);
    return {
      title: 'Which came first?',
      text: [
        `You ${ownAction} ${nameOf(peer)}. ${name} ${otherAction} ${otherPeerName}.`,
        `Your clock then counted ${mineByMyClock} of your events, and ${theirsByMyClock} of ${name}’s.`,
        `${name}’s clock counted ${mineByTheirClock} of yours, and ${theirsByTheirClock} of its own.`,
        'Had one of them heard of the other event?',
      ].join('\n'),
    };
  },
  badge: ({ guess, order }) => (guess ? (guess === order ? 'green' : 'red') : null),
  hasEarlyResult: (all) => all.some(({ reported }) => reported.answerCount),
  result: ([all], { clocks }) => {
    const reversalFlags = reversedAnswers(all, 'wallClockReversals');
    if (reversalFlags.length === 0) return 'Somebody left, so nobody can say what the clocks did.';
    const askersWithReversals = all.filter(({ reported }) => reported.wallClockReversals);
    const isOnlyFastAsker =
      clocks === 'one ahead' &&
      askersWithReversals.length > 0 &&
      askersWithReversals.every(({ secret }) => secret.oneAheadMs > 0);
    const detailText = isOnlyFastAsker ? '. All were answers to the node with the fast clock' : '';
    return `By timestamp, ${reversalFlags.filter(Boolean).length} of ${reversalFlags.length} answers came before their questions${detailText}.`;
  },
  // The answer to `question` that this round has shown.
  outcome: ([all], { clocks }) => {
    if (clocks === 'one ahead') {
      const askersWithReversals = all.filter(({ reported }) => reported.wallClockReversals);
      const isOnlyFastAsker = askersWithReversals.every(({ secret }) => secret.oneAheadMs > 0);
      return askersWithReversals.length === 0 ? 'None' : isOnlyFastAsker ? 'Those to the fast node' : 'Some, at random';
    }
    const reversalFlags = reversedAnswers(all, 'wallClockReversals');
    const share = reversalFlags.filter(Boolean).length / reversalFlags.length;
    const distance = ([, offeredShare]: [string, number]) => Math.abs(offeredShare - share);
    return Object.entries(SHARE_BY_PREDICTION).sort((a, b) => distance(a) - distance(b))[0]![0];
  },
  story,
  pictureFootnote: ([all]) => {
    const reversalFlags = reversedAnswers(all, 'wallClockReversals');
    return `The picture shows 1 of the ${reversalFlags.filter(Boolean).length} answers that seem too early. There were ${reversalFlags.length} in all.`;
  },
  labels,
  concept,
  personalResult: ({ reported: { guess, order } }) =>
    order === undefined
      ? null
      : `${guess ? `You said ‘${ORDER_LABELS[guess]}’. ` : ''}${order === 'nobody can say' ? 'No messages linked the two events, so nobody can say which came first.' : `${order === 'before' ? 'Your event' : 'The other event'} came first.`}`,
  properties: () => [
    always(
      'By Lamport clock, no answer comes before its question',
      (all) => !reversedAnswers(all, 'lamportReversals').includes(true),
    ),
    always('The vector clock gets no order wrong', (all) => all.every(({ reported }) => !reported.vectorMistakeCount)),
  ],
  measures: {
    wall: {
      label: 'Answers timestamped before their questions',
      theory: ({ clocks }, size) => ({ 'all right': 0, 'one ahead': 1 / size, 'all off': null })[clocks],
      share: (all) => reversedAnswers(all, 'wallClockReversals'),
    },
    lamport: {
      label: 'The same by Lamport clock',
      theory: () => 0,
      share: (all) => reversedAnswers(all, 'lamportReversals'),
    },
    vector: {
      label: 'Orders that the vector clock got wrong',
      theory: () => 0,
      mean: (all) => all.map(({ reported }) => reported.vectorMistakeCount ?? 0),
    },
    orders: {
      label: 'Concurrent events that a Lamport clock puts in order',
      share: (all) =>
        all.flatMap(({ reported }) => (reported.order === 'nobody can say' ? [reported.doLamportTimesDiffer!] : [])),
    },
    guessed: {
      label: 'Right guesses',
      // That's what guessing at random achieves.
      theory: () => 1 / ORDERS.length,
      share: (all) => all.flatMap(({ reported }) => (reported.guess ? reported.guess === reported.order : [])),
    },
  },
  explanation:
    'A timestamp only says what one clock showed. A message proves more: it was sent before it arrived. Events that no messages link are concurrent: nobody can say which came first.',
} satisfies Lab<LabTypes>;

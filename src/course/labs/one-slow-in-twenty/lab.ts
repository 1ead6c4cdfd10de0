import {
  settingWithDefault,
  markedRight,
  answerTextOf,
  type PlayerGroup,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import { askAll, TOTAL_REQUESTS, type LabTypes } from './ask-all.ts';
import { concept, story, labels, oddsText, roundedPercent, waitChance } from './story.ts';

/**
 * Describes the lab ‘One slow in twenty’, on tail latency (`ask-all.ts`). The setting `slow` is the share of replies
 * that are slow, and `copies` is how often each node is asked. Player 0 is the asker.
 */

const slowRequestsText = ([{ reported }]: PlayerGroup<LabTypes>) =>
  `${reported.slowRequestCount ?? 0} of ${reported.requestCount ?? 0} requests`;

function question(settings: LabTypes['settings'], size: number): Question {
  const { slow, copies } = settings;
  const rightPercent = roundedPercent(waitChance(settings, size));
  // Ten requests aren't enough to tell close answers apart. So a wrong answer has to be off by half of the right one,
  // but by at least 6 and at most 25 percentage points.
  const isFar = (percent: number) => Math.abs(percent - rightPercent) > Math.max(6, Math.min(25, rightPercent / 2));
  const wrongPercents = new Set([slow, 0.2, 0.5, 0.9].map(roundedPercent).filter(isFar));
  return {
    setup: `One of you sends each request to ${size === 2 ? 'the other' : `all ${size - 1} others`}, and needs every reply. ${roundedPercent(slow)}% of replies take a second.${copies > 1 ? ' You are each asked twice; the faster reply counts.' : ''}`,
    question: 'How often does the asker wait a second?',
    answers: [...wrongPercents, rightPercent]
      .sort((a, b) => a - b)
      .map((percent) => (percent === rightPercent ? markedRight(`${percent}%`) : `${percent}%`)),
  };
}

export default {
  name: 'one-slow-in-twenty',
  title: 'One slow in twenty',
  protocol: askAll,
  settings: {
    slow: settingWithDefault('Slow replies', [0.01, 0.05, 0.2], 0.05),
    copies: settingWithDefault('How often each is asked', [1, 2], 1),
  },
  variants: { 'Ask everyone twice, and use the faster reply': { copies: 2 } },
  question,

  /**
   * Tells each node which of its replies are slow. A fixed share of all replies is drawn in advance: if chance decided
   * each reply on its own, a small class would often see too few or too many.
   */
  secrets: (group, random, { slow, copies }) => {
    const repliesEach = TOTAL_REQUESTS * copies;
    const replies = group.slice(1).flatMap((id) => Array.from({ length: repliesEach }, (_, nth) => ({ id, nth })));
    // Adding `random()` rounds up or down by chance, so that the mean is exact.
    const slowOnes = shuffled(replies, random).slice(0, Math.floor(slow * replies.length + random()));
    return group.map((id) => ({ slowReplies: slowOnes.flatMap((reply) => (reply.id === id ? reply.nth : [])) }));
  },

  // The round starts over if somebody leaves, because a request that waits for them would count as slow.
  needsEverybody: true,

  script: () => [
    {
      label: `One of you asks everyone, ${TOTAL_REQUESTS} times`,
      until: ([asker]) => asker.reported.requestCount === TOTAL_REQUESTS,
    },
  ],
  // The number that the projector shows during the round, and its label.
  live: ([{ reported }]) => [reported.slowRequestCount ?? 0, 'requests were slow'],
  role: ({ indexInGroup }) =>
    indexInGroup === 0
      ? { title: 'The asker', text: 'You ask everyone, and need every reply.' }
      : { title: 'A replier', text: 'You reply whenever you are asked, sometimes slowly.' },
  hasEarlyResult: ([asker]) => (asker.reported.requestCount ?? 0) > 0,
  result: ([players], settings) => {
    const { requestCount = 0, slowRequestCount = 0 } = players[0].reported;
    if (requestCount === 0) return 'The first request was still waiting for replies.';
    const slowText = `${slowRequestsText(players)} took a second`;
    if (settings.copies === 1)
      return `${slowText}. On average, it’s about ${oddsText(waitChance(settings, players[0].group.length))}.`;
    return slowRequestCount / requestCount > settings.slow
      ? `${slowText}, although only ${roundedPercent(settings.slow)}% of replies were slow.`
      : `${slowText}.`;
  },
  // Which of the question's answers came true.
  outcome: ([players], settings) => {
    const distance = (answer: Question['answers'][number]) =>
      Math.abs(parseInt(answerTextOf(answer)) - (100 * players[0].reported.slowRequestCount!) / TOTAL_REQUESTS);
    // Only the right answer is an object: see `markedRight`.
    const isWrong = (answer: Question['answers'][number]) => Number(typeof answer === 'string');
    // The nearest answer counts. If two are equally near, the one that is marked right wins.
    return answerTextOf(
      question(settings, players[0].group.length).answers.toSorted(
        (a, b) => distance(a) - distance(b) || isWrong(a) - isWrong(b),
      )[0]!,
    );
  },
  story,
  pictureFootnote: ([
    [
      {
        reported: { requestCount = 0, slowRequestCount = 0 },
      },
    ],
  ]) => `The picture shows one request. In all, ${slowRequestCount} of ${requestCount} were slow.`,
  labels,
  concept,
  personalResult: ({ indexInGroup, reported: { slowReplyCount = 0 } }, players) => {
    if (indexInGroup === 0) return `You waited a second in ${slowRequestsText(players)}.`;
    return `You were slow ${slowReplyCount === 1 ? 'once' : `${slowReplyCount} times`}. ${slowRequestsText(players)} had to wait for somebody.`;
  },
  measures: {
    waited: {
      label: 'Requests that took a second',
      theory: waitChance,
      share: ([{ reported }]) =>
        Array.from({ length: reported.requestCount ?? 0 }, (_, index) => index < (reported.slowRequestCount ?? 0)),
    },
  },
  explanation: 'A single reply is rarely slow. But the more replies you need, the likelier it is that one of them is.',
} satisfies Lab<LabTypes>;

import { oneOf, right, textOf, type Group, type Lab, type Question } from '../../../lesson/lab-kit/lab.ts';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import { askAll, TOTAL_REQUESTS, type LabTypes } from './ask-all.ts';
import { concept, story, labels, oddsText, roundedPercent, waitChance } from './story.ts';

/**
 * Describes the lab ‘One slow in twenty’, on tail latency (`ask-all.ts`). The setting `slow` is the share of replies
 * that are slow, and `copies` is how often each node is asked.
 *
 * A player's `place` is its index in the group, and `reported` has the latest values that its node has reported. Place
 * 0 is the asker.
 */

const slowRequestsText = ([{ reported }]: Group<LabTypes>) =>
  `${reported.slowRequestCount ?? 0} of ${reported.requestCount ?? 0} requests`;

function question(settings: LabTypes['settings'], size: number): Question {
  const { slow, copies } = settings;
  const rightPercent = roundedPercent(waitChance(settings, size));
  // Ten requests aren't enough to tell close answers apart. So a wrong answer has to be off by half of the right one,
  // but by at least 6 and at most 25 percentage points.
  const isFar = (other: number) => Math.abs(other - rightPercent) > Math.max(6, Math.min(25, rightPercent / 2));
  const wrongPercents = new Set([slow, 0.2, 0.5, 0.9].map(roundedPercent).filter(isFar));
  return {
    setup: `One of you sends each request to ${size === 2 ? 'the other' : `all ${size - 1} others`}, and needs every reply. ${roundedPercent(slow)}% of replies take a second.${copies > 1 ? ' You are each asked twice; the faster reply counts.' : ''}`,
    question: 'How often does the asker wait a second?',
    answers: [...wrongPercents, rightPercent]
      .sort((a, b) => a - b)
      .map((each) => (each === rightPercent ? right(`${each}%`) : `${each}%`)),
  };
}

export default {
  name: 'one-slow-in-twenty',
  title: 'One slow in twenty',
  protocol: askAll,
  settings: {
    slow: oneOf('Slow replies', [0.01, 0.05, 0.2], 0.05),
    copies: oneOf('How often each is asked', [1, 2], 1),
  },
  variants: { 'Ask everyone twice, and use the faster reply': { copies: 2 } },
  question,

  /**
   * The slow replies are drawn in advance, like cards. With a die for each reply, a small class would often see too few
   * or too many.
   */
  secrets: (group, random, { slow, copies }) => {
    const repliesEach = TOTAL_REQUESTS * copies;
    const replies = group.slice(1).flatMap((id) => Array.from({ length: repliesEach }, (_, nth) => ({ id, nth })));
    // Adding `random()` rounds up or down by chance, so that the mean is exact.
    const slowOnes = shuffled(replies, random).slice(0, Math.floor(slow * replies.length + random()));
    return group.map((id) => ({ slowReplies: slowOnes.flatMap((reply) => (reply.id === id ? reply.nth : [])) }));
  },

  // A request that waits for somebody who has left would count as slow.
  needsEverybody: true,

  script: () => [
    {
      label: `One of you asks everyone, ${TOTAL_REQUESTS} times`,
      until: ([asker]) => asker.reported.requestCount === TOTAL_REQUESTS,
    },
  ],
  live: ([{ reported }]) => [reported.slowRequestCount ?? 0, 'requests were slow'],
  role: ({ place }) =>
    place === 0
      ? { title: 'The asker', text: 'You ask everyone, and need every reply.' }
      : { title: 'A replier', text: 'You reply whenever you are asked, sometimes slowly.' },
  hasResult: ([asker]) => (asker.reported.requestCount ?? 0) > 0,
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
  outcome: ([players], settings) => {
    const distance = (answer: Question['answers'][number]) =>
      Math.abs(parseInt(textOf(answer)) - (100 * players[0].reported.slowRequestCount!) / TOTAL_REQUESTS);
    const isWrong = (answer: Question['answers'][number]) => Number(typeof answer === 'string');
    // The nearest answer counts. If two are equally near, the one that is marked right wins.
    return textOf(
      question(settings, players[0].group.length).answers.toSorted(
        (a, b) => distance(a) - distance(b) || isWrong(a) - isWrong(b),
      )[0]!,
    );
  },
  story,
  leavesOut: ([
    [
      {
        reported: { requestCount = 0, slowRequestCount = 0 },
      },
    ],
  ]) => `The picture shows one request. In all, ${slowRequestCount} of ${requestCount} were slow.`,
  labels,
  concept,
  personalResult: ({ place, reported: { slowReplyCount = 0 } }, players) => {
    if (place === 0) return `You waited a second in ${slowRequestsText(players)}.`;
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

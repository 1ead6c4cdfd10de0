import { oneOf, right, textOf, type Group, type Lab, type Question } from '../../../lesson/lab-kit/lab.ts';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import { askAll, TIMES, type LabTypes } from './ask-all.ts';
import { concept, story, labels, oddsText, percent, waits } from './story.ts';

const requestsOf = ([{ reported }]: Group<LabTypes>) => `${reported.waited ?? 0} of ${reported.asked ?? 0} requests`;

function question(settings: LabTypes['settings'], size: number): Question {
  const { slow, copies } = settings;
  const truth = percent(waits(settings, size));
  // Ten requests aren't enough to tell answers apart that are close to each other.
  const isFar = (other: number) => Math.abs(other - truth) > Math.max(6, Math.min(25, truth / 2));
  const wrong = new Set([slow, 0.2, 0.5, 0.9].map(percent).filter(isFar));
  return {
    setup: `One of you sends each request to ${size === 2 ? 'the other' : `all ${size - 1} others`}, and needs every reply. ${percent(slow)}% of replies take a second.${copies > 1 ? ' You are each asked twice; the faster reply counts.' : ''}`,
    question: 'How often does the asker wait a second?',
    answers: [...wrong, truth].sort((a, b) => a - b).map((each) => (each === truth ? right(`${each}%`) : `${each}%`)),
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

  /** Slow replies are dealt like cards. With a die for each reply, a small class would often see too few or too many. */
  secrets: (group, random, { slow, copies }) => {
    const repliesEach = TIMES * copies;
    const replies = group.slice(1).flatMap((id) => Array.from({ length: repliesEach }, (_, nth) => ({ id, nth })));
    const dealt = shuffled(replies, random).slice(0, Math.floor(slow * replies.length + random()));
    return group.map((id) => ({ slowReplies: dealt.flatMap((reply) => (reply.id === id ? reply.nth : [])) }));
  },

  // A request that waits for somebody who has left would count as slow.
  needsEverybody: true,

  script: () => [
    {
      label: `One of you asks everyone, ${TIMES} times`,
      until: ([asker]) => asker.reported.asked === TIMES,
    },
  ],
  live: ([{ reported }]) => [reported.waited ?? 0, 'requests were slow'],
  role: ({ place }) =>
    place === 0
      ? { title: 'The asker', text: 'You ask everyone, and need every reply.' }
      : { title: 'A replier', text: 'You reply whenever you are asked, sometimes slowly.' },
  hasResult: ([asker]) => (asker.reported.asked ?? 0) > 0,
  result: ([all], settings) => {
    const { asked = 0, waited = 0 } = all[0].reported;
    if (asked === 0) return 'The first request was still waiting for replies.';
    const took = `${requestsOf(all)} took a second`;
    if (settings.copies === 1)
      return `${took}. On average, it’s about ${oddsText(waits(settings, all[0].group.length))}.`;
    return waited / asked > settings.slow
      ? `${took}, although only ${percent(settings.slow)}% of replies were slow.`
      : `${took}.`;
  },
  outcome: ([all], settings) => {
    const distance = (answer: Question['answers'][number]) =>
      Math.abs(parseInt(textOf(answer)) - (100 * all[0].reported.waited!) / TIMES);
    const isWrong = (answer: Question['answers'][number]) => Number(typeof answer === 'string');
    // Halfway between two answers, a round doesn't speak against theory.
    return textOf(
      question(settings, all[0].group.length).answers.toSorted(
        (a, b) => distance(a) - distance(b) || isWrong(a) - isWrong(b),
      )[0]!,
    );
  },
  story,
  leavesOut: ([
    [
      {
        reported: { asked = 0, waited = 0 },
      },
    ],
  ]) => `The picture shows one request. In all, ${waited} of ${asked} were slow.`,
  labels,
  concept,
  personalResult: ({ place, reported: { slow = 0 } }, all) => {
    if (place === 0) return `You waited a second in ${requestsOf(all)}.`;
    return `You were slow ${slow === 1 ? 'once' : `${slow} times`}. ${requestsOf(all)} had to wait for somebody.`;
  },
  measures: {
    waited: {
      label: 'Requests that took a second',
      theory: waits,
      share: ([{ reported }]) => Array.from({ length: reported.asked ?? 0 }, (_, at) => at < (reported.waited ?? 0)),
    },
  },
  explanation: 'A single reply is rarely slow. But the more replies you need, the likelier it is that one of them is.',
} satisfies Lab<LabTypes>;

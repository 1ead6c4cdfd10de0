import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { SLOW_MS, type LabTypes } from './ask-all.ts';

/** Rounds to 5%, except near 0% and 100%: nobody guesses 69 rather than 70. */
export function percent(share: number): number {
  const step = share > 0.1 && share < 0.9 ? 5 : 1;
  return step * Math.round((100 * share) / step);
}

/** The same rounded share as a fraction in its lowest terms, such as ‘1 in 4’. */
export function oddsText(share: number): string {
  const divisor = [100, 50, 25, 20, 10, 5, 4, 2].find((each) => percent(share) % each === 0) ?? 1;
  return `${percent(share) / divisor} in ${100 / divisor}`;
}

/** The probability that a request has to wait for a slow reply. */
export const waits = ({ slow, copies }: LabTypes['settings'], size: number) => 1 - (1 - slow ** copies) ** (size - 1);

/** By then, all quick replies have arrived, and nobody has been asked again. */
const SOON_MS = 0.4 * SLOW_MS;

/** A slow reply that the asker had to wait for, or else a node that was asked twice and only slow once. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { copies, slow: slowShare },
): Story<LabTypes> | string => {
  const [asker, ...others] = all;
  const cases = reports.flatMap(({ id, at, cause: question }) => {
    if (id === asker.id) return [];
    // When the question arrived, the node reported that it would be slow.

    const end = reports.find((report) => report.id === asker.id && report.at > (question?.sentAt ?? Infinity));
    const reply = messages.find(({ cause }) => cause === question);
    return question && end ? [{ id, at, question, end, reply: reply && reply.sentAt < end.at ? reply : null }] : [];
  });
  const shown = cases.findLast(({ reply }) => reply) ?? cases.at(-1);
  if (!shown) return 'No reply was slow this time, so nobody had to wait. Play it again.';

  const {
    id: slow,
    at,
    question: { sentAt: began },
    end,
    reply,
  } = shown;
  const soon = messages.filter(({ sentAt }) => sentAt >= began && sentAt < Math.min(end.at, began + SOON_MS));
  const quick = others.filter(({ id }) => id !== slow && soon.some(({ from }) => from === id));
  const [name, other] = [nameOf(asker.id), nameOf(slow)];
  const alsoSlow = others.length - quick.length - 1;
  const late = alsoSlow > 0 ? `${other} and ${alsoSlow} more` : other;
  const odds = `Each reply has a ${percent(slowShare)}% chance of being slow. The more replies you need, the likelier it is that one is.`;
  const request = {
    title: 'One request',
    columns: ['Time'],
    rows: [
      row(`${quick.length} of you`, shownAt(0, plain('replied at once'))),
      row(late, shownAt(1, wrong('took a second'))),
      row(`${name}, the asker`, shownAt(1, wrong('waited a second'))),
    ],
    verdict: '',
  };
  return {
    who: [asker.id, ...quick.slice(0, reply ? 3 : 0).map(({ id }) => id), slow],
    messages: reply ? [...soon, reply] : soon,
    diagram: reply && copies === 1 ? holdings(request, oddsPanel(slowShare, asker.group.length - 1)) : undefined,
    keyMessages: reply ? [reply] : [],
    // The asker only counts a request when all replies have arrived.
    shows: (id, { asked }) => (id === asker.id && asked === (end.reported.asked ?? 0) - 1 ? 'waits for replies' : null),
    moments: reply
      ? [
          [
            asker.id,
            began,
            `${name} sent a request to all ${others.length} others${copies > 1 ? ', twice' : ''}. ${quick.length} replied at once.`,
          ],
          [slow, reply.sentAt, `${late} took a second. ${name} needed every reply, so ${name} had to wait.`],
          ...(copies > 1 ? [] : [[asker.id, end.at, odds] as const]),
        ]
      : [
          [slow, at, `${name} asked everyone twice. One of ${other}’s replies was going to take a second.`],
          [asker.id, end.at, `But ${other}’s other reply came at once, so ${name} didn’t have to wait.`],
        ],
  };
};

/** How the chance of a slow request grows with the number of replies. */
function oddsPanel(slow: number, replies: number) {
  const chanceWith = (count: number) => Math.round(100 * waits({ slow, copies: 1 }, count + 1));
  const [often, quick] = [chanceWith(replies), 100 - percent(slow)];
  return shownAt(2, {
    title: 'The chance of waiting',
    columns: ['On average'],
    rows: [...new Set([1, Math.ceil(replies / 2), replies])].map((count) => {
      const look = count === replies ? marked : plain;
      const chance = chanceWith(count);
      return row(count === 1 ? '1 reply' : `${count} replies`, withBar(look(`${chance}%`), chance, often));
    }),
    verdict:
      replies === 1
        ? `With only one reply, a request is slow as often as that reply is: ${oddsText(slow)}.`
        : `All ${replies} replies are quick in only ${quick}% × ${quick}%${replies > 2 ? ' × …' : ''} ≈ ${100 - often}% of requests. The other ${often}% wait: about ${oddsText(waits({ slow, copies: 1 }, replies + 1))}.`,
  });
}

export const concept = ({ copies }: LabTypes['settings']): Concept => ({
  name: 'tail latency',
  more: copies > 1 ? 'asking twice is one cure' : 'the rare, slowest replies decide how long you wait',
  read: 'Dean and Barroso, The Tail at Scale, 2013',
  href: 'https://research.google/pubs/the-tail-at-scale/',
});

export const labels: Labels<LabTypes> = { 'question-answer': 'reply' };

import type { Concept, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import { SLOW_MS, type LabTypes } from './ask-all.ts';

/** Rounds to 5%, except near 0% and 100%: nobody guesses 69 rather than 70. */
export function percent(share: number): number {
  const step = share > 0.1 && share < 0.9 ? 5 : 1;
  return step * Math.round((100 * share) / step);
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
  const often = percent(waits({ slow: slowShare, copies }, asker.group.length));
  const odds = `Only ${percent(slowShare)}% of replies are slow. But among ${others.length} replies, one is slow ${often}% of the time.`;
  return {
    who: [asker.id, ...quick.slice(0, reply ? 3 : 0).map(({ id }) => id), slow],
    messages: reply ? [...soon, reply] : soon,
    keyMessages: reply ? [reply] : [],
    // The asker only counts a request when all replies have arrived.
    shows: (id, { asked }) => (id === asker.id && asked === (end.reported.asked ?? 0) - 1 ? 'waits for replies' : null),
    moments: reply
      ? [
          [
            asker.id,
            began,
            `${name} asked all ${others.length} others${copies > 1 ? ' twice' : ''}. ${quick.length} replied at once.`,
          ],
          [slow, reply.sentAt, `${other} took a second. ${name} needed every reply, so ${name} had to wait.`],
          ...(copies > 1 ? [] : [[asker.id, end.at, odds] as const]),
        ]
      : [
          [slow, at, `${name} asked everyone twice. One of ${other}’s replies was going to take a second.`],
          [asker.id, end.at, `But ${other}’s other reply came at once, so ${name} didn’t have to wait.`],
        ],
  };
};

export const concept = ({ copies }: LabTypes['settings']): Concept => ({
  name: 'tail latency',
  ...(copies > 1 && { more: 'asking twice is one cure' }),
  read: 'Dean and Barroso, The Tail at Scale, 2013',
  href: 'https://research.google/pubs/the-tail-at-scale/',
});

export const labels: Labels<LabTypes> = { 'question-answer': 'reply' };

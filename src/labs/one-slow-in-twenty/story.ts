import type { Concept, Story, StoryBuilder } from '../lab.ts';
import { SLOW_MS, type LabTypes } from './ask-all.ts';

/** By then, all quick replies have arrived, and nobody has been asked again. */
const SOON_MS = 0.4 * SLOW_MS;

/** A slow reply that the asker had to wait for, or else a node that was asked twice and only slow once. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { copies },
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
  return {
    who: [asker.id, ...quick.slice(0, reply ? 3 : 0).map(({ id }) => id), slow],
    messages: reply ? [...soon, reply] : soon,
    words: { 'question-answer': 'reply' },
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

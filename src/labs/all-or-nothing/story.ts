import type { Concept, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import { ddiaChapter } from '../../lab-kit/sources.ts';
import type { LabTypes } from './commit.ts';

/** One node heard the outcome before the coordinator crashed. The others had promised to wait for it. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { keepsDisk },
): Story<LabTypes> | string => {
  const [{ id: coordinator, downAt, upAt }, ...others] = all;
  const ends = reports.filter(({ reported }) => reported.commits !== undefined);
  const paid = ends.find(({ reported }) => reported.commits);
  if (!paid) return 'Not everyone voted yes, so nobody had to pay. Play it again.';
  const late = ends.filter(({ at }) => downAt !== null && at > downAt);
  const last = late.at(-1);
  if (downAt === null || upAt === null || !last)
    return 'Nobody had to wait for the coordinator this time. Play it again.';

  const [name, firstPayer] = [nameOf(coordinator), nameOf(paid.id)];
  // Somebody may also back out before the crash, while others are slow to vote.
  const backedOut = ends.findLast(({ at, reported }) => reported.votes && !reported.commits && at < upAt);
  const waiting = late.find(({ id }) => id !== backedOut?.id && id !== paid.id) ?? last;
  const hasTold = paid.at <= downAt;
  return {
    who: [[coordinator, 'the coordinator'], ...new Set([paid.id, backedOut?.id ?? waiting.id, waiting.id, last.id])],
    messages: messages.filter(({ type }) => type === 'prepare-answer' || type === 'outcome-answer'),
    keyMessages: messages.filter(({ type }) => type === 'outcome-answer'),
    shows: (id, { votes, commits }) => {
      if (commits === undefined) return votes ? 'promised, waiting' : null;
      return commits ? 'paid' : id === backedOut?.id ? 'backed out' : 'didn’t pay';
    },
    moments: [
      [
        coordinator,
        downAt,
        `All ${others.length} promised to pay. ${name}, the coordinator, ${hasTold ? `told only ${firstPayer} to do it` : 'decided that they must'}, then crashed.`,
      ],
      backedOut
        ? [
            backedOut.id,
            backedOut.at,
            `${nameOf(backedOut.id)} has promised to pay if all do, but is tired of waiting, and backs out.${paid.at < backedOut.at ? ` ${firstPayer} has already paid.` : ''}`,
          ]
        : [
            waiting.id,
            (downAt + upAt) / 2,
            `${nameOf(waiting.id)} hears nothing. It can’t pay, as somebody may have said no, or back out, as somebody may have paid.`,
          ],
      [
        last.id,
        last.at,
        keepsDisk
          ? `${name} is back and tells the others to pay.`
          : `${name} is back, but has lost its disk. It doesn’t remember, and says no.`,
      ],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'two-phase commit',
  more: 'as long as you wait, you are in doubt',
  read: 'Two-phase commit protocol',
  href: 'https://en.wikipedia.org/wiki/Two-phase_commit_protocol',
  source: ddiaChapter(9),
});

export const labels: Labels<LabTypes> = {
  prepare: 'will you pay?',
  'prepare-answer': ({ yes }) => (yes ? 'I promise' : 'no'),
  outcome: 'must I pay?',
  'outcome-answer': ({ commit }) => (commit ? 'pay' : 'don’t pay'),
};

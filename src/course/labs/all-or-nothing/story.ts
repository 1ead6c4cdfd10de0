import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { HoldingsItem } from '../../../room/lesson/diagram.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './commit.ts';

/** For each node that had to wait for the coordinator. */
export const secondsBlocked = ([{ downAt }, ...others]: Group<LabTypes>) =>
  others.map(({ at }) => ((at.commits ?? 0) - (downAt ?? Infinity)) / 1_000).filter((seconds) => seconds >= 0.5);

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
  const quitters = others.filter(({ at, reported }) => reported.commits === false && (at.commits ?? Infinity) < upAt);
  const blocked = others.filter((one) => one.id !== paid.id && !quitters.includes(one));
  const payers = blocked.filter(({ reported }) => reported.commits);
  const namesOf = (some: readonly PlayerView<LabTypes>[]) =>
    some.length === 1 ? nameOf(some[0]!.id) : `${some.length} others`;
  const rowOf = (some: readonly PlayerView<LabTypes>[], meanwhile: string, end: HoldingsItem) =>
    some.length > 0
      ? [row(namesOf(some), shownAt(0, plain('promised')), shownAt(1, wrong(meanwhile)), shownAt(2, end))]
      : [];
  const diagram = holdings({
    title: '',
    columns: ['Before the crash', `While ${name} is down`, `When ${name} is back`],
    rows: [
      row(firstPayer, shownAt(0, plain('promised')), shownAt(0, marked('paid')), shownAt(2, marked('paid'))),
      ...rowOf(quitters, 'backed out', missing('didn’t pay')),
      ...rowOf(payers, 'had to wait', marked('paid')),
      ...rowOf(
        blocked.filter((one) => !payers.includes(one)),
        'had to wait',
        missing('didn’t pay'),
      ),
    ],
    verdict: 'While you wait, somebody may already have paid. If you back out, it’s no longer everyone or nobody.',
  });
  const meanwhile = Math.min(last.at, Math.max(downAt, backedOut?.at ?? (downAt + upAt) / 2));
  return {
    diagram,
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
            meanwhile,
            `${nameOf(backedOut.id)} had promised to pay, but got tired of waiting, and backed out.${paid.at < backedOut.at ? ` ${firstPayer} had already paid.` : ''}`,
          ]
        : [
            waiting.id,
            meanwhile,
            'The others heard nothing. They couldn’t know whether everyone had promised, so they had to wait.',
          ],
      [
        last.id,
        last.at,
        keepsDisk
          ? `${name} came back, and told the others to pay.`
          : `${name} came back without its disk. It didn’t remember, and said no.`,
      ],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'two-phase commit',
  more: 'first everyone promises, and then the coordinator tells them the outcome',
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

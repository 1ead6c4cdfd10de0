import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { HoldingsItem } from '../../../room/activity/diagram.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './commit.ts';

/**
 * Explains on the projector how a round of two-phase commit went. To commit is to pay. A story is a timeline with up to
 * three captioned `moments`. `holdings` makes a table, in which `shownAt(n, …)` reveals a cell at moment n. A player's
 * `at` says when it reported each field, and `downAt` and `upAt` when it crashed and came back.
 */

/** A shorter wait after the crash doesn't count as being blocked. */
const MIN_BLOCKED_SECONDS = 0.5;

/** For each participant that had to wait: the seconds from the coordinator's crash until its own outcome. */
export const secondsBlocked = ([{ downAt }, ...others]: Group<LabTypes>) =>
  others
    .map(({ at }) => ((at.didCommit ?? 0) - (downAt ?? Infinity)) / 1_000)
    .filter((seconds) => seconds >= MIN_BLOCKED_SECONDS);

/** One node heard the outcome before the coordinator crashed. The others had promised to wait for it. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { keepsDisk },
): Story<LabTypes> | string => {
  const [{ id: coordinator, downAt, upAt }, ...others] = players;
  const decisions = reports.filter(({ reported }) => reported.didCommit !== undefined);
  const firstCommit = decisions.find(({ reported }) => reported.didCommit);
  if (!firstCommit) return 'Not everyone voted yes, so nobody had to pay. Play it again.';
  const decisionsAfterCrash = decisions.filter(({ at }) => downAt !== null && at > downAt);
  const lastDecision = decisionsAfterCrash.at(-1);
  if (downAt === null || upAt === null || !lastDecision)
    return 'Nobody had to wait for the coordinator this time. Play it again.';

  const [coordinatorName, firstPayerName] = [nameOf(coordinator), nameOf(firstCommit.id)];
  // Somebody may also back out before the crash, while others are slow to vote.
  const backedOut = decisions.findLast(({ at, reported }) => reported.votedYes && !reported.didCommit && at < upAt);
  const waiter = decisionsAfterCrash.find(({ id }) => id !== backedOut?.id && id !== firstCommit.id) ?? lastDecision;
  const wasPaidBeforeCrash = firstCommit.at <= downAt;
  const quitters = others.filter(
    ({ at, reported }) => reported.didCommit === false && (at.didCommit ?? Infinity) < upAt,
  );
  const blocked = others.filter((player) => player.id !== firstCommit.id && !quitters.includes(player));
  const blockedPayers = blocked.filter(({ reported }) => reported.didCommit);
  const namesOf = (subset: readonly PlayerView<LabTypes>[]) =>
    subset.length === 1 ? nameOf(subset[0]!.id) : `${subset.length} others`;
  const rowUnlessEmpty = (subset: readonly PlayerView<LabTypes>[], whileDown: string, finalCell: HoldingsItem) =>
    subset.length > 0
      ? [row(namesOf(subset), shownAt(0, plain('promised')), shownAt(1, wrong(whileDown)), shownAt(2, finalCell))]
      : [];
  const diagram = holdings({
    title: '',
    columns: ['Before the crash', `While ${coordinatorName} is down`, `When ${coordinatorName} is back`],
    rows: [
      row(firstPayerName, shownAt(0, plain('promised')), shownAt(0, marked('paid')), shownAt(2, marked('paid'))),
      ...rowUnlessEmpty(quitters, 'backed out', missing('didn’t pay')),
      ...rowUnlessEmpty(blockedPayers, 'had to wait', marked('paid')),
      ...rowUnlessEmpty(
        blocked.filter((player) => !blockedPayers.includes(player)),
        'had to wait',
        missing('didn’t pay'),
      ),
    ],
    verdict: 'While you wait, somebody may already have paid. If you back out, it’s no longer everyone or nobody.',
  });
  const middleMomentAt = Math.min(lastDecision.at, Math.max(downAt, backedOut?.at ?? (downAt + upAt) / 2));
  return {
    diagram,
    who: [
      [coordinator, 'the coordinator'],
      ...new Set([firstCommit.id, backedOut?.id ?? waiter.id, waiter.id, lastDecision.id]),
    ],
    messages: messages.filter(({ type }) => type === 'prepare-answer' || type === 'outcome-answer'),
    keyMessages: messages.filter(({ type }) => type === 'outcome-answer'),
    shows: (id, { votedYes, didCommit }) => {
      if (didCommit === undefined) return votedYes ? 'promised, waiting' : null;
      return didCommit ? 'paid' : id === backedOut?.id ? 'backed out' : 'didn’t pay';
    },
    moments: [
      [
        coordinator,
        downAt,
        `All ${others.length} promised to pay. ${coordinatorName}, the coordinator, ${wasPaidBeforeCrash ? `told only ${firstPayerName} to do it` : 'decided that they must'}, then crashed.`,
      ],
      backedOut
        ? [
            backedOut.id,
            middleMomentAt,
            `${nameOf(backedOut.id)} had promised to pay, but got tired of waiting, and backed out.${firstCommit.at < backedOut.at ? ` ${firstPayerName} had already paid.` : ''}`,
          ]
        : [
            waiter.id,
            middleMomentAt,
            'The others heard nothing. They couldn’t know whether everyone had promised, so they had to wait.',
          ],
      [
        lastDecision.id,
        lastDecision.at,
        keepsDisk
          ? `${coordinatorName} came back, and told the others to pay.`
          : `${coordinatorName} came back without its disk. It didn’t remember, and said no.`,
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

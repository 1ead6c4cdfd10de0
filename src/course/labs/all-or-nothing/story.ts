import type {
  Concept,
  PlayerGroup,
  PlayerView,
  Story,
  StoryBuilder,
  ArrowLabels,
} from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  missingEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { CellEntry } from '../../../room/activity/diagram.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './commit.ts';

/**
 * Explains on the projector how a round of two-phase commit went. To commit is to pay. A story is a timeline with up to
 * three `moments`, numbered from 0, each [node, time, caption]. A player's `reportedAt` says when it reported each
 * field, and `downAt` and `upAt` when it crashed and came back.
 */

/** A shorter wait after the crash doesn't count as being blocked. */
const MIN_BLOCKED_SECONDS = 0.5;

/** For each participant that had to wait: the seconds from the coordinator's crash until its own outcome. */
export const secondsBlocked = ([{ downAt }, ...participants]: PlayerGroup<LabTypes>) =>
  participants
    .map(({ reportedAt }) => ((reportedAt.didCommit ?? 0) - (downAt ?? Infinity)) / 1_000)
    .filter((seconds) => seconds >= MIN_BLOCKED_SECONDS);

/** One node heard the outcome before the coordinator crashed. The others had promised to wait for it. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { keepsDisk },
): Story<LabTypes> | string => {
  const [{ id: coordinator, downAt, upAt }, ...participants] = players;
  // The reports in which a participant committed or aborted, earliest first.
  const decisions = reports.filter(({ reported }) => reported.didCommit !== undefined);
  const firstCommit = decisions.find(({ reported }) => reported.didCommit);
  if (!firstCommit) return 'Not everyone voted yes, so nobody had to pay. Play it again.';
  const decisionsAfterCrash = decisions.filter(({ at }) => downAt !== null && at > downAt);
  const lastDecision = decisionsAfterCrash.at(-1);
  if (downAt === null || upAt === null || !lastDecision)
    return 'Nobody had to wait for the coordinator this time. Play it again.';

  const [coordinatorName, firstPayerName] = [nameOf(coordinator), nameOf(firstCommit.id)];
  // Somebody may also back out before the crash, while others are slow to vote.
  const backOutReport = decisions.findLast(({ at, reported }) => reported.votedYes && !reported.didCommit && at < upAt);
  // One participant that had to wait stands for all of them.
  const blockedExample =
    decisionsAfterCrash.find(({ id }) => id !== backOutReport?.id && id !== firstCommit.id) ?? lastDecision;
  const wasPaidBeforeCrash = firstCommit.at <= downAt;
  const backedOutPlayers = participants.filter(
    ({ reportedAt, reported }) => reported.didCommit === false && (reportedAt.didCommit ?? Infinity) < upAt,
  );
  const blocked = participants.filter((player) => player.id !== firstCommit.id && !backedOutPlayers.includes(player));
  const blockedPayers = blocked.filter(({ reported }) => reported.didCommit);
  const namesOf = (subset: readonly PlayerView<LabTypes>[]) =>
    subset.length === 1 ? nameOf(subset[0]!.id) : `${subset.length} others`;
  const rowUnlessEmpty = (subset: readonly PlayerView<LabTypes>[], whileDown: string, finalCell: CellEntry) =>
    subset.length > 0
      ? [
          tableRow(
            namesOf(subset),
            shownFromMoment(0, plainEntry('promised')),
            shownFromMoment(1, wrongEntry(whileDown)),
            shownFromMoment(2, finalCell),
          ),
        ]
      : [];
  const diagram = tableDiagram({
    title: '',
    columns: ['Before the crash', `While ${coordinatorName} is down`, `When ${coordinatorName} is back`],
    rows: [
      tableRow(
        firstPayerName,
        shownFromMoment(0, plainEntry('promised')),
        shownFromMoment(0, highlightedEntry('paid')),
        shownFromMoment(2, highlightedEntry('paid')),
      ),
      ...rowUnlessEmpty(backedOutPlayers, 'backed out', missingEntry('didn’t pay')),
      ...rowUnlessEmpty(blockedPayers, 'had to wait', highlightedEntry('paid')),
      ...rowUnlessEmpty(
        blocked.filter((player) => !blockedPayers.includes(player)),
        'had to wait',
        missingEntry('didn’t pay'),
      ),
    ],
    verdict: 'While you wait, somebody may already have paid. If you back out, it’s no longer everyone or nobody.',
  });
  const middleMomentAt = Math.min(lastDecision.at, Math.max(downAt, backOutReport?.at ?? (downAt + upAt) / 2));
  return {
    diagram,
    shownNodes: [
      [coordinator, 'the coordinator'],
      ...new Set([firstCommit.id, backOutReport?.id ?? blockedExample.id, blockedExample.id, lastDecision.id]),
    ],
    messages: messages.filter(({ type }) => type === 'prepare-answer' || type === 'outcome-answer'),
    keyMessages: messages.filter(({ type }) => type === 'outcome-answer'),
    stateLabel: (id, { votedYes, didCommit }) => {
      if (didCommit === undefined) return votedYes ? 'promised, waiting' : null;
      return didCommit ? 'paid' : id === backOutReport?.id ? 'backed out' : 'didn’t pay';
    },
    moments: [
      [
        coordinator,
        downAt,
        `All ${participants.length} promised to pay. ${coordinatorName}, the coordinator, ${wasPaidBeforeCrash ? `told only ${firstPayerName} to do it` : 'decided that they must'}, then crashed.`,
      ],
      backOutReport
        ? [
            backOutReport.id,
            middleMomentAt,
            `${nameOf(backOutReport.id)} had promised to pay, but got tired of waiting, and backed out.${firstCommit.at < backOutReport.at ? ` ${firstPayerName} had already paid.` : ''}`,
          ]
        : [
            blockedExample.id,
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
  definition: 'first everyone promises, and then the coordinator tells them the outcome',
  linkTitle: 'Two-phase commit protocol',
  href: 'https://en.wikipedia.org/wiki/Two-phase_commit_protocol',
  citation: ddiaChapter(9),
});

export const labels: ArrowLabels<LabTypes> = {
  prepare: 'will you pay?',
  'prepare-answer': ({ yes }) => (yes ? 'I promise' : 'no'),
  outcome: 'must I pay?',
  'outcome-answer': ({ commit }) => (commit ? 'pay' : 'don’t pay'),
};

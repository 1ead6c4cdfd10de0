import type { Concept, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  withBar,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { SLOW_MS, type LabTypes } from './ask-all.ts';

/**
 * Explains tail latency on the projector. The first player, the asker, needs a reply from all others. The setting
 * `slow` is the share of replies that are slow, and `copies` is how often each node is asked. A story is a timeline
 * with up to three `moments`, numbered from 0, each [node, time, caption].
 */

/** Rounds to 5%, except near 0% and 100%: nobody guesses 69 rather than 70. */
export function roundedPercent(share: number): number {
  const step = share > 0.1 && share < 0.9 ? 5 : 1;
  return step * Math.round((100 * share) / step);
}

/** The same rounded share as a fraction in its lowest terms, such as ‘1 in 4’. */
export function oddsText(share: number): string {
  const divisor = [100, 50, 25, 20, 10, 5, 4, 2].find((factor) => roundedPercent(share) % factor === 0) ?? 1;
  return `${roundedPercent(share) / divisor} in ${100 / divisor}`;
}

/** The probability that a request has to wait for a slow reply. `size` includes the asker. */
export const waitChance = ({ slow, copies }: LabTypes['settings'], size: number) =>
  1 - (1 - slow ** copies) ** (size - 1);

/** This long after a request began, all quick replies have arrived, and the asker hasn't retried yet. */
const QUICK_WINDOW_MS = 0.4 * SLOW_MS;

/** Shows a slow reply that the asker had to wait for, or else a node that was asked twice and only slow once. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { copies, slow: slowShare },
): Story<LabTypes> | string => {
  const [asker, ...others] = players;
  const slowCases = reports.flatMap(({ id, at, cause: question }) => {
    if (id === asker.id) return [];
    // A replier only reports when a question arrives to which it will reply slowly. The asker's next report ends that
    // request. `reply` is null if the asker didn't have to wait for it.
    const endReport = reports.find((report) => report.id === asker.id && report.at > (question?.sentAt ?? Infinity));
    const reply = messages.find(({ cause }) => cause === question);
    return question && endReport
      ? [{ id, at, question, endReport, reply: reply && reply.sentAt < endReport.at ? reply : null }]
      : [];
  });
  const shownCase = slowCases.findLast(({ reply }) => reply) ?? slowCases.at(-1);
  if (!shownCase) return 'No reply was slow this time, so nobody had to wait. Play it again.';

  const {
    id: slowId,
    at,
    question: { sentAt: startedAt },
    endReport,
    reply,
  } = shownCase;
  const earlyMessages = messages.filter(
    ({ sentAt }) => sentAt >= startedAt && sentAt < Math.min(endReport.at, startedAt + QUICK_WINDOW_MS),
  );
  const quickRepliers = others.filter(({ id }) => id !== slowId && earlyMessages.some(({ from }) => from === id));
  const [askerName, slowName] = [nameOf(asker.id), nameOf(slowId)];
  const otherSlowCount = others.length - quickRepliers.length - 1;
  const slowNames = otherSlowCount > 0 ? `${slowName} and ${otherSlowCount} more` : slowName;
  const oddsCaption = `Each reply has a ${roundedPercent(slowShare)}% chance of being slow. The more replies you need, the likelier it is that one is.`;
  const requestTable = {
    title: 'One request',
    columns: ['Time'],
    rows: [
      tableRow(`${quickRepliers.length} of you`, shownFromMoment(0, plainEntry('replied at once'))),
      tableRow(slowNames, shownFromMoment(1, wrongEntry('took a second'))),
      tableRow(`${askerName}, the asker`, shownFromMoment(1, wrongEntry('waited a second'))),
    ],
    verdict: '',
  };
  return {
    shownNodes: [asker.id, ...quickRepliers.slice(0, reply ? 3 : 0).map(({ id }) => id), slowId],
    messages: reply ? [...earlyMessages, reply] : earlyMessages,
    diagram:
      reply && copies === 1 ? tableDiagram(requestTable, oddsTable(slowShare, asker.group.length - 1)) : undefined,
    keyMessages: reply ? [reply] : [],
    // The asker only counts a request when all replies have arrived.
    stateLabel: (id, { requestCount }) =>
      id === asker.id && requestCount === (endReport.reported.requestCount ?? 0) - 1 ? 'waits for replies' : null,
    moments: reply
      ? [
          [
            asker.id,
            startedAt,
            `${askerName} sent a request to all ${others.length} others${copies > 1 ? ', twice' : ''}. ${quickRepliers.length} replied at once.`,
          ],
          [
            slowId,
            reply.sentAt,
            `${slowNames} took a second. ${askerName} needed every reply, so ${askerName} had to wait.`,
          ],
          ...(copies > 1 ? [] : [[asker.id, endReport.at, oddsCaption] as const]),
        ]
      : [
          [slowId, at, `${askerName} asked everyone twice. One of ${slowName}’s replies was going to take a second.`],
          [asker.id, endReport.at, `But ${slowName}’s other reply came at once, so ${askerName} didn’t have to wait.`],
        ],
  };
};

/** A table of how the chance of a slow request grows with the number of replies. It appears at the last moment. */
function oddsTable(slowShare: number, replyCount: number) {
  const chanceWith = (count: number) => Math.round(100 * waitChance({ slow: slowShare, copies: 1 }, count + 1));
  const [waitPercent, quickPercent] = [chanceWith(replyCount), 100 - roundedPercent(slowShare)];
  return shownFromMoment(2, {
    title: 'The chance of waiting',
    columns: ['On average'],
    rows: [...new Set([1, Math.ceil(replyCount / 2), replyCount])].map((count) => {
      const cellStyle = count === replyCount ? highlightedEntry : plainEntry;
      const chance = chanceWith(count);
      return tableRow(
        count === 1 ? '1 reply' : `${count} replies`,
        withBar(cellStyle(`${chance}%`), chance, waitPercent),
      );
    }),
    verdict:
      replyCount === 1
        ? `With only one reply, a request is slow as often as that reply is: ${oddsText(slowShare)}.`
        : `All ${replyCount} replies are quick in only ${quickPercent}% × ${quickPercent}%${replyCount > 2 ? ' × …' : ''} ≈ ${100 - waitPercent}% of requests. The other ${waitPercent}% wait: about ${oddsText(waitChance({ slow: slowShare, copies: 1 }, replyCount + 1))}.`,
  });
}

export const concept = ({ copies }: LabTypes['settings']): Concept => ({
  name: 'tail latency',
  definition: copies > 1 ? 'asking twice is one cure' : 'the rare, slowest replies decide how long you wait',
  linkTitle: 'Dean and Barroso, The Tail at Scale, 2013',
  href: 'https://research.google/pubs/the-tail-at-scale/',
});

export const labels: ArrowLabels<LabTypes> = { 'question-answer': 'reply' };

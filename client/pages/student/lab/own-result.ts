import type { StudentActivityView } from '../../../session/student/snapshot/activity-view.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The sentences that a student reads in a lab about their own prediction, node and team. */

/**
 * Says whether the student's prediction was right, and how many classmates agreed. `outcome` is the answer that
 * this round bore out.
 */
export function answerFeedback({
  chosen,
  rightAnswers,
  outcome,
  answerCounts,
}: Pick<StudentActivityView, 'chosen' | 'rightAnswers' | 'outcome' | 'answerCounts'>): string {
  const answerSentence = `You said ‘${chosen}’.`;
  const verdict = rightAnswers.includes(chosen!) ? 'That’s right' : `The answer is ‘${rightAnswers[0]}’`;
  // By chance, or because it ended early, a round may have shown something else.
  const caveat = rightAnswers.includes(outcome!) ? '' : ', although this round didn’t show it';
  // Both counts leave out the student's own answer.
  const otherCount = Object.values(answerCounts ?? {}).reduce((sum, count) => sum + count, -1);
  const agreeingCount = (answerCounts?.[chosen!] ?? 1) - 1;
  const agreementSentence = `${agreeingCount || 'None'} of the ${otherCount} others agreed with you.`;
  return [
    answerSentence,
    ...(rightAnswers.length > 0 ? [`${verdict}${caveat}.`] : []),
    ...(otherCount > 1
      ? [agreementSentence]
      : otherCount === 1
        ? [`The other one ${agreeingCount ? 'agreed' : 'disagreed'} with you.`]
        : []),
  ].join(' ');
}

/** Says what the node did about the choices that its student didn't make. Null if there were none. */
export function nodeChoicesText({ nodeChoiceLabels }: Pick<StudentActivityView, 'nodeChoiceLabels'>): string | null {
  if (nodeChoiceLabels.length === 0) return null;
  const quoted = nodeChoiceLabels.flatMap((label) => (label === null ? [] : `‘${label}’`));
  return quoted.length === 0
    ? 'You left a choice open, so your node went on without it.'
    : `You hadn’t chosen yet, so your node chose ${quoted.join(' and ')}.`;
}

export function timeLeftText(leftMs: Milliseconds): string {
  const seconds = Math.max(1, Math.round(leftMs / 1_000));
  return `You have ${seconds} ${seconds === 1 ? 'second' : 'seconds'} left.`;
}

/**
 * Says why the numbers on this phone may differ from the projector's, or null. `team` is a name such as 'Team 2'.
 * `result` is null until the round is over, and `isInTeam` says whether the result is about that team alone.
 */
export function teamScopeHint({
  team,
  result,
  isInTeam,
}: Pick<StudentActivityView, 'team' | 'result' | 'isInTeam'>): string | null {
  if (team === null) return null;
  if (result === null) return `Your node only knows about ${team}. The projector shows the whole class.`;
  return isInTeam ? `These numbers are ${team}’s. If the projector shows another team, its numbers may differ.` : null;
}

export const LEFT_ROUND_TEXTS: { readonly [why in NonNullable<StudentActivityView['leftRound']>]: string } = {
  'node was away': 'Your node was unplugged, asleep or reloaded, so the round went on without it.',
  'team lost a node': 'Your team lost a node and couldn’t finish, so the class went on without your team.',
  'team was stuck':
    'Your team was stuck, so the class went on without it. That can happen if one node is cut off, or breaks the protocol.',
};

import { markedRight } from '../lab-kit/question.ts';
import { OWN_QUESTION, type QuestionSolution } from '../../room/activity/activity.ts';
import { NO_TEAM_PLAY } from '../lab-kit/no-team-play.ts';
import type { TeamLab } from '../lab-kit/kinds.ts';

/**
 * A question that the teacher has written is run as a lab that only has its opening question, and no experiment. So
 * it's asked, answered, counted, recorded and saved by the same code as a lab's prediction. The question is in the
 * lab's settings. Every student's page gets those, so the solution is only added once it's shown.
 */

export interface QuestionSettings extends Partial<QuestionSolution> {
  readonly question: string;
  readonly answers: readonly string[];
}

export const ownQuestion: TeamLab = {
  ...NO_TEAM_PLAY,
  name: OWN_QUESTION,
  title: 'Question',
  question: ({ question, answers, right: rightAnswers = [] }: QuestionSettings) => ({
    setup: '',
    question,
    answers: answers.map((answer) => (rightAnswers.includes(answer) ? markedRight(answer) : answer)),
  }),
};

/** The sentence that ends a question. A poll has no right answer, so it says what most people chose. */
export function resultTextOf(
  { right: rightAnswers }: QuestionSolution,
  counts: { readonly [answer: string]: number },
): string {
  if (rightAnswers.length === 1) return `The answer is ‘${rightAnswers[0]}’.`;
  if (rightAnswers.length > 1) return `${rightAnswers.length} of the answers are right.`;
  const maxCount = Math.max(0, ...Object.values(counts));
  const favourites = Object.keys(counts).filter((answer) => counts[answer] === maxCount);
  if (maxCount === 0) return 'Nobody answered.';
  return favourites.length === 1 ? `‘${favourites[0]}’ got the most votes.` : 'The vote is tied.';
}

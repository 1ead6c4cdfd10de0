import type { Lab } from '../../lesson/lab-kit/kinds.ts';
import { answerTextOf, defaultSettings, rightAnswersOf } from '../../lesson/lab-kit/question.ts';
import { teamSize } from '../../lesson/lab-kit/round.ts';

/** Some questions depend on how many play. The handbook shows what a class of this size is asked. */
export const SAMPLE_CLASS_SIZE = 28;

/** The whole class if the lab forms its own groups. Otherwise one team stands for all. */
export const sampleSizeOf = (lab: Lab): number =>
  lab.kind === 'teams' && lab.group.size !== undefined ? SAMPLE_CLASS_SIZE : teamSize(SAMPLE_CLASS_SIZE);

/** @param changes the settings of a variant */
export function questionOf(lab: Lab, changes: object = {}) {
  const asked =
    lab.kind === 'class' ? lab.question : lab.question({ ...defaultSettings(lab), ...changes }, sampleSizeOf(lab));
  return { ...asked, answers: asked.answers.map(answerTextOf), right: rightAnswersOf(asked) };
}

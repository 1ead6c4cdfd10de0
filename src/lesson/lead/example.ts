import { answerTextOf } from '../lab-kit/lab.ts';
import type { ExplainedRound, LabActivity, LabResult } from '../../room/activity/activity.ts';
import { labOf } from '../../room/lesson.ts';
import { type LeadState, type OpenLab, type Transition, transition, write } from './state.ts';
import { type ClassResult, missedAnswerOf, ownRoundOf } from './unfolding.ts';

/**
 * If no team's round has shown what a lab is about, the slides explain an example from the simulator. The class reads
 * its own headline while that is being searched for.
 */

export function classResultOf({ lab, reports }: OpenLab, activity: LabActivity, result: LabResult): ClassResult {
  const answers = lab
    .question(activity.settings, activity.size)
    .answers.map((answer) => ({ text: answerTextOf(answer), isRight: typeof answer !== 'string' }));
  const hasOwnCodePlayed = reports.groups().some((group) => group.some(({ ownCode }) => ownCode !== null));
  return { ...result, answers, isCounted: !activity.isDisturbed && !hasOwnCodePlayed };
}

/** Whether a lab's result is shown, and the round that its slides explain hasn't been chosen yet. */
export function isAwaitingExample({ room, hasProjector }: LeadState): boolean {
  const lab = labOf(room.lesson);
  return hasProjector && lab?.phase === 'result' && lab.solution === null && room.explained === null;
}

export function findExample(state: LeadState, activity: LabActivity, openLab: OpenLab): Transition {
  const outcome = missedAnswerOf(classResultOf(openLab, activity, state.room.result!));
  return transition(
    { ...state, task: { kind: 'finding example' } },
    { type: 'find example', round: activity.number, outcome },
  );
}

/** Without an example, the class's own round is explained. */
export function onExampleFound(state: LeadState, round: number, example: ExplainedRound | null): Transition {
  const { room, task } = state;
  if (task?.kind !== 'finding example' || labOf(room.lesson)?.number !== round) return transition(state);
  return write({ ...state, task: null }, {}, { explained: example ?? ownRoundOf(room.result!) });
}

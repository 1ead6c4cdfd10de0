import type { Plan, PlanStep } from '#src/plans/plan.ts';
import { type Achievement, isDone } from '../../platform/storage/progress.ts';

/** The same step counts in every plan that has it. A lab's variant is a step of its own. */
export function achievementOf(step: PlanStep): Achievement {
  if ('lab' in step) return `lab:${step.lab}${step.settings ? ` ${JSON.stringify(step.settings)}` : ''}`;
  if ('puzzle' in step) return `puzzle:${step.puzzle}`;
  if ('example' in step) return `example:${step.example}`;
  return 'watch' in step ? `watch:${step.watch}` : `question:${step.question}`;
}

export const isStepDone = (step: PlanStep): boolean => isDone(achievementOf(step));

/** Where a learner goes on. A puzzle that was skipped holds nobody up. Null if everything is done. */
export function firstOpenStep({ steps }: Plan): number | null {
  const open = steps.flatMap((step, index) => (isStepDone(step) ? [] : [{ step, index }]));
  return (open.find(({ step }) => !('puzzle' in step)) ?? open[0])?.index ?? null;
}

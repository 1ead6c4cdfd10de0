import type { Plan, PlanStep } from '#src/lesson/plan/plan.ts';
import { type Achievement, isDone } from '../../platform/storage/progress.ts';

/** The key under which a step is marked as done. It's the same in every plan. A lab's variant has a key of its own. */
export function achievementOf(step: PlanStep): Achievement {
  if ('lab' in step) return `lab:${step.lab}${step.settings ? ` ${JSON.stringify(step.settings)}` : ''}`;
  if ('puzzle' in step) return `puzzle:${step.puzzle}`;
  if ('example' in step) return `example:${step.example}`;
  return 'watch' in step ? `watch:${step.watch}` : `question:${step.question}`;
}

export const isStepDone = (step: PlanStep): boolean => isDone(achievementOf(step));

/** The index of the first step that isn't done. Skipped puzzles come last. Null if everything is done. */
export function firstOpenStep({ steps }: Plan): number | null {
  const open = steps.flatMap((step, index) => (isStepDone(step) ? [] : [{ step, index }]));
  return (open.find(({ step }) => !('puzzle' in step)) ?? open[0])?.index ?? null;
}

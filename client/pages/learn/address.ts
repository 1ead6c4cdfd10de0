import { COURSE } from '#src/course/bundled-plans.ts';
import type { Plan } from '#src/lesson/plan/plan.ts';
import { fragmentOf, planInLink } from '../../views/plan-editor/plan-address.ts';

/** `#PLAN` is the map of a plan, and `#3.PLAN` its third step. Without a plan, it's the whole course. */

export interface Place {
  readonly plan: Plan;
  /** The index of a step. Null for the map. */
  readonly step: number | null;
}

export function addressOf({ plan, step }: Place): string {
  return `#${step === null ? '' : `${step + 1}.`}${fragmentOf(plan)}`;
}

/** A damaged address leads to the map of the course, which says what was wrong. */
export async function placeAt(hash: string): Promise<Place & { readonly problem: string | null }> {
  const [, number, fragment = ''] = /^#?(?:(\d+)\.)?(.*)$/s.exec(hash)!;
  const opened = fragment === '' ? { plan: COURSE } : await planInLink(fragment);
  if ('problem' in opened) return { plan: COURSE, step: null, problem: opened.problem };
  const step = Number(number) - 1;
  return { plan: opened.plan, step: opened.plan.steps[step] ? step : null, problem: null };
}

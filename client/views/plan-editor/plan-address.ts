import { BUNDLED_PLANS } from '#src/course/bundled-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, PlanProblem } from '#src/lesson/plan/check.ts';
import type { Plan } from '#src/lesson/plan/plan.ts';
import type { OpenedPlan } from '#src/lesson/plan/plan-file.ts';

/** A link names a bundled plan, or carries a whole one. It's all in the fragment, so no server sees it. */

const WHOLE_PLAN = 'plan=';

/** The largest plan takes about half of this. Unlike YAML, JSON is parsed in linear time, so it needs no other limit. */
export const MAX_JSON_LENGTH = 1_000_000;

/** The fragment of a link to this plan, without the `#`. */
export function fragmentOf(plan: Plan): string {
  return (
    BUNDLED_PLANS.find((bundled) => bundled.plan === plan)?.name ??
    WHOLE_PLAN + encodeURIComponent(JSON.stringify(plan))
  );
}

export async function planInLink(fragment: string): Promise<OpenedPlan> {
  const bundled = BUNDLED_PLANS.find(({ name }) => name === fragment);
  if (bundled) return { plan: bundled.plan };
  if (!fragment.startsWith(WHOLE_PLAN))
    return { problem: 'This link can’t be opened: there’s no plan with that name.' };
  try {
    const json = decodeURIComponent(fragment.slice(WHOLE_PLAN.length));
    if (json.length > MAX_JSON_LENGTH) return { problem: 'This link is too long to be a plan. Ask for a new one.' };
    return { plan: await checkedPlan(JSON.parse(json), CATALOGUE) };
  } catch (error) {
    const why =
      error instanceof PlanProblem ? error.sentence : 'A part of it seems to be missing. Ask for the whole link.';
    return { problem: `This link can’t be opened. ${why}` };
  }
}

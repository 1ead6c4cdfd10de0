import { BUNDLED_PLANS } from '#src/course/bundled-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, PlanProblem } from '#src/lesson/plan/check.ts';
import type { Plan } from '#src/lesson/plan/plan.ts';
import type { OpenedPlan } from '#src/lesson/plan/plan-file.ts';

/**
 * Links to lesson plans. A link names a plan that comes with Netsplit, or carries a whole plan as JSON. Both are in the
 * URL's fragment, so no server sees them.
 */

const JSON_PREFIX = 'plan=';

/** The most characters of JSON in a link, so that parsing it stays quick. The largest valid plan takes about half. */
export const MAX_JSON_LENGTH = 1_000_000;

/** The fragment of a link to this plan, without the `#`. */
export function fragmentOf(plan: Plan): string {
  return (
    BUNDLED_PLANS.find((bundled) => bundled.plan === plan)?.name ??
    JSON_PREFIX + encodeURIComponent(JSON.stringify(plan))
  );
}

/** The plan that a fragment (without the `#`) names or carries, or a sentence that says why it can't be opened. */
export async function planInLink(fragment: string): Promise<OpenedPlan> {
  const bundled = BUNDLED_PLANS.find(({ name }) => name === fragment);
  if (bundled) return { plan: bundled.plan };
  if (!fragment.startsWith(JSON_PREFIX))
    return { problem: 'This link can’t be opened: there’s no plan with that name.' };
  try {
    const json = decodeURIComponent(fragment.slice(JSON_PREFIX.length));
    if (json.length > MAX_JSON_LENGTH) return { problem: 'This link is too long to be a plan. Ask for a new one.' };
    return { plan: await checkedPlan(JSON.parse(json), CATALOGUE) };
  } catch (error) {
    const reason =
      error instanceof PlanProblem ? error.sentence : 'A part of it seems to be missing. Ask for the whole link.';
    return { problem: `This link can’t be opened. ${reason}` };
  }
}

import type { Plan } from '#src/lesson/plan/plan.ts';

/** The plan that is being taught, as the teacher's page shows and steers it. */

export interface PlanView {
  readonly plan: Plan;
  /** The index of the current step: -1 before the first, and the number of steps after the last. */
  readonly at: number;
  /** The last move hasn't been completed yet. */
  readonly isBusy: boolean;
  /** False if a reload would lose the plan. */
  readonly isStored: boolean;
}

/** Each returns null, or a sentence that says why it failed. */
export interface PlanActions {
  /** Null puts the plan away. */
  use(plan: Plan | null): Promise<string | null>;
  /** Like `use`, but stays at the current step. */
  revise(plan: Plan): Promise<string | null>;
  goTo(index: number): Promise<string | null>;
}

import type { Plan } from '#src/lesson/plan/plan.ts';

/** The lesson plan being taught, a list of labs, questions and so on, as the teacher's page shows and steers it. */

export interface PlanView {
  readonly plan: Plan;
  /** The index of the current item: -1 before the first, and the number of items after the last. */
  readonly itemIndex: number;
  /** A press of ‘Next’ or ‘Back’, or a jump to an item, is still being carried out. */
  readonly isBusy: boolean;
  /** False if a reload would lose the plan. */
  readonly isStored: boolean;
}

/** Each action returns null, or a sentence that says why it failed. */
export interface PlanActions {
  /** Chooses the plan to teach. Null removes it. */
  use(plan: Plan | null): Promise<string | null>;
  /** Replaces the plan with an edited version, and stays at the current item. */
  revise(plan: Plan): Promise<string | null>;
  goTo(index: number): Promise<string | null>;
}

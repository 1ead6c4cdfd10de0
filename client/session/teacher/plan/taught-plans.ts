import type { Plan, PlanStep } from '#src/lesson/plan/plan.ts';
import { RoomRecord } from '../room-record.ts';

/**
 * The plan that is being taught in a room, and how far it has got. It stays in the teacher's browser, so the notes reach
 * neither the server nor a recording.
 */
export interface TaughtPlan {
  readonly plan: Plan;
  /** The index of the current step: -1 before the first, and the number of steps after the last. */
  readonly at: number;
  /** The index of the step that is being opened, if one is. */
  readonly entering?: number;
}

export const TAUGHT_PLANS = new RoomRecord<TaughtPlan>('netsplit.taught-plans', 1);

/** Null without a plan, before its first step and after its last. */
export const currentStepOf = (taught: Pick<TaughtPlan, 'plan' | 'at'> | null): PlanStep | null =>
  taught?.plan.steps[taught.at] ?? null;

export const notBegun = (plan: Plan): TaughtPlan => ({ plan, at: -1 });

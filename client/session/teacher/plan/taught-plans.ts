import type { Plan, Item } from '#src/lesson/plan/plan.ts';
import { PerRoomStorage } from '../per-room-storage.ts';

/**
 * The plan (a lesson's list of items) that is being taught in a room, and how far it has got. It stays in the teacher's
 * browser, so the speaker's notes reach neither the server nor a recording.
 */
export interface TaughtPlan {
  readonly plan: Plan;
  /** The index of the current item: -1 before the first, and the number of items after the last. */
  readonly itemIndex: number;
  /** Set while an item is being opened, so that a reloaded page can finish that. */
  readonly enteringIndex?: number;
}

export const TAUGHT_PLANS = new PerRoomStorage<TaughtPlan>('netsplit.taught-plans', /* format */ 2);

/** Null without a plan, before its first item and after its last. */
export const currentItemOf = (taught: Pick<TaughtPlan, 'plan' | 'itemIndex'> | null): Item | null =>
  taught?.plan.steps[taught.itemIndex] ?? null;

export const unstartedPlan = (plan: Plan): TaughtPlan => ({ plan, itemIndex: -1 });

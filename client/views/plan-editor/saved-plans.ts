import type { Plan } from '#src/lesson/plan/plan.ts';
import { randomHex } from '../../platform/random.ts';

/** The teacher's own plans, in this browser. One that is still being written may not pass `checkedPlan`. */

const PREFIX = 'netsplit.plan.';

export interface SavedPlan {
  readonly id: string;
  readonly plan: Plan;
  /** In milliseconds since 1970. */
  readonly savedAt: number;
}

/** The one that was changed last comes first. */
export function savedPlans(): readonly SavedPlan[] {
  const read = (key: string): SavedPlan[] => {
    try {
      return [JSON.parse(localStorage.getItem(key)!) as SavedPlan];
    } catch {
      return [];
    }
  };
  const keys = Object.keys(localStorage).filter((key) => key.startsWith(PREFIX));
  return keys.flatMap(read).sort((a, b) => b.savedAt - a.savedAt);
}

/** A plan that is already there keeps its id, so opening the same file or link twice makes no second copy. */
export function idFor(plan: Plan): string {
  return savedPlans().find((saved) => JSON.stringify(saved.plan) === JSON.stringify(plan))?.id ?? newId();
}

export const newId = (): string => randomHex(8);

/** @returns false if the browser's storage is full or blocked */
export function savePlan(id: string, plan: Plan): boolean {
  try {
    localStorage.setItem(PREFIX + id, JSON.stringify({ id, plan, savedAt: Date.now() } satisfies SavedPlan));
    return true;
  } catch {
    return false;
  }
}

export function deletePlan(id: string): void {
  localStorage.removeItem(PREFIX + id);
}

import { type Plan, upgradedItem } from '#src/lesson/plan/plan.ts';
import { randomHex } from '../../platform/random.ts';

/** The teacher's own lesson plans, in `localStorage`. They aren't validated, as unfinished ones are saved too. */

const KEY_PREFIX = 'netsplit.plan.';

export interface SavedPlan {
  readonly id: string;
  readonly plan: Plan;
  /** In milliseconds since 1970. */
  readonly savedAt: number;
}

/** All saved plans, the most recently changed first. Entries that can't be read are skipped. */
export function savedPlans(): readonly SavedPlan[] {
  const read = (key: string): SavedPlan[] => {
    try {
      const saved = JSON.parse(localStorage.getItem(key)!) as SavedPlan;
      return [{ ...saved, plan: { ...saved.plan, steps: saved.plan.steps.map(upgradedItem) } }];
    } catch {
      return [];
    }
  };
  const keys = Object.keys(localStorage).filter((key) => key.startsWith(KEY_PREFIX));
  return keys.flatMap(read).sort((a, b) => b.savedAt - a.savedAt);
}

/** The id of an equal saved plan, or else a new id. So opening the same file or link twice makes no second copy. */
export function existingOrNewIdFor(plan: Plan): string {
  return savedPlans().find((saved) => JSON.stringify(saved.plan) === JSON.stringify(plan))?.id ?? newId();
}

export const newId = (): string => randomHex(8);

/** @returns false if the browser's storage is full or blocked */
export function savePlan(id: string, plan: Plan): boolean {
  try {
    localStorage.setItem(KEY_PREFIX + id, JSON.stringify({ id, plan, savedAt: Date.now() } satisfies SavedPlan));
    return true;
  } catch {
    return false;
  }
}

export function deletePlan(id: string): void {
  localStorage.removeItem(KEY_PREFIX + id);
}

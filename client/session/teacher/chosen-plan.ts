import type { Plan } from '#src/lesson/plan/plan.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';

/** Hands a plan from the page on which it was prepared to the teacher's page, which this tab opens next. */

const storageKeyOf = (room: RoomCode) => `netsplit.chosen-plan ${room}`;

/** Returns false if the browser's storage is full or blocked. */
export function handOverPlan(room: RoomCode, plan: Plan): boolean {
  try {
    sessionStorage.setItem(storageKeyOf(room), JSON.stringify(plan));
    return true;
  } catch {
    return false;
  }
}

/** Calls `teach` if a plan was handed over. The plan is kept until it has been taught, so a reload doesn't lose it. */
export async function takeOverPlan(room: RoomCode, teach: (plan: unknown) => Promise<void>): Promise<void> {
  const text = sessionStorage.getItem(storageKeyOf(room));
  if (text === null) return;
  await teach(JSON.parse(text));
  sessionStorage.removeItem(storageKeyOf(room));
}

import type { Plan } from '#src/plans/plan.ts';
import type { RoomCode } from '#src/vocabulary.ts';

/**
 * The plan that is being taught in a room, and how far it has got. It stays in the teacher's browser, so the notes reach
 * neither the server nor a recording. All tabs of that browser share it.
 */
export interface TaughtPlan {
  readonly plan: Plan;
  /** The index of the current step: -1 before the first, and the number of steps after the last. */
  readonly at: number;
  /** The index of the step that is being opened, if one is. */
  readonly entering?: number;
}

export const TAUGHT_PLANS_KEY = 'netsplit.taught-plans';

/** The plans of this many rooms are kept: more than a teacher uses side by side. */
const MAX_ROOMS = 10;

type Entry = readonly [room: RoomCode, taught: TaughtPlan];

export const notBegun = (plan: Plan): TaughtPlan => ({ plan, at: -1 });

export function loadTaughtPlan(room: RoomCode): TaughtPlan | null {
  return entries().find(([code]) => code === room)?.[1] ?? null;
}

/** @returns false if the browser's storage is full or blocked */
export function saveTaughtPlan(room: RoomCode, taught: TaughtPlan | null): boolean {
  const others = entries().filter(([code]) => code !== room);
  const all = taught === null ? others : [...others, [room, taught]];
  try {
    localStorage.setItem(TAUGHT_PLANS_KEY, JSON.stringify(all.slice(-MAX_ROOMS)));
    return true;
  } catch {
    return false;
  }
}

function entries(): readonly Entry[] {
  try {
    return JSON.parse(localStorage.getItem(TAUGHT_PLANS_KEY) ?? '[]') as Entry[];
  } catch {
    return [];
  }
}

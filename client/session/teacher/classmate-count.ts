import type { RoomCode } from '#src/vocabulary.ts';

/** The count is stored, so that a reloaded teacher's page can restart its simulated students. */

const KEY = 'netsplit.classmates';

/** How many join if you try it on your own: enough to split them into two halves of three. */
export const SOLO_CLASSMATES = 6;

/** The most simulated students in a page. Browsers allow a page 500 connections, and two dozen nodes need more. */
export const MAX_CLASSMATES = 12;

export function saveClassmateCount(room: RoomCode, count: number): void {
  sessionStorage.setItem(KEY, `${room} ${count}`);
}

/** Null if this tab has never had any in this room. */
export function loadClassmateCount(room: RoomCode): number | null {
  const [storedRoom, count] = (sessionStorage.getItem(KEY) ?? '').split(' ');
  return storedRoom === room ? Number(count) : null;
}

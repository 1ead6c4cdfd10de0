import type { LessonChange } from '#src/room/lesson.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';

/**
 * The leading page's writes that the server hasn't confirmed. They're in `localStorage`, so they outlive that page: it
 * sends them after a reload, and any other page of this browser hands them in when it takes the lead.
 */
export interface UnconfirmedWrites {
  /** The page that has made them. */
  readonly lead: NodeId;
  /** The highest version that it had seen, or told the nodes. */
  readonly version: number;
  /** All of them, merged into one. */
  readonly change: LessonChange;
}

const keyOf = (room: RoomCode) => `netsplit.unconfirmed.${room}`;

export function loadUnconfirmed(room: RoomCode): UnconfirmedWrites | null {
  try {
    return JSON.parse(localStorage.getItem(keyOf(room)) ?? 'null') as UnconfirmedWrites | null;
  } catch {
    return null;
  }
}

export function storeUnconfirmed(room: RoomCode, writes: UnconfirmedWrites | null): void {
  try {
    // If the new ones don't fit, older ones mustn't pass for the latest.
    localStorage.removeItem(keyOf(room));
    if (writes !== null) localStorage.setItem(keyOf(room), JSON.stringify(writes));
  } catch {
    // The storage is full. That only matters if the page is closed before the server has confirmed.
  }
}

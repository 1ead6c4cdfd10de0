import * as v from 'valibot';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import type { Limits } from '../limits/limits.ts';
import type { RoomRecord } from './stored-room.ts';

/** A store has space for only so many rooms. This says which one gives way to a new one. */

/** What a store knows about each of its rooms without reading it. */
export const roomUseSchema = v.strictObject({
  /** Stands for the subscriber who has created it. */
  owner: v.string(),
  ended: v.boolean(),
  /** Whether it's the room that the server prints at its start. */
  house: v.boolean(),
  hasSeats: v.boolean(),
  /** How many tabs it has let in. */
  known: v.number(),
  lastUsedAt: v.number(),
});
export type RoomUse = v.InferOutput<typeof roomUseSchema>;
export type RoomUses = ReadonlyMap<RoomCode, RoomUse>;

/** Seats stay on the disk if the server stops during a lesson. After this long, that lesson is over. */
const LONGEST_LESSON_MS: Milliseconds = 12 * 3_600_000;

export function useOf({ owner, ended, house, known, lastUsedAt }: RoomRecord): RoomUse {
  const hasSeats = known.some(({ seatedAs }) => seatedAs !== null);
  return { owner, ended, house, hasSeats, known: known.length, lastUsedAt };
}

export function hasExpired({ lastUsedAt }: Pick<RoomUse, 'lastUsedAt'>, limits: Limits, now: Milliseconds): boolean {
  return now - lastUsedAt > limits.forgetRoomAfterMs;
}

/** The oldest room that has ended or expired. A full store deletes it without asking. */
export function roomToDelete(uses: RoomUses, limits: Limits, now: Milliseconds): RoomCode | undefined {
  const over = [...uses].filter(([, use]) => use.ended || hasExpired(use, limits, now));
  return over.sort(([, a], [, b]) => a.lastUsedAt - b.lastUsedAt)[0]?.[0];
}

/**
 * The least needed room of whoever has the most: one without a class in it, then the one with the fewest students, then
 * the one that was used longest ago. A lesson is only ended if its owner still has as many rooms as the newcomer then.
 */
export function roomToEnd(uses: RoomUses, newcomer: string, now: Milliseconds): RoomCode | undefined {
  const rooms = [...uses]
    .filter(([, { house, ended }]) => !house && !ended)
    .map(([code, use]) => ({ code, ...use, isInUse: use.hasSeats && now - use.lastUsedAt < LONGEST_LESSON_MS }));
  const counts = new Map<string, number>();
  for (const { owner } of rooms) counts.set(owner, (counts.get(owner) ?? 0) + 1);
  const most = Math.max(...counts.values());
  const mayEndLesson = most > (counts.get(newcomer) ?? 0) + 1;
  return rooms
    .filter(({ owner, isInUse }) => counts.get(owner) === most && (mayEndLesson || !isInUse))
    .sort((a, b) => Number(a.isInUse) - Number(b.isInUse) || a.known - b.known || a.lastUsedAt - b.lastUsedAt)[0]?.code;
}

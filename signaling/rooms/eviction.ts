import * as v from 'valibot';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import type { ServerLimits } from '../limits/limits.ts';
import type { ServerRoomRecord } from './stored-room.ts';

/** Chooses which room (one class's session) is given up when the server's store has no space for a new one. */

/** What a store knows about each of its rooms without reading it. */
export const roomUsageSchema = v.strictObject({
  /** A short hash of the IP prefix from which the room was created. */
  owner: v.string(),
  ended: v.boolean(),
  /** The default room is the one whose links the server prints at its start. It's never ended to make space. */
  isDefault: v.boolean(),
  /** Whether any tab is a member of the room at the moment. */
  hasSeats: v.boolean(),
  admittedCount: v.number(),
  lastUsedAt: v.number(),
});
export type RoomUsage = v.InferOutput<typeof roomUsageSchema>;
export type UsageByRoom = ReadonlyMap<RoomCode, RoomUsage>;

/** A room's members stay on the disk if the server stops mid-lesson. After this long, that lesson is surely over. */
const LONGEST_LESSON_MS: Milliseconds = 12 * 3_600_000;

export function usageOf({ owner, ended, isDefault, admitted, lastUsedAt }: ServerRoomRecord): RoomUsage {
  // `seatedAs` is null for a tab that was admitted once, but is no longer a member.
  const hasSeats = admitted.some(({ seatedAs }) => seatedAs !== null);
  return { owner, ended, isDefault, hasSeats, admittedCount: admitted.length, lastUsedAt };
}

export function hasExpired(
  { lastUsedAt }: Pick<RoomUsage, 'lastUsedAt'>,
  limits: ServerLimits,
  now: Milliseconds,
): boolean {
  return now - lastUsedAt > limits.forgetRoomAfterMs;
}

/** The least recently used of the rooms that have ended or expired, which nobody needs any more. */
export function roomToDelete(usages: UsageByRoom, limits: ServerLimits, now: Milliseconds): RoomCode | undefined {
  const deletable = [...usages].filter(([, usage]) => usage.ended || hasExpired(usage, limits, now));
  return deletable.sort(([, a], [, b]) => a.lastUsedAt - b.lastUsedAt)[0]?.[0];
}

/**
 * Chooses one of the rooms of the owner that has the most. It prefers a room without a lesson in progress, then the one
 * that has admitted the fewest tabs, then the least recently used. A lesson in progress is only ended if its owner then
 * still has at least as many rooms as `newOwner`, who wants to create one.
 */
export function roomToEnd(usages: UsageByRoom, newOwner: string, now: Milliseconds): RoomCode | undefined {
  const rooms = [...usages]
    .filter(([, { isDefault, ended }]) => !isDefault && !ended)
    .map(([code, usage]) => ({
      code,
      ...usage,
      isInUse: usage.hasSeats && now - usage.lastUsedAt < LONGEST_LESSON_MS,
    }));
  const roomCountByOwner = new Map<string, number>();
  for (const { owner } of rooms) roomCountByOwner.set(owner, (roomCountByOwner.get(owner) ?? 0) + 1);
  const maxRoomCount = Math.max(...roomCountByOwner.values());
  const mayEndLesson = maxRoomCount > (roomCountByOwner.get(newOwner) ?? 0) + 1;
  return rooms
    .filter(({ owner, isInUse }) => roomCountByOwner.get(owner) === maxRoomCount && (mayEndLesson || !isInUse))
    .sort(
      (a, b) =>
        Number(a.isInUse) - Number(b.isInUse) || a.admittedCount - b.admittedCount || a.lastUsedAt - b.lastUsedAt,
    )[0]?.code;
}

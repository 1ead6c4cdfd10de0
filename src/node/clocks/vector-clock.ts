/**
 * Vector clocks (Fidge, 1988; Mattern, 1989) tell whether one event can have influenced another, without any time of day.
 *
 * A clock has a count for each node: how many of that node's events have been seen. An event is stamped with a copy of
 * its node's clock. In the live class, the events are the edits of the board:
 *
 *     Ada adds a cake.              tick:   {Ada: 1}
 *     Ben gets the cake.            merge:  {Ada: 1}
 *     Ben adds a bike.              tick:   {Ada: 1, Ben: 1}   The cake happened before the bike.
 *     Cem, cut off, adds a tent.    tick:   {Cem: 1}           The tent is concurrent with both.
 *
 * Getting an edit isn't an event of its own here, so a merge isn't followed by a tick. A vector clock that only counts
 * edits is also called a version vector. The board ticks and merges it for each edit, and the Clocks lens compares two.
 */

/** A node without an entry counts as 0. */
export type VectorClock<Id> = ReadonlyMap<Id, number>;

export type CausalOrder = 'before' | 'after' | 'equal' | 'concurrent';

/** Counts a new event of the node `self`, and returns that event's number. */
export function tick<Id>(clock: Map<Id, number>, self: Id): number {
  const count = (clock.get(self) ?? 0) + 1;
  clock.set(self, count);
  return count;
}

/** Adds all that `other` has seen to `clock`: each entry becomes the higher of the two. */
export function merge<Id>(clock: Map<Id, number>, other: VectorClock<Id>): void {
  for (const [id, count] of other) clock.set(id, Math.max(count, clock.get(id) ?? 0));
}

/** Whether no entry of `clock` is lower than that of `other`. */
export function hasSeenAll<Id>(clock: VectorClock<Id>, other: VectorClock<Id>): boolean {
  for (const [id, count] of other) if ((clock.get(id) ?? 0) < count) return false;
  return true;
}

/**
 * `a` happened before `b` if `b` has seen all that `a` has, and more. If each has seen something that the other hasn't,
 * they're concurrent: neither can have influenced the other, whichever was earlier by the time of day.
 */
export function compare<Id>(a: VectorClock<Id>, b: VectorClock<Id>): CausalOrder {
  const aHasSeenB = hasSeenAll(a, b);
  const bHasSeenA = hasSeenAll(b, a);
  if (aHasSeenB && bHasSeenA) return 'equal';
  if (bHasSeenA) return 'before';
  if (aHasSeenB) return 'after';
  return 'concurrent';
}

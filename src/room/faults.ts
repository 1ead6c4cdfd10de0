import type { NodeId } from '../node/vocabulary.ts';
import type { RoomState, StudentRoomState, Wall } from './room-state.ts';
import { liveOf, classLabOf } from './lesson.ts';

/**
 * Each fault is stored with whoever made it: the teacher's in `rules`, `wall` and `conditions`, the activity's in the
 * activity, and the students' in `pulls` and in their own tabs. This file adds them up. It reads nothing about what a
 * page shows, so looking at something never changes a fault.
 */

/** The faults of the teacher, a class lab and the live class's plugs, as one node applies them. A team lab's `links` come on top. */
export function faultsOf(
  { rules, wall, conditions, lesson }: StudentRoomState,
  self: NodeId,
): Pick<RoomState, 'rules' | 'conditions'> {
  const rulesAgainst = (others: readonly NodeId[], style: Wall['style']) =>
    others.flatMap((other) => [
      { from: self, to: other, [style]: true },
      { from: other, to: self, [style]: true },
    ]);
  const behindWall = [...new Set(wall?.groups.flat())].filter((other) => separates(wall!, self, other));
  const teacherRules = wall ? [...rules, ...rulesAgainst(behindWall, wall.style)] : rules;
  const ownCondition = { ...conditions.find(({ id }) => id === self), id: self };
  if (liveOf(lesson)?.unplugged.includes(self))
    return { rules: teacherRules, conditions: [{ ...ownCondition, unplugged: true }] };
  const round = classLabOf(lesson)?.classRound;
  if (!round?.wall) return { rules: teacherRules, conditions };

  // A latecomer is cut off from both sides until it's given one, so it can't be a bridge between them.
  const otherSides = Object.values(round.sides).flatMap((side) => (side.includes(self) ? [] : side));
  // `wallOffsetMs` is the offset of the wall clock, and isn't named after the round's `wall`.
  const wallOffsetMs = round.sides.blue.includes(self) ? round.wall.blueAheadMs : 0;
  return {
    rules: [...teacherRules, ...rulesAgainst(otherSides, 'cut')],
    conditions: [{ ...ownCondition, ...(wallOffsetMs > 0 && { wallOffsetMs }) }],
  };
}

/** For each wall, the groups that each node is in. */
const groupsByNodeOf = new WeakMap<Wall, Map<NodeId, number[]>>();

/** A node that is in no group keeps all its links. */
export function separates(wall: Wall, a: NodeId, b: NodeId): boolean {
  let groupsByNode = groupsByNodeOf.get(wall);
  if (!groupsByNode) {
    groupsByNodeOf.set(wall, (groupsByNode = new Map()));
    for (const [i, group] of wall.groups.entries())
      for (const id of group) groupsByNode.set(id, [...(groupsByNode.get(id) ?? []), i]);
  }
  const [ofA, ofB] = [groupsByNode.get(a), groupsByNode.get(b)];
  return !!ofA && !!ofB && !ofA.some((group) => ofB.includes(group));
}

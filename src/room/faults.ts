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

/** The groups that each node is in. A bridge is in several. */
export function groupIndicesByNode<Node>(groups: readonly (readonly Node[])[]): ReadonlyMap<Node, readonly number[]> {
  const groupIndices = new Map<Node, number[]>();
  for (const [i, group] of groups.entries())
    for (const id of group) groupIndices.set(id, [...(groupIndices.get(id) ?? []), i]);
  return groupIndices;
}

const groupIndicesByWall = new WeakMap<Wall, ReadonlyMap<NodeId, readonly number[]>>();

/** A node that is in no group keeps all its links. */
export function separates(wall: Wall, a: NodeId, b: NodeId): boolean {
  if (!groupIndicesByWall.has(wall)) groupIndicesByWall.set(wall, groupIndicesByNode(wall.groups));
  const groupIndices = groupIndicesByWall.get(wall)!;
  const [ofA, ofB] = [groupIndices.get(a), groupIndices.get(b)];
  return !!ofA && !!ofB && !ofA.some((group) => ofB.includes(group));
}

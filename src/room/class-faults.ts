import { compose, type LinkFaults, type LinkRule, LinkRules, partition } from '../node/network/link-rule.ts';
import type { NodeId } from '../node/vocabulary.ts';
import { separates } from './faults.ts';
import { classLabOf } from './lesson.ts';
import type { RoomState, StudentRoomState, Wall } from './room-state.ts';

/** The faults of all links, as the server and an observer need them. `faults.ts` has those of one node. */

export interface FaultLookup {
  /** The faults of one direction of a link. */
  readonly between: (from: NodeId, to: NodeId) => LinkFaults;
  /** Whether both directions are cut, so that the connection closes. */
  readonly isCut: (a: NodeId, b: NodeId) => boolean;
}

/** Adds up rules and walls. A wall through a hall cuts 80,000 directions, so it isn't spelt out as rules. */
export function faultLookupOf(rules: readonly LinkRule[], walls: readonly (Wall | null)[]): FaultLookup {
  const linkRules = new LinkRules({ version: 0, rules });
  const between = (from: NodeId, to: NodeId) =>
    walls.reduce<LinkFaults>(
      (faults, wall) => (wall && separates(wall, from, to) ? compose(faults, { [wall.style]: true }) : faults),
      linkRules.rule(from, to) ?? {},
    );
  return { between, isCut: (a, b) => between(a, b).cut === true && between(b, a).cut === true };
}

/** A class lab's split, if it stands. */
export function classWallOf({ lesson }: Pick<StudentRoomState, 'lesson'>): Wall | null {
  const round = classLabOf(lesson)?.classRound;
  if (!round?.wall) return null;
  return { groups: [[...round.sides.blue], [...round.sides.pink]], style: 'cut' };
}

/** All of the teacher's link rules, with the wall spelt out. */
export function teacherRulesOf({ rules, wall }: Pick<RoomState, 'rules' | 'wall'>): LinkRule[] {
  return wall === null ? rules : [...rules, ...partition(wall.groups, wall.style)];
}

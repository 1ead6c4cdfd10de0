import type { TeamEnding, TeamLabActivity } from '../../room/activity/activity.ts';
import { canMakeItsPoint } from './director.ts';
import type { TeamLab } from './kinds.ts';
import type { AnyLabTypes } from './protocol.ts';
import { hasOwnCode, type PlayerGroups } from './players.ts';
import { hasFixedSize } from './group-size.ts';

/**
 * A large class plays a lab in several teams, and each has an ending of its own: a result, the answer to the lab's
 * question that turned out right (`outcome`), and slides that explain it.
 * This file decides which ending the class sees first.
 */

/** The sets of groups that get one ending each. If the lab sets group sizes, such as pairs, all share one ending. */
export const teamsOf = (lab: TeamLab, groups: PlayerGroups<AnyLabTypes>): readonly PlayerGroups<AnyLabTypes>[] =>
  hasFixedSize(lab) ? [groups] : groups.map((group) => [group]);

/**
 * Sorts the teams' endings. A team that has lost a node that it needed is no example for the class, so it comes late.
 * One in which a student's code ran comes last.
 * @param groupsOf the groups of an ending's team, without the nodes that have left
 */
export function examplesFirst<Each extends Pick<TeamEnding, 'outcome' | 'slides'>>(
  lab: TeamLab,
  startingGroups: TeamLabActivity['groups'],
  endings: readonly Each[],
  groupsOf: (ending: Each) => PlayerGroups<AnyLabTypes>,
  rightAnswers: readonly string[],
): readonly Each[] {
  const withOwnCode = endings.filter((ending) => hasOwnCode(groupsOf(ending)));
  const ordinary = endings.filter((ending) => !withOwnCode.includes(ending));
  const examples = ordinary.filter((ending) => canMakeItsPoint(lab, startingGroups, groupsOf(ending)));
  const others = ordinary.filter((ending) => !examples.includes(ending));
  return [examples, others, withOwnCode].flatMap((some) => typicalFirst(some, rightAnswers));
}

/** The most common outcome comes first. In a tie, a right answer does, and then the ending with the most slides. */
function typicalFirst<Each extends Pick<TeamEnding, 'outcome' | 'slides'>>(
  endings: readonly Each[],
  rightAnswers: readonly string[],
): readonly Each[] {
  const sameOutcomeCount = (ending: Each) => endings.filter(({ outcome }) => outcome === ending.outcome).length;
  const rightness = ({ outcome }: Each) => Number(outcome !== null && rightAnswers.includes(outcome));
  const slideCount = ({ slides }: Each) => slides?.length ?? 0;
  return endings.toSorted(
    (a, b) => sameOutcomeCount(b) - sameOutcomeCount(a) || rightness(b) - rightness(a) || slideCount(b) - slideCount(a),
  );
}

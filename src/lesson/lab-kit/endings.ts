import type { TeamEnding, Activity } from '../../room/activity/activity.ts';
import { canMakeItsPoint } from './director.ts';
import type { AnyLab, AnyLabTypes, Groups } from './lab.ts';

/**
 * A large class plays a lab in several teams, and each has an ending of its own: a result, the answer that it confirmed
 * (`outcome`), and a story that explains it. This file decides which ending the class sees first.
 */

/** The sets of groups that get one ending each. Groups of fixed sizes, such as pairs, are all counted together. */
export const teamsOf = (lab: AnyLab, groups: Groups<AnyLabTypes>): readonly Groups<AnyLabTypes>[] =>
  lab.groups ? [groups] : groups.map((group) => [group]);

/**
 * Sorts the teams' endings. A team that has lost a node that it needed is no example for the class, so it comes last.
 * @param groupsOf the groups of an ending's team, without the nodes that have left
 */
export function examplesFirst<Each extends Pick<TeamEnding, 'outcome' | 'story'>>(
  lab: AnyLab,
  startingGroups: Activity['groups'],
  endings: readonly Each[],
  groupsOf: (ending: Each) => Groups<AnyLabTypes>,
): readonly Each[] {
  const examples = endings.filter((ending) => canMakeItsPoint(lab, startingGroups, groupsOf(ending)));
  return [...typicalFirst(examples), ...typicalFirst(endings.filter((ending) => !examples.includes(ending)))];
}

/** The most common outcome comes first and, among those, the longest story. */
function typicalFirst<Each extends Pick<TeamEnding, 'outcome' | 'story'>>(endings: readonly Each[]): readonly Each[] {
  const sameOutcomeCount = (ending: Each) => endings.filter(({ outcome }) => outcome === ending.outcome).length;
  const storyLength = ({ story }: Each) =>
    story === null ? 0 : typeof story === 'string' ? 1 : 1 + story.moments.length;
  return endings.toSorted((a, b) => sameOutcomeCount(b) - sameOutcomeCount(a) || storyLength(b) - storyLength(a));
}

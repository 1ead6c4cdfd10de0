import type { Ending, Lesson } from '../../room/lesson/lesson.ts';
import { canMakeItsPoint } from './director.ts';
import type { AnyLab, AnyLabTypes, Groups } from './lab.ts';

/** Which team's ending a class sees first, both in a real room and in the simulator. */

/** Pairs and the like belong together, but each large group is a class of its own. */
export const teamsOf = (lab: AnyLab, groups: Groups<AnyLabTypes>): readonly Groups<AnyLabTypes>[] =>
  lab.groups ? [groups] : groups.map((group) => [group]);

/**
 * Sorts the teams' endings. A team that has lost somebody that it needed is no example for the class, so it comes last.
 * @param groupsOf those who are left of an ending's team
 */
export function examplesFirst<Each extends Pick<Ending, 'outcome' | 'story'>>(
  lab: AnyLab,
  cast: Lesson['groups'],
  endings: readonly Each[],
  groupsOf: (ending: Each) => Groups<AnyLabTypes>,
): readonly Each[] {
  const examples = endings.filter((ending) => canMakeItsPoint(lab, cast, groupsOf(ending)));
  return [...typicalFirst(examples), ...typicalFirst(endings.filter((ending) => !examples.includes(ending)))];
}

/** The most common outcome comes first and, among those, the longest story. */
function typicalFirst<Each extends Pick<Ending, 'outcome' | 'story'>>(endings: readonly Each[]): readonly Each[] {
  const sameOutcomeCount = (one: Each) => endings.filter(({ outcome }) => outcome === one.outcome).length;
  const storyLength = ({ story }: Each) =>
    story === null ? 0 : typeof story === 'string' ? 1 : 1 + story.moments.length;
  return endings.toSorted((a, b) => sameOutcomeCount(b) - sameOutcomeCount(a) || storyLength(b) - storyLength(a));
}

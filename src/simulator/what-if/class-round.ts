import type { RecordedRound } from '../rounds/recorded-round.ts';
import type { ClassRound } from './round-to-change.ts';
import type { TeacherActivityView } from '../../lesson/observer/activity-view.ts';

/**
 * Picks the data that ‘What if?’ needs to replay a round from the teacher's view of an activity, which is an opened
 * lab. If the class played in teams, each team has its own ending, and the one with the most common outcome comes
 * first.
 *
 * @param team the team's index among the groups. By default, it's the team of the first ending
 */
export function classRoundOf(
  activity: Pick<TeacherActivityView, 'settings' | 'groups' | 'outcome' | 'endings' | 'recorded'>,
  team?: number,
): ClassRound {
  const { settings, groups, endings, recorded } = activity;
  const ending = endings.find((each) => each.team === team) ?? endings[0];
  return {
    settings,
    names: ending?.names ?? groups.flat().map(({ name }) => name),
    outcome: (ending ?? activity).outcome,
    // Only the round of the first ending's team is recorded.
    recorded: ending === endings[0] ? (recorded as RecordedRound | null) : null,
  };
}

import type { RecordedRound } from '../rounds/recorded-round.ts';
import type { RealRound } from './round-to-change.ts';
import type { TeacherActivityView } from '../../lesson/observer/activity-view.ts';

/**
 * ‘What if?’ replays a lab's round with some messages changed. This picks the data for it from the teacher's view of
 * the opened lab. If the class played in teams, `endings` has each team's result, and one with the most common outcome
 * comes first.
 *
 * @param team the team's index among the groups. By default, it's the team of the first ending
 */
export function realRoundOf(
  activity: Pick<TeacherActivityView, 'settings' | 'cast' | 'outcome' | 'endings' | 'recorded'>,
  team?: number,
): RealRound {
  const { settings, cast, endings, recorded } = activity;
  const ending = endings.find((each) => each.team === team) ?? endings[0];
  return {
    settings,
    names: ending?.names ?? cast.map(({ name }) => name),
    outcome: (ending ?? activity).outcome,
    // `recorded` has the real delays and choices, but only for the team of the first ending.
    recorded: ending === endings[0] ? (recorded as RecordedRound | null) : null,
  };
}

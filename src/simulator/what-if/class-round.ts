import type { RecordedRound } from '../rounds/recorded-round.ts';
import type { ClassRound } from './round-to-change.ts';
import type { TeacherLessonView } from '../../lesson/observer/lesson-view.ts';

/**
 * The round whose story the projector tells, for ‘What if?’.
 *
 * @param team its place among the groups, if the class played in teams. At first, the typical one's story is told
 */
export function classRoundOf(
  lesson: Pick<TeacherLessonView, 'settings' | 'groups' | 'outcome' | 'endings' | 'recorded'>,
  team?: number,
): ClassRound {
  const { settings, groups, endings, recorded } = lesson;
  const ending = endings.find((each) => each.team === team) ?? endings[0];
  return {
    settings,
    names: ending?.names ?? groups.flat().map(({ name }) => name),
    outcome: (ending ?? lesson).outcome,
    // Only the typical team's round is recorded.
    recorded: ending === endings[0] ? (recorded as RecordedRound | null) : null,
  };
}

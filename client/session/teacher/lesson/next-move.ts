import { announcementOf } from '#src/lesson/unfolding.ts';
import type { Phase } from '#src/room/lesson/lesson.ts';
import type { TeacherLessonView } from './lesson-view.ts';

/** What ‘Next’ does in a lab, with or without a plan. */
export interface LabMove {
  readonly kind: 'answers' | 'play' | 'stop waiting' | 'end early' | 'start over' | 'unfold';
  readonly label: string;
}

/**
 * Null at the last step of the result.
 *
 * @param isQuestion it's a question of the teacher's own, which has no round
 * @param view null while the lab is loading
 */
export function nextInLab(phase: Phase, isQuestion: boolean, view: TeacherLessonView | null): LabMove | null {
  if (phase === 'ask') return { kind: 'answers', label: 'Show the answers' };
  if (phase === 'answers') return { kind: 'play', label: isQuestion ? 'Show the solution' : 'Play' };
  if (phase === 'result') {
    const step = view?.unfolding?.steps[view.unfolding.index + 1];
    return step ? { kind: 'unfold', label: announcementOf(step) } : null;
  }
  if (view?.canEnd === false) return { kind: 'start over', label: 'Start over' };
  if (view && view.waitingFor.length > 0) return { kind: 'stop waiting', label: 'Go on without waiting' };
  return { kind: 'end early', label: 'End it now' };
}

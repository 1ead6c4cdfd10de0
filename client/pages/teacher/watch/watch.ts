import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import type { StageState } from '../../../views/stage/stage-state.svelte.ts';
import type { TeacherPageState } from '../teacher-page-state.svelte.ts';

/** The props of each of the four demonstrations (gossip, clocks, leader, board), live or in a recording. */
export type WatchProps = {
  readonly classSnapshot: ClassSnapshot;
  /** The moment at which moving messages are drawn. Null if none are. */
  readonly motion: (() => Milliseconds) | null;
  readonly pageState: StageState;
  readonly lesson: TeacherLessonView | null;
  /** Null in a recording, where nothing can be changed. */
  readonly teacher: TeacherControls | null;
};

export interface TeacherControls {
  readonly snapshot: TeacherSnapshot;
  readonly actions: TeacherActions;
  readonly pageState: TeacherPageState;
}

/** The simulated students that can do something now. */
export function simulatedStudents({ nodes }: TeacherSnapshot): TeacherSnapshot['nodes'] {
  return nodes.filter(
    ({ isClassmate, state }) => isClassmate && state !== 'crashed' && state !== 'paused' && state !== 'asleep',
  );
}

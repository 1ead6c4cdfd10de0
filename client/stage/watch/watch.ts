import type { Milliseconds } from '#src/vocabulary.ts';
import type { ClassSnapshot } from '../../session/class-view.svelte.ts';
import type { TeacherActions, TeacherLessonView, TeacherSnapshot } from '../../session/snapshots.ts';
import type { StageState } from '../stage-state.svelte.ts';
import type { TeacherDesk } from '../teacher-desk.svelte.ts';

/** What each of the four things to watch gets, live or in a recording. */
export type WatchProps = {
  readonly seen: ClassSnapshot;
  /** The moment at which moving messages are drawn. Null if none are. */
  readonly motion: (() => Milliseconds) | null;
  readonly desk: StageState;
  readonly lesson: TeacherLessonView | null;
  /** Null in a recording, where nothing can be changed. */
  readonly teacher: Teaching | null;
};

export interface Teaching {
  readonly snapshot: TeacherSnapshot;
  readonly actions: TeacherActions;
  readonly desk: TeacherDesk;
}

/** The simulated students that can do something now. */
export function simulatedStudents({ nodes }: TeacherSnapshot): TeacherSnapshot['nodes'] {
  return nodes.filter(({ isClassmate, state }) => isClassmate && state !== 'crashed' && state !== 'paused');
}

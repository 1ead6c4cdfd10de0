import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { StageState } from '../../../views/stage/stage-state.svelte.ts';
import type { TeacherPageState } from '../teacher-page-state.svelte.ts';

/** The props of a view of a service (leader or board), which a class plays with outside a lab. */
export type ServiceViewProps = {
  /** What the nodes have reported: their states and links at the time shown, and their trace. */
  readonly classSnapshot: ClassSnapshot;
  /** Returns the time at which messages in flight are drawn. Null turns their animation off. */
  readonly animationTime: (() => Milliseconds) | null;
  /** Which nodes, links and events are selected. */
  readonly pageState: StageState;
  /** The open lab or question, if there is one. */
  readonly activity: TeacherActivityView | null;
  /** Null in a recording, where nothing can be changed. */
  readonly teacher: TeacherControls | null;
};

export interface TeacherControls {
  readonly snapshot: TeacherSnapshot;
  readonly actions: TeacherActions;
  readonly pageState: TeacherPageState;
}

/** The simulated students that can do something now. */
export function activeSimulatedStudents({ nodes }: TeacherSnapshot): TeacherSnapshot['nodes'] {
  return nodes.filter(
    ({ isSimulated, state }) => isSimulated && state !== 'crashed' && state !== 'paused' && state !== 'asleep',
  );
}

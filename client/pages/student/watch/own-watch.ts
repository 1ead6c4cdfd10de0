import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** The props of each demonstration's component on a student's page. */
export type OwnWatchProps = {
  readonly snapshot: StudentSnapshot;
  readonly actions: StudentActions;
};

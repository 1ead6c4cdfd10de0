import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** The props of a student's view of free play. */
export type OwnServiceViewProps = {
  readonly snapshot: StudentSnapshot;
  readonly actions: StudentActions;
};

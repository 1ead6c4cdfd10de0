import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** The props of the student's view of each service that a class can watch: gossip, clocks and leader election. */
export type OwnServiceViewProps = {
  readonly snapshot: StudentSnapshot;
  readonly actions: StudentActions;
};

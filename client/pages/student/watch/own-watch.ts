import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** What a phone's part of each demonstration gets. */
export type OwnWatchProps = {
  readonly snapshot: StudentSnapshot;
  readonly actions: StudentActions;
};

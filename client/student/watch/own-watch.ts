import type { StudentActions, StudentSnapshot } from '../../session/snapshots.ts';

/** What a phone's part of each thing to watch gets. */
export type OwnWatchProps = {
  readonly snapshot: StudentSnapshot;
  readonly actions: StudentActions;
};

import { MAX_PHONES_FOR_AUTOMERGE } from '#src/room/live/live-class.ts';
import { staggerDelayMs } from '../../platform/download.ts';
import {
  type Download,
  engineDownload,
  engineDownloads,
  FetchAhead,
  NO_VIEW_DOWNLOADS,
  onlyIf,
  type PlanNeeds,
  simulatorDownload,
} from '../loading/fetch-ahead.ts';
import type { StudentNode } from './student-node.ts';

/** Automerge is as large as this many of the downloads that `staggerDelayMs` is made for. */
const AUTOMERGE_SLOTS = 4;

/**
 * From now on, downloads the labs and protocols that the teacher's plan and the live class will need. `OptionalProtocols`
 * starts them when their time has come.
 *
 * @param views what the node's page needs, if it has one
 */
export function fetchNodeAhead(studentNode: StudentNode, views = NO_VIEW_DOWNLOADS): void {
  const { roomConnection, device } = studentNode;
  const classSize = () => roomConnection.mesh.classSize();
  // All simulated students of a page share their downloads, so they needn't take turns.
  const delayMs = () => (device.isSimulated ? 0 : staggerDelayMs(classSize()));
  const ahead = new FetchAhead(roomConnection, {
    downloadsFor: (needs) => [
      ...protocolDownloadsFor(needs),
      ...views.forPlan(needs),
      // These are by far the largest.
      ...onlyIf(needs.usesSimulator, simulatorDownload(needs)),
      ...engineDownloads(needs.engines),
    ],
    liveDownloads: () => [
      () => import('./board/tab-board.ts'),
      () => import('./tab-broadcasts.ts'),
      () => import('./live/tab-live.ts'),
      () => import('#src/room/identity/macs.ts'),
      ...views.forLiveClass,
      engineDownload('yjs'),
      () => new Promise<void>((resolve) => roomConnection.timers.after(AUTOMERGE_SLOTS * delayMs(), resolve)),
      // The class may have grown meanwhile.
      async () => classSize() <= MAX_PHONES_FOR_AUTOMERGE && engineDownload('automerge')(),
    ],
    delayMs,
  });
  studentNode.subscribe(() => ahead.update());
  ahead.update();
}

function protocolDownloadsFor({ usesBoard, usesTree }: PlanNeeds): Download[] {
  return [
    () => import('./tab-activity.ts'),
    ...onlyIf(usesBoard, () => import('./board/tab-board.ts')),
    ...onlyIf(usesTree, () => import('./tab-stores.ts')),
  ];
}

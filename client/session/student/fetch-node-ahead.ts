import { staggerDelayMs } from '../../platform/download.ts';
import {
  type Download,
  engineDownloads,
  FetchAhead,
  onlyIf,
  type PlanNeeds,
  simulatorDownload,
} from '../loading/fetch-ahead.ts';
import type { StudentNode } from './student-node.ts';

/**
 * From now on, downloads the labs and protocols that the teacher's plan will need. `OptionalProtocols` starts them when
 * their time has come.
 *
 * @param viewDownloadsFor what the node's page needs, if it has one
 */
export function fetchNodeAhead(
  studentNode: StudentNode,
  viewDownloadsFor: (needs: PlanNeeds) => Download[] = () => [],
): void {
  const { roomConnection, device } = studentNode;
  const ahead = new FetchAhead(roomConnection, {
    downloadsFor: (needs) => [
      ...protocolDownloadsFor(needs),
      ...viewDownloadsFor(needs),
      // These are by far the largest.
      ...onlyIf(needs.usesSimulator, simulatorDownload(needs)),
      ...engineDownloads(needs.engines),
    ],
    // All simulated students of a page share their downloads, so they needn't take turns.
    delayMs: () => (device.isSimulated ? 0 : staggerDelayMs(studentNode.peers().length + 1)),
  });
  studentNode.subscribe(() => ahead.update());
  ahead.update();
}

function protocolDownloadsFor({ services, usesBoard, usesElections }: PlanNeeds): Download[] {
  return [
    () => import('./tab-activity.ts'),
    ...onlyIf(usesBoard, () => import('./board/tab-board.ts')),
    ...onlyIf(services.includes('gossip'), () => import('#src/protocols/epidemic/epidemic.ts')),
    ...onlyIf(
      usesElections,
      () => import('#src/protocols/consensus.ts'),
      () => import('#src/room/identity/macs.ts'),
    ),
  ];
}

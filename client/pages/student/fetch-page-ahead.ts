import { type Download, onlyIf, type PlanNeeds, puzzleDownloads } from '../../session/loading/fetch-ahead.ts';
import { fetchNodeAhead } from '../../session/student/fetch-node-ahead.ts';
import type { StudentNode } from '../../session/student/student-node.ts';
import { exerciseViewDownloads } from '../../views/exercise-downloads.ts';

/** From now on, downloads what the teacher's plan and the live class will need: first for the node, and then for its page. */
export function fetchPageAhead(studentNode: StudentNode): void {
  fetchNodeAhead(studentNode, {
    forPlan: viewDownloadsFor,
    forLiveClass: [() => import('./live/OwnLive.svelte'), () => import('./live/OwnText.svelte')],
  });
}

/** The views that every student's page fetches ahead, even without a plan, are in `vite.config.ts`. */
function viewDownloadsFor(needs: PlanNeeds): Download[] {
  const { labs, usesBoard, hasBoardLab } = needs;
  return [
    ...onlyIf(usesBoard, () => import('./board/OwnBoard.svelte')),
    ...onlyIf(labs.length > 0, () => import('./lab/AfterRound.svelte')),
    ...exerciseViewDownloads(needs),
    ...onlyIf(hasBoardLab, () => import('../../views/board/comparison/RoundComparison.svelte')),
    ...puzzleDownloads(needs),
  ];
}

import { type Download, onlyIf, type PlanNeeds, type ViewDownloads } from '../../session/loading/fetch-ahead.ts';
import { exerciseViewDownloads } from '../../views/exercise-downloads.ts';

export const loadPlanPanel = () => import('./plan/PlanPanel.svelte');
export const loadLiveClass = () => import('./live/LiveClass.svelte');

/** The parts of the teacher's page that it doesn't load at first. */
export const VIEW_DOWNLOADS: ViewDownloads = {
  forPlan: viewDownloadsFor,
  forLiveClass: [
    loadLiveClass,
    () => import('./live/text/TextReplicas.svelte'),
    () => import('./live/text/Erasures.svelte'),
  ],
};

function viewDownloadsFor(needs: PlanNeeds): Download[] {
  const { usesBoard } = needs;
  return [
    ...onlyIf(
      usesBoard,
      () => import('../../views/board/TeamBoard.svelte'),
      () => import('./saved-lesson/SavedBoard.svelte'),
    ),
    ...exerciseViewDownloads(needs),
    loadPlanPanel,
    // This comes last, because new simulated students also need the server to join.
    async () => (await import('../../session/simulated/worker-host.ts')).prefetchWorker(),
  ];
}

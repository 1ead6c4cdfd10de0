import { LABS } from '#src/course/contents.ts';
import { type Download, onlyIf, type PlanNeeds, type ViewDownloads } from '../../session/loading/fetch-ahead.ts';
import { exerciseViewDownloads } from '../../views/exercise-downloads.ts';
import { loadLabView } from './lab/lab-view.ts';
import { SERVICE_VIEWS } from './service-views/view-loaders.ts';

export const loadPlanPanel = () => import('./plan/PlanPanel.svelte');
export const loadLiveClass = () => import('./live/LiveClass.svelte');

/** The parts of the teacher's page that it doesn't load at first. */
export const VIEW_DOWNLOADS: ViewDownloads = { forPlan: viewDownloadsFor, forLiveClass: [loadLiveClass] };

function viewDownloadsFor(needs: PlanNeeds): Download[] {
  const { labs, usesBoard } = needs;
  const labsWithView = LABS.filter(({ name, view }) => view && labs.includes(name));
  return [
    ...labsWithView.map((lab) => () => loadLabView(lab.name)),
    ...onlyIf(
      usesBoard,
      SERVICE_VIEWS.board,
      () => import('../../views/board/TeamBoard.svelte'),
      () => import('./saved-lesson/SavedBoard.svelte'),
    ),
    ...exerciseViewDownloads(needs),
    loadPlanPanel,
    // This comes last, because new simulated students also need the server to join.
    async () => (await import('../../session/simulated/worker-host.ts')).prefetchWorker(),
  ];
}

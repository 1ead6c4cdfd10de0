import { LABS } from '#src/course/contents.ts';
import { type Download, onlyIf, type PlanNeeds } from '../../session/loading/fetch-ahead.ts';
import { loadLabView } from './lab/lab-view.ts';
import { SERVICE_VIEWS } from './service-views/view-loaders.ts';

/** The parts of the teacher's page that a plan will need, and that the page doesn't load at first. */
export function viewDownloadsFor({ labs, services, puzzles, hasExamples, usesBoard }: PlanNeeds): Download[] {
  const labsWithView = LABS.filter(({ name, view }) => view && labs.includes(name));
  return [
    ...services.map((service) => SERVICE_VIEWS[service]),
    ...labsWithView.map((lab) => () => loadLabView(lab.name)),
    ...onlyIf(
      usesBoard,
      () => import('../../views/board/ClassBoard.svelte'),
      () => import('../../views/board/TeamBoard.svelte'),
      () => import('./saved-lesson/SavedBoard.svelte'),
      () => import('./saved-lesson/SavedScene.svelte'),
    ),
    ...onlyIf(puzzles.length > 0 || hasExamples, () => import('../../views/Exercise.svelte')),
    ...onlyIf(puzzles.length > 0, () => import('../../views/puzzle/Puzzle.svelte')),
    ...onlyIf(hasExamples, () => import('../../views/playground/ProjectedExample.svelte')),
    () => import('./plan/PlanPanel.svelte'),
    // This comes last, because new simulated students also need the server to join.
    async () => (await import('../../session/simulated/worker-host.ts')).prefetchWorker(),
  ];
}

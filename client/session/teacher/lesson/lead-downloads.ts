import { ALL_ENGINES } from '#src/protocols/merge/engine.ts';
import {
  type Download,
  engineDownloads,
  onlyIf,
  type PlanNeeds,
  puzzleDownloads,
  simulatorDownload,
} from '../../loading/fetch-ahead.ts';

/** The slides' worlds are so small that the page plays them itself, without the simulator's worker. */
export const loadImagine = () => import('#src/simulator/what-if/imagine.ts');

/** What a teacher's page needs to lead a plan, besides its labs and its views. */
export function leadDownloadsFor(needs: PlanNeeds): Download[] {
  const { labs, usesBoard, hasExamples } = needs;
  return [
    ...onlyIf(usesBoard, () => import('./start-board-watch.ts')),
    // The simulator finds the round that a result's slides explain.
    ...onlyIf(labs.length > 0, loadImagine, simulatorDownload(needs)),
    ...puzzleDownloads(needs),
    // The projector compares all ways of merging.
    ...engineDownloads(usesBoard || hasExamples ? ALL_ENGINES : []),
  ];
}

import type { Upcoming } from '#src/room/lesson.ts';
import { type Download, onlyIf } from '../session/loading/fetch-ahead.ts';

/** The views of a plan's puzzles and examples, which the projector and the phones both draw. */
export const exerciseViewDownloads = ({ puzzles, hasExamples }: Upcoming): Download[] => [
  ...onlyIf(puzzles.length > 0 || hasExamples, () => import('./Exercise.svelte')),
  ...onlyIf(puzzles.length > 0, () => import('./puzzle/Puzzle.svelte')),
  ...onlyIf(hasExamples, () => import('./playground/ProjectedExample.svelte')),
];

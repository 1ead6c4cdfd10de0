import { PUZZLES } from '#src/course/puzzles.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import { playPuzzle } from '#src/simulator/what-if/puzzle.ts';
import { courseLab } from '../simulated/course-lab.ts';

/** A puzzle, and its round after these moves. A page plays the same round, so it has the same names and sentences. */
export async function playedPuzzle(name: string, moves: readonly MessageAction[] = []) {
  const { title, lab, load } = PUZZLES.get(name)!;
  const { default: puzzle } = await load();
  const { result, messages } = playPuzzle(puzzle, await courseLab(lab), moves)!;
  return { title, puzzle, result: result!, messages };
}

import { expect, test } from 'vitest';
import { PUZZLES } from '#src/course/puzzles.ts';
import { playPuzzle } from '#src/simulator/what-if/puzzle.ts';
import { fewestMoves } from '#src/simulator/what-if/fewest-moves.ts';
import { tries } from '../../../support/tries.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';

test.each([...PUZZLES])('%s: the solution solves it, and nothing shorter does', async (_name, listed) => {
  const [{ default: puzzle }, lab] = [await listed.load(), await courseLab(listed.lab)];
  const { solution } = puzzle;
  expect(listed.moves).toBe(solution.length);
  // Two moves would take minutes to rule out: `npm run sim -- --puzzles` does that.
  expect(fewestMoves(puzzle, lab, Math.min(tries(0, 1), solution.length - 1))).toBe(null);
  // Every move is among those that a student is offered at that moment.
  for (const [made, move] of solution.entries()) {
    const { isSolved, messages } = playPuzzle(puzzle, lab, solution.slice(0, made))!;
    expect(isSolved).toBe(false);
    expect(messages.flatMap(({ moves }) => moves)).toContainEqual(move);
  }
  expect(playPuzzle(puzzle, lab, solution)!.isSolved).toBe(true);
});

test('puzzles are listed by their number of moves, under names that fit into a link', () => {
  const moves = [...PUZZLES.values()].map((puzzle) => puzzle.moves);
  expect(moves).toEqual([...moves].sort((a, b) => a - b));
  for (const name of PUZZLES.keys()) expect(name).toMatch(/^[a-z-]{1,40}$/);
});

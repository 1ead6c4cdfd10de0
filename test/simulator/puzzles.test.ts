import { expect, test } from 'vitest';
import { labNamed } from '#src/labs/contents.ts';
import { PUZZLES } from '#src/labs/puzzles.ts';
import { playPuzzle } from '#src/simulator/puzzle.ts';
import { fewestMoves } from '#src/simulator/fewest-moves.ts';
import { tries } from '../support/tries.ts';

test.each([...PUZZLES])('PUZZLE-1 %s: the solution solves it, and nothing shorter does', async (name, load) => {
  const [{ default: puzzle }, lab] = [await load(), (await labNamed(name))!];
  const { solution } = puzzle;
  // Two moves would take minutes to rule out: `npm run sim -- --puzzles` does that.
  expect(fewestMoves(puzzle, lab, Math.min(tries(0, 1), solution.length - 1))).toBe(null);
  // Every message that has to be changed is in the picture that a student sees at that moment.
  for (const [made, { message }] of solution.entries()) {
    const { isSolved, story } = playPuzzle(puzzle, lab, solution.slice(0, made), null);
    expect(isSolved).toBe(false);
    expect(story!.arrows.map(({ number }) => number)).toContain(message);
  }
  expect(playPuzzle(puzzle, lab, solution).isSolved).toBe(true);
});

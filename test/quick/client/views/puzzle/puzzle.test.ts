import { expect, test } from 'vitest';
import { Attempt } from '#client/views/puzzle/attempt.svelte.ts';
import { moveSentence } from '#client/views/puzzle/move-texts.ts';
import { foldedLinesOf, timeScaleOf } from '#client/views/puzzle/puzzle-layout.ts';
import { timelineSoFar } from '#client/views/puzzle/timeline-so-far.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { playPuzzle } from '#src/simulator/what-if/puzzle.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

async function attemptAt(name: string): Promise<Attempt> {
  const listed = PUZZLES.get(name)!;
  const [{ default: puzzle }, lab] = [await listed.load(), await courseLab(listed.lab)];
  const attempt = new Attempt((moves) => Promise.resolve(playPuzzle(puzzle, lab, moves)), listed.moves);
  await attempt.startOver();
  return attempt;
}

const movesOf = ({ round }: Attempt) =>
  round!.moves.map((move) =>
    moveSentence(
      move,
      round!.messages.find(({ number }) => number === move.message)!,
    ),
  );

test('a move stays with its message when an earlier move gives that another number', async () => {
  const attempt = await attemptAt('late-but-in-time');
  await attempt.makeMove({ message: 12, do: 'delay' });
  await attempt.makeMove({ message: 6, do: 'delay' });
  expect(movesOf(attempt)).toMatchInlineSnapshot(`
    [
      "‘begin’ from Cleo to Ada is late.",
      "‘rumour, round 1’ from Cleo to Ada is late.",
    ]
  `);
  expect(attempt.round).toMatchObject({ isSolved: true, moves: [{ message: 6 }, { message: 18 }] });

  await attempt.undo(attempt.round!.moves[0]!);
  expect(attempt).toMatchObject({ droppedMoveCount: 0, round: { isSolved: false, moves: [{ message: 12 }] } });
});

test('a move is taken back if its message is no longer sent', async () => {
  const attempt = await attemptAt('two-generals');
  await attempt.makeMove({ message: 2, do: 'delay' });
  await attempt.makeMove({ message: 0, do: 'lose' });
  expect(movesOf(attempt)).toMatchInlineSnapshot(`
    [
      "‘message 1’ from Ada to Ben is lost.",
    ]
  `);
  expect(attempt.droppedMoveCount).toBe(1);
});

test('the hint comes after two failures, and a move on the way to a solution is none', async () => {
  const attempt = await attemptAt('empty-handed');
  await attempt.makeMove({ message: 0, do: 'lose' });
  await attempt.makeMove({ message: 1, do: 'lose' });
  // That has been counted already.
  await attempt.startOver();
  await attempt.makeMove({ message: 0, do: 'delay' });
  expect(attempt.deservesHint).toBe(false);
  await attempt.undo(attempt.round!.moves[0]!);
  expect(attempt.deservesHint).toBe(true);
});

test('whoever is the network decides about one message after the other, and can go back', async () => {
  const attempt = await attemptAt('two-generals');
  await attempt.beginStepping();
  expect(attempt.selectedNumber).toBe(0);
  attempt.stepToMessage(1);
  await attempt.makeMove({ message: 1, do: 'delay' });
  expect(attempt).toMatchObject({ selectedNumber: 2, isStepping: true, round: { moves: [{ message: 1 }] } });

  const soFar = timelineSoFar(attempt.round!.story, 2);
  expect(soFar.arrows.map(({ number }) => number)).toEqual([0, 1, 2]);
  expect(soFar.rows[0]!.states).toMatchObject([{ to: soFar.arrows[2]!.sentAt }]);
  expect([soFar.moments.length, timelineSoFar(soFar, 0).moments.length]).toEqual([1, 0]);

  // Back, and the other way.
  attempt.stepToMessage(-1);
  await attempt.undo(attempt.round!.moves[0]!);
  expect(attempt).toMatchObject({ selectedNumber: 1, round: { moves: [] } });
  for (let i = 0; i < 3; i++) attempt.stepToMessage(1);
  expect(attempt).toMatchObject({ selectedNumber: null, isStepping: false });
});

test('in two-phase commit, the votes have room, and the retries of ten seconds take one line', async () => {
  const { story, messages } = (await attemptAt('all-or-nothing')).round!;
  const decidedAt = messages.find(({ says }) => says === 'pay')!.sentAt;
  expect(decidedAt / story.durationMs).toBeLessThan(0.2);
  expect(timeScaleOf(story, messages)(decidedAt)).toBeGreaterThan(1 / 3);

  const lines = foldedLinesOf(messages, () => false);
  expect(lines.flat()).toEqual(messages);
  expect(Math.max(...lines.map(({ length }) => length))).toBeGreaterThan(15);
  expect(foldedLinesOf(messages, (number) => number === 25)).toContainEqual([messages[25]]);
});

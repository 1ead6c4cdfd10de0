import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { MessageAction } from '../../lesson/lab-kit/action.ts';
import type { AnyPuzzle } from '../../lesson/lab-kit/puzzle.ts';
import { legalMoves, tryPuzzle } from './puzzle.ts';

/**
 * Solves a puzzle by brute force. A puzzle is a small simulated round of a lab with a goal, such as making a shop sell
 * a ticket twice. A move is a fault at one message, such as losing it.
 */

type PuzzleAttempt = ReturnType<typeof tryPuzzle>;

/**
 * A shortest solution of a puzzle, by breadth-first search. Null if it takes more than `maxMoves` moves. A list of
 * moves isn't extended if another list has led to the same events in the same order, whatever their times.
 */
export function fewestMoves(puzzle: AnyPuzzle, lab: TeamLab, maxMoves: number): readonly MessageAction[] | null {
  const seenEventOrders = new Set<string>();
  let frontier: readonly (readonly MessageAction[])[] = [[]];
  for (let moveCount = 0; moveCount <= maxMoves; moveCount++) {
    const nextFrontier: (readonly MessageAction[])[] = [];
    for (const moves of frontier) {
      const attempt = tryPuzzle(puzzle, lab, moves);
      if (attempt.isSolved) return moves;
      const eventOrder = eventOrderKey(attempt);
      if (moveCount === maxMoves || seenEventOrders.has(eventOrder)) continue;
      seenEventOrders.add(eventOrder);
      nextFrontier.push(...movesAfter(moves, attempt, puzzle, lab).map((move) => [...moves, move]));
    }
    frontier = nextFrontier;
  }
  return null;
}

/** A key for a round's sends and arrivals, in order but without their times, and for each node's final report. */
function eventOrderKey({ messages, groups }: PuzzleAttempt): string {
  const events = messages.flatMap(({ number, from, to, type, sentAt, arrivesAt, lost }) => [
    { at: sentAt, key: `${from} ${to} ${type} ${lost}` },
    ...(arrivesAt === null ? [] : [{ at: arrivesAt, key: number }]),
  ]);
  events.sort((a, b) => a.at - b.at);
  return JSON.stringify([events.map(({ key }) => key), groups.map((group) => group.map(({ reported }) => reported))]);
}

/** A move renumbers all later messages, so a list is only extended at messages after the last changed one. */
const movesAfter = (moves: readonly MessageAction[], { messages }: PuzzleAttempt, puzzle: AnyPuzzle, lab: TeamLab) =>
  messages.slice((moves.at(-1)?.message ?? -1) + 1).flatMap((message) => legalMoves(message, puzzle, lab));

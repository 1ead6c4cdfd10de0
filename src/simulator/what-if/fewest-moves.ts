import type { AnyLab } from '../../lesson/lab-kit/lab.ts';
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
export function fewestMoves(puzzle: AnyPuzzle, lab: AnyLab, maxMoves: number): readonly MessageAction[] | null {
  const seenEventOrders = new Set<string>();
  let frontier: readonly (readonly MessageAction[])[] = [[]];
  for (let moveCount = 0; moveCount <= maxMoves; moveCount++) {
    const nextFrontier: (readonly MessageAction[])[] = [];
    for (const changes of frontier) {
      const attempt = tryPuzzle(puzzle, lab, changes);
      if (attempt.isSolved) return changes;
      const eventOrder = eventOrderKey(attempt);
      if (moveCount === maxMoves || seenEventOrders.has(eventOrder)) continue;
      seenEventOrders.add(eventOrder);
      nextFrontier.push(...movesAfter(changes, attempt, puzzle, lab).map((move) => [...changes, move]));
    }
    frontier = nextFrontier;
  }
  return null;
}

/** A key for everything that happened in a round, in order, but without the times. */
function eventOrderKey({ messages, groups }: PuzzleAttempt): string {
  const events = messages.flatMap(({ number, from, to, type, sentAt, arrivesAt, lost }) => [
    { at: sentAt, key: `${from} ${to} ${type} ${lost}` },
    ...(arrivesAt === null ? [] : [{ at: arrivesAt, key: number }]),
  ]);
  events.sort((a, b) => a.at - b.at);
  return JSON.stringify([events.map(({ key }) => key), groups.map((group) => group.map(({ reported }) => reported))]);
}

/**
 * The moves that can extend this list. A move renumbers all later messages, so moves are only added at messages after
 * the last changed one.
 */
const movesAfter = (changes: readonly MessageAction[], { messages }: PuzzleAttempt, puzzle: AnyPuzzle, lab: AnyLab) =>
  messages.slice((changes.at(-1)?.message ?? -1) + 1).flatMap((message) => legalMoves(message, puzzle, lab));

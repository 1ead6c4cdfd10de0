import type { AnyLab } from '../../lesson/lab-kit/lab.ts';
import type { MessageAction } from '../../lesson/lab-kit/action.ts';
import type { AnyPuzzle } from '../../lesson/lab-kit/puzzle.ts';
import { movesOf, tryPuzzle } from './puzzle.ts';

type Tried = ReturnType<typeof tryPuzzle>;

/**
 * A shortest solution of a puzzle, by breadth-first search. Null if it takes more than `most` moves. A list of moves
 * isn't extended if another list has led to the same events in the same order, whatever their times.
 */
export function fewestMoves(puzzle: AnyPuzzle, lab: AnyLab, most: number): readonly MessageAction[] | null {
  const seen = new Set<string>();
  let open: readonly (readonly MessageAction[])[] = [[]];
  for (let moves = 0; moves <= most; moves++) {
    const next: (readonly MessageAction[])[] = [];
    for (const changes of open) {
      const tried = tryPuzzle(puzzle, lab, changes);
      if (tried.isSolved) return changes;
      const happened = eventOrderKey(tried);
      if (moves === most || seen.has(happened)) continue;
      seen.add(happened);
      next.push(...movesAfter(changes, tried, puzzle, lab).map((move) => [...changes, move]));
    }
    open = next;
  }
  return null;
}

/** A key for everything that happened in a round, in order, but without the times. */
function eventOrderKey({ messages, groups }: Tried): string {
  const events = messages.flatMap(({ number, from, to, type, sentAt, arrivesAt, lost }) => [
    { at: sentAt, key: `${from} ${to} ${type} ${lost}` },
    ...(arrivesAt === null ? [] : [{ at: arrivesAt, key: number }]),
  ]);
  events.sort((a, b) => a.at - b.at);
  return JSON.stringify([events.map(({ key }) => key), groups.map((group) => group.map(({ reported }) => reported))]);
}

/** A change gives later messages other numbers, so the earliest message is changed first. */
const movesAfter = (changes: readonly MessageAction[], { messages }: Tried, puzzle: AnyPuzzle, lab: AnyLab) =>
  messages.slice((changes.at(-1)?.message ?? -1) + 1).flatMap((message) => movesOf(message, puzzle, lab));

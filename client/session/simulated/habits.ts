import type { Habit } from '#src/lesson/observer/observed.ts';

/**
 * Who has which habit, by seat. It's dealt and not drawn, so that every class of 28 has all of them: five sleep, three
 * are late, two reload, two never answer, one is silly and one erases. A seminar gets the first three.
 */
const HABIT_BY_SEAT: ReadonlyMap<number, Habit> = new Map([
  [1, 'falls asleep'],
  [3, 'is silly'],
  [5, 'comes late'],
  [7, 'never answers'],
  [9, 'reloads'],
  [11, 'erases everything'],
  [13, 'falls asleep'],
  [15, 'comes late'],
  [17, 'falls asleep'],
  [19, 'never answers'],
  [21, 'falls asleep'],
  [23, 'reloads'],
  [25, 'comes late'],
  [27, 'falls asleep'],
]);

/** In a larger class, the habits repeat after this many seats. */
const SEATS = 28;

export const habitOf = (seat: number): Habit | null => HABIT_BY_SEAT.get(seat % SEATS) ?? null;

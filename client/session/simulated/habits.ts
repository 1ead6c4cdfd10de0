import type { Habit } from '#src/lesson/observer/observed.ts';

/**
 * The bad habits of simulated students, by seat (their index in the class). The table is fixed and not random, so that
 * every class of 28 has all habits. A seminar of six gets the first three.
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

const REPEAT_AFTER_SEATS = 28;

export const habitOf = (seat: number): Habit | null => HABIT_BY_SEAT.get(seat % REPEAT_AFTER_SEATS) ?? null;

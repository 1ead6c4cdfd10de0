import type { Dot } from '../lab-kit/lab.ts';
import type { Lesson, Measurement } from '../../room/lesson/lesson.ts';

/** A lab's measurements as plain data, for the three ways to draw them. */

/** All settings of a lab, with the results of those that this class has played. */
export interface Table {
  /** The names of the values in each cell, in order. */
  readonly figures: readonly string[];
  /** Two settings. Under each value of the first are all values of the second. */
  readonly columns: readonly [Axis, Axis];
  readonly rows: readonly { readonly says: string; readonly cells: readonly Cell[] }[];
}

interface Axis {
  readonly label: string;
  readonly values: readonly string[];
}

export interface Cell {
  readonly settings: Lesson['settings'];
  /** Null if the class hasn't played it. */
  readonly measures: readonly Measurement[] | null;
  /** Whether these are the settings of the current round. */
  readonly isNow: boolean;
}

/** The measurements for each value of a setting, next to theory. */
export interface Plot {
  readonly isShare: boolean;
  readonly axis: string;
  readonly values: readonly string[];
  readonly lines: readonly {
    readonly label: string;
    /** One for each value. */
    readonly theory: readonly (number | null)[];
    readonly dots: readonly {
      /** An index into `values`. */
      readonly at: number;
      readonly value: number;
      readonly isNow: boolean;
    }[];
  }[];
}

/** A scatter plot. `x` and `y` are the labels of its axes. */
export interface Dots {
  readonly x: string;
  readonly y: string;
  readonly all: readonly Dot[];
}

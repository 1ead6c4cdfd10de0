import type { Dot } from '../lab-kit/measure.ts';
import type { TeamLabActivity, Measurement } from '../../room/activity/activity.ts';

/** A lab's measurements as plain data, for the three ways to draw them. */

/** A cell for each combination of three settings of a lab, with the results of those that this class has played. */
export interface SettingsTable {
  /** The names of the values in each cell, in order. */
  readonly measureLabels: readonly string[];
  /** Two settings. Under each value of the first are all values of the second. */
  readonly columns: readonly [Axis, Axis];
  /** One row for each value of the third setting. */
  readonly rows: readonly { readonly label: string; readonly cells: readonly TableCell[] }[];
}

interface Axis {
  readonly label: string;
  readonly values: readonly string[];
}

export interface TableCell {
  readonly settings: TeamLabActivity['settings'];
  /** Null if the class hasn't played with these settings. */
  readonly measures: readonly Measurement[] | null;
  /** Whether the current round has this cell's settings. */
  readonly isCurrent: boolean;
}

/** The measurements for each value of a setting, next to theory. */
export interface Plot {
  /** Whether the measurements are fractions from 0 to 1. */
  readonly isShare: boolean;
  /** The label of the setting on the x-axis. */
  readonly axis: string;
  /** That setting's values, in words. */
  readonly values: readonly string[];
  /** One for each quantity that the lab measures. */
  readonly lines: readonly {
    readonly label: string;
    /** What theory predicts for each of `values`. */
    readonly theory: readonly (number | null)[];
    /** One for each round that the class has played. */
    readonly dots: readonly {
      /** An index into `values`. */
      readonly valueIndex: number;
      readonly value: number;
      readonly isCurrent: boolean;
    }[];
  }[];
}

/** A scatter plot. `x` and `y` are the labels of its axes. */
export interface ScatterPlot {
  readonly x: string;
  readonly y: string;
  readonly points: readonly Dot[];
}

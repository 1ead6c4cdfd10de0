import type { AnyLabTypes, LabTypes } from './protocol.ts';
import type { PlayerGroup, PlayerView } from './players.ts';

/**
 * A measure defines a number that a lab's round yields, such as the share of buyers who got a ticket. This file
 * evaluates one on the groups that have played, next to what theory predicts.
 */

/** A number that a round measures: the `share` of some booleans that are true, or the `mean` of some numbers. */
export type Measure<T extends LabTypes> = {
  readonly label: string;
  /** The expected value for a group of this size. Null, or left out, if nobody has worked it out. */
  readonly theory?: (settings: T['settings'], size: number) => number | null;
  /** Whether theory covers this group: perhaps only if nobody has left. Pages count the group anyway. */
  readonly theoryApplies?: (group: PlayerGroup<T>, settings: T['settings']) => boolean;
  /** The goal for students' own protocols. Without limits, they have to match `theory`. */
  readonly studentCodeLimits?: (settings: T['settings']) => MeasureLimits;
} & ({ readonly share: MeasureValues<T, boolean> } | { readonly mean: MeasureValues<T, number> });

/** One value for each group, or one for each event in it. Undefined if the measure doesn't apply. */
type MeasureValues<T extends LabTypes, Value> = (
  group: PlayerGroup<T>,
  settings: T['settings'],
) => Value | undefined | readonly Value[];

/** Bounds on a measure's mean, which a student's own protocol has to meet. For safety, use a `Property` instead. */
export interface MeasureLimits {
  readonly minMean?: number;
  readonly maxMean?: number;
  /** The mean may be lower than theory says, but not higher. */
  readonly mayBeBelowTheory?: true;
}

/** How the measures are drawn. Without a chart, they're plotted over a setting. */
export type Chart<T extends LabTypes> =
  /** Measures side by side. `barNames` has a short name for each. */
  | { readonly kind: 'bars'; readonly label: string; readonly barNames: { readonly [measure: string]: string } }
  /** A trade-off, with a dot for each node. */
  | {
      readonly kind: 'dots';
      readonly xLabel: string;
      readonly yLabel: string;
      readonly dotOf: (self: PlayerView<T>, group: PlayerGroup<T>) => Dot | null;
    }
  /** The values of these settings are its rows and columns. Each round fills in one cell. */
  | {
      readonly kind: 'table';
      readonly rowSetting: keyof T['settings'];
      readonly columnSettings: readonly [keyof T['settings'], keyof T['settings']];
    };

/** One node in a scatter plot. */
export interface Dot {
  readonly x: number;
  readonly y: number;
  /** The dot's meaning, in a word. Dots with the same word have the same colour. */
  readonly category: string;
}

export const sumOf = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0);

export const meanOf = (values: readonly number[]): number => sumOf(values) / values.length;

/** The most values that `trueOutOf` returns. Its counts come from nodes, which may report anything. */
const MAX_EVENTS = 10_000;

/** For a measure such as ‘3 out of 10’: a list of `total` booleans, of which `count` are true. */
export const trueOutOf = (count: number, total: number): boolean[] =>
  Array.from({ length: Math.min(total, MAX_EVENTS) }, (_event, i) => i < count);

export interface Measured {
  /** There is one value for each group, or for each event in a group. */
  readonly values: readonly number[];
  /** The mean of the values. For a share, the values are 0 or 1, so this is the fraction that were true. */
  readonly value: number;
  /** The predicted value. Null if the lab has no formula for it. */
  readonly theory: number | null;
}

/** Like `measured`, for tests of a protocol: leaves out groups that theory doesn't cover. */
export const measuredForTheory: typeof measured = (measure, settings, groups) =>
  measured(
    measure,
    settings,
    groups.filter((group) => measure.theoryApplies?.(group, settings) ?? true),
  );

/** The measured value in these groups, and the predicted one. Null if the measure doesn't apply. */
export function measured(
  measure: Measure<AnyLabTypes>,
  settings: object,
  groups: readonly PlayerGroup<AnyLabTypes>[],
): Measured | null {
  const samples = groups.flatMap((group) => {
    const groupValues = 'share' in measure ? measure.share(group, settings) : measure.mean(group, settings);
    const theory = measure.theory?.(settings, group.length) ?? null;
    return [groupValues].flat().flatMap((sample) => (sample === undefined ? [] : { value: Number(sample), theory }));
  });
  if (samples.length === 0) return null;
  const values = samples.map(({ value }) => value);
  const theories = samples.flatMap(({ theory }) => theory ?? []);
  const theory = theories.length === samples.length ? meanOf(theories) : null;
  return { values, value: meanOf(values), theory };
}

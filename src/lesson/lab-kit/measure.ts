import { type AnyLabTypes, type PlayerGroup, meanOf, type Measure } from './lab.ts';

/**
 * A measure defines a number that a lab's round yields, such as the share of buyers who got a ticket. This file
 * evaluates one on the groups that have played, next to what theory predicts.
 */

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

import { type AnyLabTypes, type Group, meanOf, type Measure } from './lab.ts';

/** Evaluates one of a lab's measures on the groups that have played a round, next to what theory predicts. */

export interface Measured {
  /** One for each group, or one for each event in it. */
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
    groups.filter((group) => measure.covers?.(group, settings) ?? true),
  );

/** The measured value in these groups, and the predicted one. Null if the measure doesn't apply. */
export function measured(
  measure: Measure<AnyLabTypes>,
  settings: object,
  groups: readonly Group<AnyLabTypes>[],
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

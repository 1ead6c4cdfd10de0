import { type AnyLabTypes, type Group, meanOf, type Measure } from './lab.ts';

export interface Measured {
  /** One for each group, or one for each event in it. */
  readonly values: readonly number[];
  /** The mean of the values. For a share, it's how many of them are true, from 0 to 1. */
  readonly value: number;
  /** Null if nobody has worked it out. */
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
  const counted = groups.flatMap((group) => {
    const of = 'share' in measure ? measure.share(group, settings) : measure.mean(group, settings);
    const theory = measure.theory?.(settings, group.length) ?? null;
    return [of].flat().flatMap((one) => (one === undefined ? [] : { value: Number(one), theory }));
  });
  if (counted.length === 0) return null;
  const values = counted.map(({ value }) => value);
  const theories = counted.flatMap(({ theory }) => theory ?? []);
  const theory = theories.length === counted.length ? meanOf(theories) : null;
  return { values, value: meanOf(values), theory };
}

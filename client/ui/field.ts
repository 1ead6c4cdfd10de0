export interface NumberFieldSpec<Name extends string = string> {
  readonly name: Name;
  readonly label: string;
  readonly unit: string;
  /** One displayed unit in the value's own unit, such as 1,000 for seconds if the value is in ms. */
  readonly scale: number;
  /** In the value's own unit. Undefined means not set. Without stops, there's no slider. */
  readonly stops: readonly (number | undefined)[];
  readonly min: number;
  readonly max: number;
  readonly placeholder: string;
  /** Only shown if this other field is set. */
  readonly dependsOn?: Name;
}

/** The index of the slider's stop that is nearest to `value`. */
export function stopOf(stops: NumberFieldSpec['stops'], value: number | undefined): number {
  const empty = stops.indexOf(undefined);
  if (value === undefined || (value === 0 && !stops.includes(0))) return empty;
  const distances = stops.map((stop) => Math.abs((stop ?? Infinity) - value));
  return distances.indexOf(Math.min(...distances));
}

/** Describes a `NumberField`: an input for a number, with an optional slider. */
export interface NumberFieldSpec<Name extends string = string> {
  readonly name: Name;
  readonly label: string;
  readonly unit: string;
  /** The value is divided by this for display, such as by 1,000 to show milliseconds as seconds. */
  readonly scale: number;
  /** The slider snaps to these unscaled values, and undefined clears the field. Without stops, there's no slider. */
  readonly stops: readonly (number | undefined)[];
  readonly min: number;
  readonly max: number;
  readonly placeholder: string;
  /** The field is only shown if the field with this name has a value. */
  readonly dependsOn?: Name;
}

/** The index of the slider's stop that is nearest to `value`. Zero counts as not set, unless it's a stop. */
export function nearestStopIndex(stops: NumberFieldSpec['stops'], value: number | undefined): number {
  const unsetIndex = stops.indexOf(undefined);
  if (value === undefined || (value === 0 && !stops.includes(0))) return unsetIndex;
  const distances = stops.map((stop) => Math.abs((stop ?? Infinity) - value));
  return distances.indexOf(Math.min(...distances));
}

/** One of our measurements and the same one of a baseline, taken in the same run. */
export interface Row {
  readonly figure: string;
  readonly unit: string;
  readonly value: number;
  readonly baseline: number;
  /** value / baseline */
  readonly ratio: number;
  /** What the browser needs for as many empty pages; null where that says nothing. */
  readonly empty: number | null;
  /** The limit; null if the value is only reported. */
  readonly bar: Bar | null;
  readonly met: boolean;
}

/**
 * Limits for the ratio, because machines differ. `within` is how far it may be from 1. `under` and `over` limit our own
 * value instead, for anything that a person waits for: there, only the machine in front of them counts.
 */
export type Bar =
  | { readonly atLeast: number }
  | { readonly atMost: number }
  | { readonly within: number }
  | { readonly under: number }
  | { readonly over: number };

/** What a file `*.bench.ts` exports. */
export interface Section {
  /** @param tell prints a line above the table, for results that aren't ratios, such as a plot */
  run(tell: (line: string) => void): Promise<Row[]>;
}

/** One measurement, from several runs. */
export interface Measured {
  readonly ours: readonly number[];
  readonly baseline: readonly number[];
  /** Of empty pages. */
  readonly empty?: readonly number[];
}

/** Compares the medians. */
export function compare(
  figure: string,
  unit: string,
  { ours, baseline: theirs, empty = [] }: Measured,
  bar: Bar | null,
): Row {
  const value = median(ours);
  const baseline = median(theirs);
  const ratio = value / baseline;
  return {
    figure,
    unit,
    value,
    baseline,
    ratio,
    bar,
    empty: empty.length === 0 ? null : median(empty),
    met: keeps(value, ratio, bar),
  };
}

function keeps(value: number, ratio: number, bar: Bar | null): boolean {
  if (bar === null) return true;
  if ('under' in bar) return value < bar.under;
  if ('over' in bar) return value > bar.over;
  if ('within' in bar) return Math.abs(ratio - 1) <= bar.within;
  return 'atLeast' in bar ? ratio >= bar.atLeast : ratio <= bar.atMost;
}

/** The middle value, which one slow run doesn't change. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle];
  if (upper === undefined) throw new Error('no run, no median');
  return sorted.length % 2 === 1 ? upper : (sorted[middle - 1]! + upper) / 2;
}

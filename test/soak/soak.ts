import type { Milliseconds } from '#src/node/vocabulary.ts';
import { percentile } from '../support/percentile.ts';

/** One line in the results of a soak. */
export interface Finding {
  readonly figure: string;
  readonly value: number;
  readonly unit: string;
  /** The limit; null if the value is only reported. */
  readonly atMost: number | null;
}

export interface SoakOptions {
  readonly trials: number;
  readonly minutes: number;
  /** The number of the first trial. Start there to repeat one that went wrong. */
  readonly first: number;
  /** Today's date, unless one is given. */
  readonly seed: string;
  /** Null to run for `minutes`. */
  readonly runs: number | null;
  /** A bundled plan's name, or a plan's file. It follows the soak's name; null if nothing does. */
  readonly plan: string | null;
  /** The names of labs. Empty for all. */
  readonly labs: readonly string[];
  tell(line: string): void;
}

/** A percentile of repeated measurements. @param share 0.5 for the median */
export function timed(figure: string, took: readonly Milliseconds[], share: number, atMost: number | null): Finding {
  const value = percentile(took, share);
  return { figure: `${figure}: p${100 * share}`, value, unit: 'ms', atMost };
}

/** Something that must never happen, and how often it did. */
export const none = (figure: string, value: number): Finding => ({ figure, value, unit: '', atMost: 0 });

/** A figure without a limit. */
export const told = (figure: string, value: number, unit = ''): Finding => ({ figure, value, unit, atMost: null });

/** Runs for as long as it takes. */
export type Soak = (options: SoakOptions) => Promise<Finding[]>;

/** The options that a soak may accept. */
export type SoakOption = 'trials' | 'minutes' | 'first' | 'seed' | 'runs' | 'plan' | 'labs';

export function keeps({ value, atMost }: Finding): boolean {
  return atMost === null || value <= atMost;
}

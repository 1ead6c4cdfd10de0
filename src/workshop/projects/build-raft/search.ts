import type { Raft } from '../../../protocols/raft/contract.ts';
import type { Timeline } from '../../../room/activity/timeline.ts';
import { playRaftRun, type PlayOptions, type RaftRun } from './play.ts';
import { counterexampleOf } from './counterexample.ts';
import { RAFT_STEPS } from './steps.ts';

/**
 * Searches for a run in which a student's Raft breaks a rule (a safety or liveness property), by simulating the steps
 * of the project ‘Build Raft’ with one seed after another. Steps are numbered from 1.
 */

/** A broken rule, as students are shown it. The fields' names are part of the browser console's API. */
export interface RaftFinding {
  readonly rule: string;
  /** What went wrong, in a sentence or two. */
  readonly says: string;
  /** The run as a space-time diagram. */
  readonly counterexample: Timeline | null;
  /** For each captioned event of the counterexample, the student's line that caused it, such as `raft.ts:57`. */
  readonly lines: readonly (string | null)[];
  /** The seed that reproduces this run. */
  readonly seed: number;
}

/** After a rule was broken, this many more runs are played, in search of a shorter example. */
const EXTRA_RUNS = 12;

/** An example with no more facts than this can be read at a glance, so nobody has to wait for a shorter one. */
const SHORT_EXAMPLE_FACTS = 15;

interface RaftSearchOptions {
  readonly step: number;
  readonly raft: Raft;
  /** Mixed into every seed, so that the grader plays other runs than students can. */
  readonly secret?: string;
  /** One run is played for each seed, in order. */
  readonly seeds: Iterable<number>;
  /** If this is given, the failed run is played once more, to find the source line of each event. */
  readonly currentSourceLine?: NonNullable<PlayOptions['currentSourceLine']>;
  readonly onRun?: (step: number, seed: number) => void;
}

/** Null if every run kept all rules. */
export function findViolation({
  step,
  raft,
  secret = '',
  seeds,
  currentSourceLine,
  onRun = () => {},
}: RaftSearchOptions): RaftFinding | null {
  const playRun = (seed: number, options: PlayOptions = {}) => {
    onRun(step, seed);
    return playRaftRun(RAFT_STEPS[step - 1]!, raft, seed, { secret, ...options });
  };
  let shortest: { readonly run: RaftRun; readonly seed: number } | null = null;
  let extraRunsLeft = EXTRA_RUNS;
  for (const seed of seeds) {
    const run = playRun(seed);
    if (shortest === null && run.brokenRule) shortest = { run, seed };
    else if (shortest !== null) {
      if (
        run.brokenRule?.rule === shortest.run.brokenRule!.rule &&
        counterexampleLength(run) < counterexampleLength(shortest.run)
      )
        shortest = { run, seed };
      extraRunsLeft -= 1;
    }
    if (extraRunsLeft === 0 || (shortest && counterexampleLength(shortest.run) <= SHORT_EXAMPLE_FACTS)) break;
  }
  if (shortest === null) return null;
  const { seed } = shortest;
  return findingOf(currentSourceLine ? playRun(seed, { currentSourceLine }) : shortest.run, seed);
}

/** Null if the run kept all rules. */
export function findingOf(run: RaftRun, seed: number): RaftFinding | null {
  if (run.brokenRule === null) return null;
  const { rule, message, moments } = run.brokenRule;
  // Each moment is a pair: a recorded event (fact) that shows the violation, and its caption.
  const lines = moments.toSorted(([a], [b]) => a.at - b.at).map(([{ line }]) => line);
  return { rule, says: message, counterexample: counterexampleOf(run), lines, seed };
}

/** Every step gets this many runs before any gets more, because most bugs show within a few runs. */
const QUICK_RUNS = 25;

export interface TryStepsOptions extends Omit<RaftSearchOptions, 'step' | 'seeds'> {
  readonly steps: readonly number[];
  /** How many runs to play for each step. */
  readonly runs: number;
  /** The run that failed in the student's previous attempt. It's played first. */
  readonly lastFailure: { readonly step: number; readonly seed: number } | null;
}

/** How a step went in `runs` runs. `finding` is null if they all passed. */
export interface StepTrial {
  readonly step: number;
  readonly runs: number;
  readonly finding: RaftFinding | null;
}

/** Yields each step's result, and stops at the first step that fails. Later steps would only find the same bug. */
export function* trySteps({ steps, runs, lastFailure, ...search }: TryStepsOptions): Generator<StepTrial> {
  let playedCount = 0;
  const tryStep = (step: number, seeds: Iterable<number>): StepTrial => {
    playedCount = 0;
    const onRun = (step: number, seed: number) => {
      playedCount += 1;
      search.onRun?.(step, seed);
    };
    const finding = findViolation({ ...search, step, seeds, onRun });
    return { step, runs: playedCount, finding };
  };
  if (lastFailure !== null && steps.includes(lastFailure.step)) {
    const trial = tryStep(lastFailure.step, [lastFailure.seed]);
    if (trial.finding) return yield trial;
  }
  const quickTrials: StepTrial[] = [];
  try {
    for (const step of steps) {
      quickTrials.push(tryStep(step, Array(Math.min(QUICK_RUNS, runs)).keys()));
      if (quickTrials.at(-1)!.finding) return yield* quickTrials;
    }
  } catch (error) {
    // The steps before the one in which the code threw went well.
    yield* quickTrials;
    throw error;
  }
  for (const step of steps) {
    const trial = tryStep(step, Array(runs).keys());
    yield trial;
    if (trial.finding) return;
  }
}

/** The number of facts from the first one that shows the violation to the end of the run. */
const counterexampleLength = ({ brokenRule, facts }: RaftRun): number =>
  facts.length - facts.indexOf(brokenRule!.moments[0]![0]);

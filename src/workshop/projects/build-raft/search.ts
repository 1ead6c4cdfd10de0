import type { Raft } from '../../../protocols/raft/contract.ts';
import type { StoryView } from '../../../room/lesson/story.ts';
import { play, type PlayOptions, type ProjectRun } from './play.ts';
import { storyOf } from './story.ts';
import { STEPS } from './steps.ts';

/** Plays a step again and again until somebody's Raft breaks a rule. */

export interface Finding {
  readonly rule: string;
  readonly says: string;
  readonly story: StoryView | null;
  /** For each moment of the story, the line that did it, such as `raft.ts:57`. */
  readonly lines: readonly (string | null)[];
  /** The seed that reproduces this run. */
  readonly seed: number;
}

/** After a rule was broken, this many more runs are played, in search of a shorter example. */
const MORE_RUNS = 12;

interface Search {
  readonly step: number;
  readonly raft: Raft;
  readonly secret?: string;
  /** Which runs to play, in order. */
  readonly seeds: Iterable<number>;
  readonly lineNow?: NonNullable<PlayOptions['lineNow']>;
  /** Called before each run. */
  readonly onRun?: (step: number, seed: number) => void;
}

/** Null if every run kept all rules. */
export function findBroken({ step, raft, secret = '', seeds, lineNow, onRun = () => {} }: Search): Finding | null {
  const playRun = (seed: number, options: PlayOptions = {}) => {
    onRun(step, seed);
    return play(STEPS[step - 1]!, raft, seed, { secret, ...options });
  };
  let best: { readonly run: ProjectRun; readonly seed: number } | null = null;
  let more = MORE_RUNS;
  for (const seed of seeds) {
    const run = playRun(seed);
    if (best === null && run.broken) best = { run, seed };
    else if (best !== null) {
      if (run.broken?.rule === best.run.broken!.rule && lengthOf(run) < lengthOf(best.run)) best = { run, seed };
      more -= 1;
    }
    if (more === 0) break;
  }
  if (best === null) return null;
  const { seed } = best;
  const run = lineNow ? playRun(seed, { lineNow }) : best.run;
  const { rule, says, moments } = run.broken!;
  const lines = moments.toSorted(([a], [b]) => a.at - b.at).map(([{ line }]) => line);
  return { rule, says, story: storyOf(run), lines, seed };
}

/** Every step gets this many runs before any gets more, because most bugs show within a few runs. */
const FIRST_RUNS = 25;

export interface Attempt extends Omit<Search, 'step' | 'seeds'> {
  readonly steps: readonly number[];
  /** How many runs to play for each step. */
  readonly runs: number;
  /** The run that broke the code last time. It's played first. */
  readonly again?: { readonly step: number; readonly seed: number } | null;
}

export interface Tried {
  readonly step: number;
  readonly runs: number;
  readonly finding: Finding | null;
}

/** Tries steps until one breaks. Later steps would only find the same bug. */
export function* trySteps({ steps, runs, again = null, ...search }: Attempt): Generator<Tried> {
  let played = 0;
  const tryStep = (step: number, seeds: Iterable<number>): Tried => {
    played = 0;
    const onRun = (step: number, seed: number) => {
      played += 1;
      search.onRun?.(step, seed);
    };
    const finding = findBroken({ ...search, step, seeds, onRun });
    return { step, runs: played, finding };
  };
  if (again !== null && steps.includes(again.step)) {
    const tried = tryStep(again.step, [again.seed]);
    if (tried.finding) return yield tried;
  }
  const first: Tried[] = [];
  try {
    for (const step of steps) {
      first.push(tryStep(step, Array(Math.min(FIRST_RUNS, runs)).keys()));
      if (first.at(-1)!.finding) return yield* first;
    }
  } catch (error) {
    // The steps before the one in which the code threw went well.
    yield* first;
    throw error;
  }
  for (const step of steps) {
    const tried = tryStep(step, Array(runs).keys());
    yield tried;
    if (tried.finding) return;
  }
}

/** How much happened from the first moment to the last. */
const lengthOf = ({ broken, facts }: ProjectRun): number => facts.length - facts.indexOf(broken!.moments[0]![0]);

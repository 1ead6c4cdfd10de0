import { existsSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';
import { SIMULATIONS, WITH_AUTOMERGE } from '#src/course/simulations.ts';
import { campaign, type Failure, type Simulation } from '#src/simulator/scenarios/campaign.ts';
import { LABS, labNamed } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { proveLab, showLab, CLASS_SIZES, MIN_POINT_SHARE, missesOf } from '#src/simulator/rounds/lab-proof.ts';
import { tryPuzzle } from '#src/simulator/what-if/puzzle.ts';
import { fewestMoves } from '#src/simulator/what-if/fewest-moves.ts';
import { recordingOf } from '#src/simulator/rounds/recording.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { commandLine, UsageError, wholeNumber } from './usage.ts';

const USAGE = `${commandLine('sim')} --scenario NAME [--nodes N] [--seed S] [--seeds K]

NAME is a scenario or a lab. It plays K seeds in virtual time, starting from S. The
defaults are 100 seeds from 1, with 5 nodes, or 12 for a lab.

For each seed that fails, it prints what's wrong, the smallest set of faults that
causes it, and the command that replays it. For a lab, it compares measures with
theory. A value that chance would give less than once in a million times is a failure.
Exit code 0 if all is well, 1 if something failed, 2 for wrong options.

  --puzzles             looks for the fewest moves that solve each puzzle, or only the
                        puzzle NAME, and compares them with its solution
  --points              counts the classes of 7 and of 28, with people's habits, whose own
                        round shows the right answer and why: for each lab, or only NAME
  --list                lists all scenarios and labs
  --faults 0,3          only these of the seed's faults
  --history FILE        saves what the clients of the first seed did,
                        for: ${commandLine('check')} FILE --model kv
  --recording FILE      saves what its nodes did: open it at /replay
  --scenario-file FILE  plays the 'simulation' that a file exports`;

const MAX_NODES = 1_000;
const MAX_SEEDS = 1_000_000;
/** The search for the shortest solution of a puzzle gives up beyond this many moves. */
const MAX_MOVES = 3;

/** The start time that is written into recordings. It's fixed, so that the same seed gives the same file. */
const RECORDED_AT = Date.UTC(2026, 2, 2, 10, 42, 7);

const NAMES = [...SIMULATIONS, WITH_AUTOMERGE].map(({ name }) => name).sort();

/** `netsplit sim`. Returns the exit code. */
export async function sim(args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: {
      scenario: { type: 'string' },
      'scenario-file': { type: 'string' },
      nodes: { type: 'string' },
      seed: { type: 'string', default: '1' },
      seeds: { type: 'string', default: '100' },
      faults: { type: 'string' },
      history: { type: 'string' },
      recording: { type: 'string' },
      puzzles: { type: 'boolean', default: false },
      points: { type: 'boolean', default: false },
      list: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  if (values.list) {
    console.log([...NAMES, ...LABS.map(({ name }) => name)].join('\n'));
    return 0;
  }
  if (values.puzzles) return solvePuzzles(values.scenario);
  if (values.points) return countPoints(values);
  const file = values['scenario-file'];
  const lab = LABS.find(({ name }) => name === values.scenario);
  if (lab && file === undefined) return prove(lab, values);
  const simulation = await (file === undefined ? named(values.scenario) : load(file));
  const nodes = wholeNumber('nodes', values.nodes ?? '5', 2, MAX_NODES);
  const firstSeed = wholeNumber('seed', values.seed, 0, Number.MAX_SAFE_INTEGER - MAX_SEEDS);
  const seeds = wholeNumber('seeds', values.seeds, 1, MAX_SEEDS);
  const only = values.faults
    ?.split(',')
    .filter((text) => text !== '')
    .map((text) => wholeNumber('faults', text, 0, Number.MAX_SAFE_INTEGER));

  if (values.history !== undefined) {
    if (simulation.history === undefined) throw new UsageError(`${simulation.name} has no history for a checker`);
    writeFileSync(values.history, simulation.history(nodes, firstSeed, only));
  }

  if (values.recording !== undefined)
    writeFileSync(values.recording, recordingOfSeed(simulation, nodes, firstSeed, only));

  const choice = file === undefined ? `--scenario ${simulation.name}` : `--scenario-file ${file}`;
  const onFailure = ({ seed, violations, faults }: Failure) => {
    const numbers = faults.map(({ number }) => number).join(',');
    const command = `${commandLine('sim')} ${choice} --nodes ${nodes} --seed ${seed} --seeds 1 --faults=${numbers}`;
    // All the violations are of one rule, so its name is printed once.
    const [first, ...further] = violations.flatMap(({ text }) => text.split('\n'));
    console.log(`seed ${seed}: ${violations[0]!.rule}: ${first}; ${command}`);
    for (const line of further) console.log(`  ${line}`);
    for (const { number, fault } of faults) console.log(`  fault ${number} ${JSON.stringify(fault)}`);
  };
  const { failed, hash } = campaign({ simulation, nodes, firstSeed, seeds, only, onFailure });
  console.log(`seeds ${seeds} failed ${failed} hash ${hash}`);
  return failed === 0 ? 0 : 1;
}

function recordingOfSeed({ run }: Simulation, nodes: number, seed: number, only?: readonly number[]): string {
  const untilTheEnd = (onEvent: (event: TraceEvent) => void) => {
    run(nodes, seed, only, onEvent);
    return Infinity;
  };
  return recordingOf(untilTheEnd, [], RECORDED_AT);
}

/** Plays a lab over many seeds, and prints each measure beside what theory expects. Returns the exit code. */
async function prove(
  { load }: (typeof LABS)[number],
  values: { readonly nodes?: string; readonly seed: string; readonly seeds: string },
): Promise<number> {
  const seeds = wholeNumber('seeds', values.seeds, 1, MAX_SEEDS);
  const options = {
    // By default, groups of three and four in turn leave some nodes over, as in a real class.
    nodes: wholeNumber('nodes', values.nodes ?? '12', 4, MAX_NODES),
    firstSeed: wholeNumber('seed', values.seed, 0, Number.MAX_SAFE_INTEGER - MAX_SEEDS),
    seeds,
  };
  const lab = withSystemModels((await load()).default);
  const { measures, problems, hash } = proveLab(lab, options);
  const figure = (value: number | null) => (value === null ? 'none' : value.toFixed(4));
  measures.forEach(({ round, measure, value, theory, isOff }, i) => {
    if (round !== measures[i - 1]?.round) console.log(round);
    const line = `measure ${measure} value ${figure(value)} theory ${figure(theory)}`;
    console.log(`  ${line}${isOff ? '  OFF' : ''}`);
  });
  let unplayed = 0;
  for (const { round, rounds, outcomes, right, stories, sentences } of showLab(lab, options)) {
    if (rounds === 0) {
      unplayed += 1;
      console.log(`${round}: no round has ended. Does this lab need more than ${options.nodes} nodes?`);
      continue;
    }
    const counts = Object.entries(outcomes).sort(([, a], [, b]) => b - a);
    const shown = counts.map(([said, count]) => `${count} ‘${said}’${right.includes(said) ? ' ✓' : ''}`);
    console.log(
      `${round}: of ${rounds} rounds ${stories} tell a story and ${sentences.length} say why not; they show ${shown.join(', ')}`,
    );
  }
  for (const problem of problems) console.log(problem);
  const failed = unplayed + problems.length + measures.filter(({ isOff }) => isOff).length;
  console.log(`seeds ${seeds} failed ${failed} hash ${hash}`);
  return failed === 0 ? 0 : 1;
}

/** Prints a table with a line for each lab and class size. Some labs are known to miss the bar, so that's no failure. */
async function countPoints(values: {
  readonly scenario?: string;
  readonly nodes?: string;
  readonly seed: string;
  readonly seeds: string;
}): Promise<number> {
  const labs = LABS.filter(({ name }) => name === (values.scenario ?? name));
  if (labs.length === 0) throw new UsageError(`There are only these labs: ${LABS.map(({ name }) => name).join(', ')}`);
  const sizes = values.nodes === undefined ? CLASS_SIZES : [wholeNumber('nodes', values.nodes, 4, MAX_NODES)];
  const firstSeed = wholeNumber('seed', values.seed, 0, Number.MAX_SAFE_INTEGER - MAX_SEEDS);
  const seeds = wholeNumber('seeds', values.seeds, 1, MAX_SEEDS);
  const width = Math.max(...labs.map(({ name }) => name.length));
  for (const { name, load } of labs)
    for (const nodes of sizes) {
      const misses = missesOf(withSystemModels((await load()).default), { nodes, firstSeed, seeds });
      const made = seeds - misses.length;
      const instead = [...new Set(misses.map(({ saw }) => saw))].map(
        (text) => `; ${misses.filter(({ saw }) => saw === text).length} saw ${text}`,
      );
      const verdict = made < MIN_POINT_SHARE * seeds ? '  LOW' : '';
      console.log(`${name.padEnd(width)}  ${made} of ${seeds} classes of ${nodes}${verdict}${instead.join('')}`);
    }
  return 0;
}

/** @param only the name of a puzzle. If left out, all */
async function solvePuzzles(only: string | undefined): Promise<number> {
  const names = [...PUZZLES.keys()];
  if (only !== undefined && !PUZZLES.has(only))
    throw new UsageError(`There are only these puzzles: ${names.join(', ')}`);
  let failed = 0;
  for (const name of only === undefined ? names : [only]) {
    const listed = PUZZLES.get(name)!;
    const [{ default: puzzle }, lab] = [await listed.load(), (await labNamed(listed.lab))!];
    const found = fewestMoves(puzzle, lab, MAX_MOVES);
    const isRight = found?.length === puzzle.solution.length && tryPuzzle(puzzle, lab, puzzle.solution).isSolved;
    if (!isRight) failed += 1;
    console.log(`${name}: ${puzzle.goal}`);
    console.log(
      `  ${found ? `moves ${found.length} ${inspect(found, { breakLength: Infinity })}` : 'no solution'}${isRight ? '' : '  OFF'}`,
    );
  }
  console.log(`puzzles ${only === undefined ? names.length : 1} failed ${failed}`);
  return failed === 0 ? 0 : 1;
}

async function named(name: string | undefined): Promise<Simulation> {
  // Loaded only if it's needed, so that nobody else waits for it.
  if (name === WITH_AUTOMERGE.name) return WITH_AUTOMERGE.from(await import('@automerge/automerge'));
  const found = SIMULATIONS.find((simulation) => simulation.name === name);
  if (found !== undefined) return found;
  throw new UsageError(`--scenario must be one of ${[...NAMES, ...LABS.map(({ name }) => name)].join(', ')}`);
}

async function load(file: string): Promise<Simulation> {
  if (!existsSync(file)) throw new UsageError(`There’s no file ${file}.`);
  // Node.js 20 can't read TypeScript by itself.
  const { runnerImport } = await import('vite');
  const { module } = await runnerImport<{ simulation?: Simulation }>(resolve(file));
  if (module.simulation === undefined) throw new UsageError(`${file} exports no 'simulation'`);
  return module.simulation;
}

import { expose } from 'comlink';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import type { SampleRound } from '#src/course/handbook/sample-round.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import type { LabWithResult } from '#src/room/activity/activity.ts';
import type { OutcomeCounts } from '#src/simulator/rounds/lab-statistics.ts';
import { runOf } from '#src/course/system-models/run.ts';
import type { PlayedPuzzle } from '#src/simulator/what-if/puzzle.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { RealRound, RoundToChange } from '#src/simulator/what-if/round-to-change.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { SimulatedRound, WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import { timelineOfRun } from '#src/course/system-models/timeline.ts';
import { recordingOf } from '#src/simulator/rounds/recording.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * The worker in which a page runs the deterministic simulator; `simulator.ts` is the page's end. A round is one playing
 * of a lab, and `changes` say which of its messages are to be treated differently, such as lost or delayed. A task
 * takes the `name` of its lab or puzzle, and returns null if there is none by that name.
 */

/** A puzzle is a fixed round in which a student tries to reach a goal by changing messages. */
async function playPuzzle(name: string, changes: readonly MessageAction[]): Promise<PlayedPuzzle | null> {
  const entry = PUZZLES.get(name);
  if (entry === undefined) return null;
  const [lab, puzzle, simulator] = await Promise.all([
    labToSimulate(entry.lab),
    entry.load(),
    import('#src/simulator/what-if/puzzle.ts'),
  ]);
  return lab && simulator.playPuzzle(puzzle.default, lab, changes);
}

/** Whether the simulator can reproduce a round that a class has played. False also if the lab can't be downloaded. */
async function canRepeat(name: string, recorded: RecordedRound): Promise<boolean> {
  const loading = Promise.all([labToSimulate(name), import('#src/simulator/what-if/what-if.ts')]);
  const [lab, simulator] = await loading.catch(() => [null, null] as const);
  return lab !== null && simulator.reproduceRound(lab, recorded) !== null;
}

/** Finds the round that the button ‘What if?’ replays with changes: the class's own, or a simulated one like it. */
async function findRound(name: string, realRound: RealRound): Promise<RoundToChange | null> {
  const [lab, { roundToChange }] = await Promise.all([
    labToSimulate(name),
    import('#src/simulator/what-if/round-to-change.ts'),
  ]);
  return lab && roundToChange(lab, realRound);
}

/** Replays a round with `changes`, and compares it with the same round under `baselineChanges`, or else unchanged. */
async function playAgain(
  name: string,
  round: SimulatedRound,
  changes: readonly MessageAction[],
  baselineChanges: readonly MessageAction[] | null,
): Promise<WhatIfResult | null> {
  const [lab, { whatIf }] = await Promise.all([labToSimulate(name), import('#src/simulator/what-if/what-if.ts')]);
  const baseline =
    baselineChanges === null && changes.length === 0 ? undefined : { ...round, changes: baselineChanges ?? [] };
  return lab && whatIf(lab, { ...round, changes }, baseline);
}

async function playForResult(name: string, round: SimulatedRound): Promise<Pick<WhatIfResult, 'result'> | null> {
  const [lab, simulator] = await Promise.all([labToSimulate(name), import('#src/simulator/what-if/what-if.ts')]);
  return lab && { result: simulator.resultSentence(lab, round) };
}

async function playSample(name: string): Promise<SampleRound | null> {
  const [lab, { sampleTeamRound }] = await Promise.all([
    labToSimulate(name),
    import('#src/course/handbook/sample-round.ts'),
  ]);
  return lab && sampleTeamRound(lab);
}

const MAX_ROUNDS = 100;
/** The simulation stops after this long, which is about the time that a class spends reading its own result. */
const MAX_PLAYING_MS: Milliseconds = 8_000;

/** Plays a lab many times in the simulator, and counts how often each outcome occurs. */
async function outcomesOf(name: string, settings: object, nodeCount: number): Promise<OutcomeCounts | null> {
  const [lab, { sampleOutcomes }] = await Promise.all([
    labToSimulate(name),
    import('#src/simulator/rounds/lab-statistics.ts'),
  ]);
  const deadline = performance.now() + MAX_PLAYING_MS;
  return lab && sampleOutcomes(lab, settings, nodeCount, MAX_ROUNDS, () => performance.now() > deadline);
}

/** How long the recording goes on after safety was violated. */
const RECORD_AFTER_VIOLATION_MS: Milliseconds = 500;

/** Simulates an algorithm under a system model, and returns the text of a trace file for the replay page. */
function recordRun(assumptions: Assumptions, seed: number, recordedAt: Milliseconds): string {
  // Passes on each trace event and each state of the lab, and returns the time at which the recording is to end.
  const simulateRun = (onEvent: (event: TraceEvent) => void, onActivity: (activity: LabWithResult) => void) => {
    const { unsafeAt } = runOf(assumptions, seed, { event: onEvent, activity: onActivity });
    return unsafeAt === null ? Infinity : unsafeAt + RECORD_AFTER_VIOLATION_MS;
  };
  return recordingOf(simulateRun, /* names */ [], recordedAt);
}

/** Loads what the other tasks would load for these labs and puzzles, so that they work without the server. */
async function prepare(labs: readonly string[], puzzles: readonly string[]): Promise<void> {
  const entries = puzzles.flatMap((name) => PUZZLES.get(name) ?? []);
  await Promise.all([
    ...[...labs, ...entries.map(({ lab }) => lab)].map((name) => labToSimulate(name)),
    ...entries.map((entry) => entry.load()),
    import('#src/simulator/what-if/what-if.ts'),
    import('#src/simulator/what-if/round-to-change.ts'),
    import('#src/simulator/what-if/puzzle.ts'),
    import('#src/simulator/rounds/lab-statistics.ts'),
  ]);
}

const tasks = {
  prepare,
  runOf,
  timelineOfRun,
  recordRun,
  outcomesOf,
  canRepeat,
  findRound,
  playAgain,
  playForResult,
  playPuzzle,
  playSample,
};
export type SimulatorTasks = typeof tasks;

expose(tasks);

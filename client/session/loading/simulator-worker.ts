import { expose } from 'comlink';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import type { Lesson } from '#src/room/lesson/lesson.ts';
import type { Outcomes } from '#src/simulator/rounds/lab-proof.ts';
import { runOf } from '#src/course/system-models/run.ts';
import type { PlayedPuzzle } from '#src/simulator/what-if/puzzle.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { ClassRound, RoundToChange } from '#src/simulator/what-if/round-to-change.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { SimulatedRound, WhatIf } from '#src/simulator/what-if/what-if.ts';
import { storyOfRun } from '#src/course/system-models/story.ts';
import { recordingOf } from '#src/simulator/rounds/recording.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The worker's end of `simulator.ts`. */

async function playPuzzle(name: string, changes: readonly MessageAction[]): Promise<PlayedPuzzle | null> {
  const listed = PUZZLES.get(name);
  if (listed === undefined) return null;
  const [lab, puzzle, simulator] = await Promise.all([
    labToSimulate(listed.lab),
    listed.load(),
    import('#src/simulator/what-if/puzzle.ts'),
  ]);
  return lab && simulator.playPuzzle(puzzle.default, lab, changes);
}

/** False if the lab can't be loaded, as when the server has just gone. */
async function canRepeat(name: string, recorded: RecordedRound): Promise<boolean> {
  const loading = Promise.all([labToSimulate(name), import('#src/simulator/what-if/what-if.ts')]);
  const [lab, simulator] = await loading.catch(() => [null, null] as const);
  return lab !== null && simulator.repetitionOf(lab, recorded) !== null;
}

/** Finds the round that ‘What if?’ begins with. */
async function findRound(name: string, played: ClassRound): Promise<RoundToChange | null> {
  const [lab, { roundToChange }] = await Promise.all([
    labToSimulate(name),
    import('#src/simulator/what-if/round-to-change.ts'),
  ]);
  return lab && roundToChange(lab, played);
}

/** @param before the changes of the round to compare this one with */
async function playAgain(
  name: string,
  round: SimulatedRound,
  changes: readonly MessageAction[],
  before: readonly MessageAction[] | null,
): Promise<WhatIf | null> {
  const [lab, { whatIf }] = await Promise.all([labToSimulate(name), import('#src/simulator/what-if/what-if.ts')]);
  const compared = before === null && changes.length === 0 ? undefined : { ...round, changes: before ?? [] };
  return lab && whatIf(lab, { ...round, changes }, compared);
}

async function playForResult(name: string, round: SimulatedRound): Promise<Pick<WhatIf, 'result'> | null> {
  const [lab, simulator] = await Promise.all([labToSimulate(name), import('#src/simulator/what-if/what-if.ts')]);
  return lab && { result: simulator.resultOf(lab, round) };
}

const MAX_ROUNDS = 100;
/** The simulation stops after this long, which is about the time that a class spends reading its own result. */
const MAX_PLAYING_MS: Milliseconds = 8_000;

/** Has a simulated class play a lab again and again. */
async function outcomesOf(name: string, settings: object, nodes: number): Promise<Outcomes | null> {
  const [lab, { usualOutcomes }] = await Promise.all([
    labToSimulate(name),
    import('#src/simulator/rounds/lab-proof.ts'),
  ]);
  const end = performance.now() + MAX_PLAYING_MS;
  return lab && usualOutcomes(lab, settings, nodes, MAX_ROUNDS, () => performance.now() > end);
}

/** How long the recording goes on after safety was violated. */
const RECORD_AFTER_VIOLATION_MS: Milliseconds = 500;

function recordRun(assumed: Assumptions, run: number, recordedAt: Milliseconds): string {
  const runs = (event: (event: TraceEvent) => void, lesson: (lesson: Lesson) => void) => {
    const { unsafeAt } = runOf(assumed, run, { event, lesson });
    return unsafeAt === null ? Infinity : unsafeAt + RECORD_AFTER_VIOLATION_MS;
  };
  return recordingOf(runs, [], recordedAt);
}

const tasks = { runOf, storyOfRun, recordRun, outcomesOf, canRepeat, findRound, playAgain, playForResult, playPuzzle };
export type Tasks = typeof tasks;

expose(tasks);

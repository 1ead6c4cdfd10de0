import type { Assumptions, Ending } from '#src/lab-kit/system-models.ts';
import { labNamed } from '#src/course/contents.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import type { Lesson } from '#src/room/lesson/lesson.ts';
import type { StoryView } from '#src/room/lesson/story.ts';
import type { Outcomes } from '#src/simulator/rounds/lab-proof.ts';
import { runOf } from '#src/simulator/models/run.ts';
import type { PlayedPuzzle } from '#src/simulator/what-if/puzzle.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { ClassRound, RoundToChange } from '#src/simulator/what-if/round-to-change.ts';
import type { MessageAction } from '#src/lab-kit/action.ts';
import type { SimulatedRound, WhatIf } from '#src/simulator/what-if/what-if.ts';
import { storyOfRun } from '#src/simulator/models/story.ts';
import { recordingOf } from '#src/simulator/rounds/recording.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import type { Milliseconds } from '#src/vocabulary.ts';

export type Request =
  RunRequest | OutcomesRequest | RoundRequest | RepeatRequest | WhatIfRequest | ResultRequest | PuzzleRequest;
export type Task = { readonly id: number } & Request;

/** One run of an algorithm under a system model. */
interface RunRequest {
  readonly assumed: Assumptions;
  readonly run: number;
  /** What to return: how the run ends, the story of what went wrong, or a recording that begins at `recordedAt`. */
  readonly wants: 'ending' | 'story' | { readonly recordedAt: Milliseconds };
}

/** A simulated class that plays a lab again and again. */
export interface OutcomesRequest {
  readonly lab: string;
  readonly settings: object;
  readonly nodes: number;
}

/** Whether the simulator can repeat a class's round. */
interface RepeatRequest {
  readonly lab: string;
  readonly recorded: RecordedRound;
}

/** Finds the round that ‘What if?’ begins with. */
interface RoundRequest {
  readonly lab: string;
  readonly played: ClassRound;
}

/** Only the result of a round. */
interface ResultRequest {
  readonly lab: string;
  readonly resultOf: SimulatedRound;
}

/** A round played again, with some of its messages lost, delayed or otherwise changed. */
interface WhatIfRequest {
  readonly lab: string;
  readonly round: SimulatedRound;
  readonly changes: readonly MessageAction[];
  /** The changes of the round to compare this one with. */
  readonly before: readonly MessageAction[] | null;
}

interface PuzzleRequest extends Pick<WhatIfRequest, 'changes'> {
  readonly puzzle: string;
}

async function playPuzzle({ puzzle: name, changes }: PuzzleRequest): Promise<PlayedPuzzle | null> {
  const listed = PUZZLES.get(name);
  if (listed === undefined) return null;
  const [lab, puzzle, simulator] = await Promise.all([
    labNamed(listed.lab),
    listed.load(),
    import('#src/simulator/what-if/puzzle.ts'),
  ]);
  return lab && simulator.playPuzzle(puzzle.default, lab, changes);
}

async function canRepeat({ lab: name, recorded }: RepeatRequest): Promise<boolean> {
  const [lab, { repetitionOf }] = await Promise.all([labNamed(name), import('#src/simulator/what-if/what-if.ts')]);
  return lab !== null && repetitionOf(lab, recorded) !== null;
}

async function findRound({ lab: name, played }: RoundRequest): Promise<RoundToChange | null> {
  const [lab, { roundToChange }] = await Promise.all([
    labNamed(name),
    import('#src/simulator/what-if/round-to-change.ts'),
  ]);
  return lab && roundToChange(lab, played);
}

async function playAgain({ lab: name, round, changes, before }: WhatIfRequest): Promise<WhatIf | null> {
  const [lab, { whatIf }] = await Promise.all([labNamed(name), import('#src/simulator/what-if/what-if.ts')]);
  const compared = before === null && changes.length === 0 ? undefined : { ...round, changes: before ?? [] };
  return lab && whatIf(lab, { ...round, changes }, compared);
}

async function playForResult({ lab: name, resultOf: round }: ResultRequest): Promise<Pick<WhatIf, 'result'> | null> {
  const [lab, simulator] = await Promise.all([labNamed(name), import('#src/simulator/what-if/what-if.ts')]);
  return lab && { result: simulator.resultOf(lab, round) };
}

const MAX_ROUNDS = 100;
/** The simulation stops after this long, which is about the time that a class spends reading its own result. */
const MAX_PLAYING_MS: Milliseconds = 8_000;

async function outcomesOf({ lab: name, settings, nodes }: OutcomesRequest): Promise<Outcomes | null> {
  const [lab, { usualOutcomes }] = await Promise.all([labNamed(name), import('#src/simulator/rounds/lab-proof.ts')]);
  const end = performance.now() + MAX_PLAYING_MS;
  return lab && usualOutcomes(lab, settings, nodes, MAX_ROUNDS, () => performance.now() > end);
}

/** How long the recording goes on after safety was violated. */
const RECORD_AFTER_VIOLATION_MS: Milliseconds = 500;

function resultOf({ assumed, run, wants }: RunRequest): Ending | StoryView | string | null {
  if (wants === 'ending') return runOf(assumed, run);
  if (wants === 'story') return storyOfRun(assumed, run);
  const runs = (event: (event: TraceEvent) => void, lesson: (lesson: Lesson) => void) => {
    const { unsafeAt } = runOf(assumed, run, { event, lesson });
    return unsafeAt === null ? Infinity : unsafeAt + RECORD_AFTER_VIOLATION_MS;
  };
  return recordingOf(runs, [], wants.recordedAt);
}

self.addEventListener('message', ({ data }: MessageEvent<Task>) => {
  const { id } = data;
  const send = (result: unknown) => self.postMessage({ id, result });
  if ('puzzle' in data) void playPuzzle(data).then(send, () => send(null));
  else if ('recorded' in data) void canRepeat(data).then(send, () => send(false));
  else if ('played' in data) void findRound(data).then(send, () => send(null));
  else if ('round' in data) void playAgain(data).then(send, () => send(null));
  else if ('resultOf' in data) void playForResult(data).then(send, () => send(null));
  else if ('lab' in data) void outcomesOf(data).then(send, () => send(null));
  else send(resultOf(data));
});

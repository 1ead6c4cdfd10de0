import type { Assumptions, Ending } from '#src/labs/pick-your-model/assumptions.ts';
import { labNamed } from '#src/labs/contents.ts';
import { PUZZLES } from '#src/labs/puzzles.ts';
import type { Lesson } from '#src/room/lesson.ts';
import type { StoryView } from '#src/room/story.ts';
import type { Outcomes } from '#src/simulator/lab-proof.ts';
import { runOf } from '#src/simulator/models/run.ts';
import type { PlayedPuzzle } from '#src/simulator/puzzle.ts';
import type { RecordedRound } from '#src/simulator/recorded-round.ts';
import type { MessageAction } from '#src/labs/action.ts';
import type { WhatIf } from '#src/simulator/what-if.ts';
import { storyOfRun } from '#src/simulator/models/story.ts';
import { recordingOf } from '#src/simulator/recording.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import type { Milliseconds } from '#src/vocabulary.ts';

export type Task = { readonly id: number } & (Run | Class | Again | Puzzle);

/** A run of `pick-your-model`. */
export interface Run {
  readonly assumed: Assumptions;
  readonly run: number;
  /** How it ends, why it went wrong, or a recording that begins at that time. */
  readonly wants: 'ending' | 'story' | { readonly recordedAt: Milliseconds };
}

/** A simulated class that plays a lab again and again. */
export interface Class {
  readonly lab: string;
  readonly settings: object;
  readonly nodes: number;
}

/** A round that a class has played, with other messages lost than in reality. */
export interface Again {
  readonly lab: string;
  readonly recorded: RecordedRound;
  readonly changes: readonly MessageAction[];
  /** Those of the round to compare it with. */
  readonly before: readonly MessageAction[] | null;
}

export interface Puzzle extends Pick<Again, 'changes' | 'before'> {
  readonly puzzleOf: string;
}

async function playPuzzle({ puzzleOf, changes, before }: Puzzle): Promise<PlayedPuzzle | null> {
  const [lab, puzzle, simulator] = await Promise.all([
    labNamed(puzzleOf),
    PUZZLES.get(puzzleOf)?.(),
    import('#src/simulator/puzzle.ts'),
  ]);
  return lab && puzzle ? simulator.playPuzzle(puzzle.default, lab, changes, before) : null;
}

async function playAgain({ lab: name, recorded, changes, before }: Again): Promise<WhatIf | null> {
  const [lab, { repeat }] = await Promise.all([labNamed(name), import('#src/simulator/what-if.ts')]);
  return lab && repeat(lab, recorded, changes, before ?? []);
}

const MAX_ROUNDS = 100;
/** How long a class needs to read its result. */
const MAX_PLAYING_MS: Milliseconds = 8_000;

async function outcomesOf({ lab: name, settings, nodes }: Class): Promise<Outcomes | null> {
  const [lab, { usualOutcomes }] = await Promise.all([labNamed(name), import('#src/simulator/lab-proof.ts')]);
  const end = performance.now() + MAX_PLAYING_MS;
  return lab && usualOutcomes(lab, settings, nodes, MAX_ROUNDS, () => performance.now() > end);
}

/** How much is recorded after something has gone wrong. */
const AFTERWARDS_MS: Milliseconds = 500;

function resultOf({ assumed, run, wants }: Run): Ending | StoryView | string | null {
  if (wants === 'ending') return runOf(assumed, run);
  if (wants === 'story') return storyOfRun(assumed, run);
  const runs = (event: (event: TraceEvent) => void, lesson: (lesson: Lesson) => void) => {
    const { unsafeAt } = runOf(assumed, run, { event, lesson });
    return unsafeAt === null ? Infinity : unsafeAt + AFTERWARDS_MS;
  };
  return recordingOf(runs, [], wants.recordedAt);
}

self.addEventListener('message', ({ data }: MessageEvent<Task>) => {
  const { id } = data;
  const send = (result: unknown) => self.postMessage({ id, result });
  if ('puzzleOf' in data) void playPuzzle(data).then(send, () => send(null));
  else if ('recorded' in data) void playAgain(data).then(send, () => send(null));
  else if ('lab' in data) void outcomesOf(data).then(send, () => send(null));
  else send(resultOf(data));
});

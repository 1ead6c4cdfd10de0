import type { Assumptions, Ending } from '#src/labs/pick-your-model/assumptions.ts';
import type { StoryView } from '#src/room/story.ts';
import type { Outcomes } from '#src/simulator/lab-proof.ts';
import type { Milliseconds } from '#src/vocabulary.ts';
import { trueTime } from '../platform/true-time.ts';
import type { PlayedPuzzle } from '#src/simulator/puzzle.ts';
import type { RecordedRound } from '#src/simulator/recorded-round.ts';
import type { MessageAction } from '#src/labs/action.ts';
import type { WhatIf } from '#src/simulator/what-if.ts';
import type { WhatIfRequest, OutcomesRequest, PuzzleRequest, RunRequest, Task } from './simulator-worker.ts';

/** The page's simulator, in a worker. Simulated students share it. */

const FETCH_AGAIN_MS: Milliseconds = 2_000;

interface PendingTask {
  readonly task: Task;
  readonly onEnd: (result: never) => void;
}

const pendingTasks = new Map<number, PendingTask>();
let worker: Worker | null = null;
let lastTaskId = 0;

export function simulate(assumed: Assumptions, run: number, onEnd: (ending: Ending) => void): void {
  ask({ assumed, run, wants: 'ending' }, onEnd);
}

export async function recordingOfRun(assumed: Assumptions, run: number): Promise<Blob> {
  const text = await new Promise<string>((resolve) =>
    ask({ assumed, run, wants: { recordedAt: trueTime() } }, resolve),
  );
  return new Blob([text]);
}

export const storyOfRun = (assumed: Assumptions, run: number): Promise<StoryView> =>
  new Promise((resolve) => ask({ assumed, run, wants: 'story' }, resolve));

export const usualOutcomes = (request: OutcomesRequest): Promise<Outcomes | null> =>
  new Promise((resolve) => ask(request, resolve));

/** With `before`, the story says what is different from the round with those changes. */
export type PlayAgain = (
  changes: readonly MessageAction[],
  before: readonly MessageAction[] | null,
) => Promise<WhatIf | null>;

/** Null if the simulator can't repeat the round. */
export const playAgain =
  (lab: string, recorded: RecordedRound): PlayAgain =>
  (changes, before) =>
    new Promise((resolve) => ask({ lab, recorded, changes, before }, resolve));

export const playPuzzle = (puzzle: string, changes: readonly MessageAction[]): Promise<PlayedPuzzle | null> =>
  new Promise((resolve) => ask({ puzzle, changes }, resolve));

function ask(request: RunRequest | OutcomesRequest | WhatIfRequest | PuzzleRequest, onEnd: PendingTask['onEnd']): void {
  const task = { id: ++lastTaskId, ...request };
  pendingTasks.set(task.id, { task, onEnd });
  if (worker === null) start();
  else worker.postMessage(task);
}

function start(): void {
  const newWorker = new Worker(new URL('./simulator-worker.ts', import.meta.url), { type: 'module' });
  worker = newWorker;
  newWorker.onmessage = ({ data: { id, result } }: MessageEvent<{ id: number; result: unknown }>) => {
    const pending = pendingTasks.get(id);
    pendingTasks.delete(id);
    pending?.onEnd(result as never);
  };
  newWorker.onerror = () => {
    newWorker.terminate();
    setTimeout(start, FETCH_AGAIN_MS);
  };
  for (const { task } of pendingTasks.values()) newWorker.postMessage(task);
}

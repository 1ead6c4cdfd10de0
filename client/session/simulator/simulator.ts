import type { Assumptions, Ending } from '#src/lab-kit/system-models.ts';
import type { StoryView } from '#src/room/lesson/story.ts';
import type { Outcomes } from '#src/simulator/rounds/lab-proof.ts';
import type { Milliseconds } from '#src/vocabulary.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { PlayedPuzzle } from '#src/simulator/what-if/puzzle.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { MessageAction } from '#src/lab-kit/action.ts';
import type { ClassRound, RoundToChange } from '#src/simulator/what-if/round-to-change.ts';
import type { SimulatedRound, WhatIf } from '#src/simulator/what-if/what-if.ts';
import type { OutcomesRequest, Request, Task } from './simulator-worker.ts';

/** The page's simulator, in a worker. Simulated students share it. */

/** If the worker fails, such as when its script can't be loaded, it's started again after this long. */
const FETCH_AGAIN_MS: Milliseconds = 2_000;

interface PendingTask {
  readonly task: Task;
  readonly onEnd: (result: never) => void;
}

/** One worker, which does one task after the other. It starts with the first of them. */
class SimulatorWorker {
  readonly #pendingTasks = new Map<number, PendingTask>();
  #worker: Worker | null = null;
  #lastTaskId = 0;

  ask(request: Request, onEnd: PendingTask['onEnd']): void {
    const task = { id: ++this.#lastTaskId, ...request };
    this.#pendingTasks.set(task.id, { task, onEnd });
    if (this.#worker === null) this.#start();
    else this.#worker.postMessage(task);
  }

  /** Terminates the worker. The callbacks of pending tasks are never called. */
  stop(): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#pendingTasks.clear();
  }

  #start(): void {
    const worker = new Worker(new URL('./simulator-worker.ts', import.meta.url), { type: 'module' });
    this.#worker = worker;
    worker.onmessage = ({ data: { id, result } }: MessageEvent<{ id: number; result: unknown }>) => {
      const pending = this.#pendingTasks.get(id);
      this.#pendingTasks.delete(id);
      pending?.onEnd(result as never);
    };
    worker.onerror = () => {
      worker.terminate();
      setTimeout(() => this.#worker === worker && this.#start(), FETCH_AGAIN_MS);
    };
    for (const { task } of this.#pendingTasks.values()) worker.postMessage(task);
  }
}

const shared = new SimulatorWorker();
const ask = shared.ask.bind(shared);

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

export const canRepeat = (lab: string, recorded: RecordedRound): Promise<boolean> =>
  new Promise((resolve) => ask({ lab, recorded }, resolve));

export const roundToChange = (lab: string, played: ClassRound): Promise<RoundToChange | null> =>
  new Promise((resolve) => ask({ lab, played }, resolve));

export const playAgain =
  (lab: string, round: SimulatedRound): PlayAgain =>
  (changes, before) =>
    new Promise((resolve) => ask({ lab, round, changes, before }, resolve));

/** Null if the simulator has failed. */
export type ResultWith = (changes: readonly MessageAction[]) => Promise<Pick<WhatIf, 'result'> | null>;

/** Plays in a worker of its own, so that no click has to wait for it. The signal ends that worker. */
export function playInBackground(lab: string, round: SimulatedRound, signal: AbortSignal): ResultWith {
  const worker = new SimulatorWorker();
  signal.addEventListener('abort', () => worker.stop());
  return (changes) => new Promise((resolve) => worker.ask({ lab, resultOf: { ...round, changes } }, resolve));
}

export const playPuzzle = (puzzle: string, changes: readonly MessageAction[]): Promise<PlayedPuzzle | null> =>
  new Promise((resolve) => ask({ puzzle, changes }, resolve));

import { type Remote, wrap } from 'comlink';
import type { Assumptions, Ending } from '#src/lesson/lab-kit/system-models.ts';
import type { StoryView } from '#src/room/lesson/story.ts';
import type { Outcomes } from '#src/simulator/rounds/lab-proof.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { PlayedPuzzle } from '#src/simulator/what-if/puzzle.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { ClassRound, RoundToChange } from '#src/simulator/what-if/round-to-change.ts';
import type { SimulatedRound, WhatIf } from '#src/simulator/what-if/what-if.ts';
import { FETCH_AGAIN_SOON_MS } from './fetch-again.ts';
import type { Tasks } from './simulator-worker.ts';

/** The page's simulator, in a worker. Simulated students share it. If a task throws there, its promise rejects here. */

interface PendingTask {
  send(tasks: Remote<Tasks>): void;
  reject(error: Error): void;
}

/** One worker, which does one task after the other. It starts with the first of them. */
class SimulatorWorker {
  /** Comlink doesn't notice when a worker fails as a whole, and would leave these waiting for ever. */
  readonly #pendingTasks = new Set<PendingTask>();
  #started: { readonly worker: Worker; readonly tasks: Remote<Tasks> } | null = null;

  run<Result>(call: (tasks: Remote<Tasks>) => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const pending: PendingTask = {
        send: (tasks) =>
          void call(tasks)
            .finally(() => this.#pendingTasks.delete(pending))
            .then(resolve, reject),
        reject,
      };
      this.#pendingTasks.add(pending);
      if (this.#started === null) this.#start();
      else pending.send(this.#started.tasks);
    });
  }

  /** Terminates the worker. The promises of pending tasks never settle. */
  stop(): void {
    this.#started?.worker.terminate();
    this.#started = null;
    this.#pendingTasks.clear();
  }

  #start(): void {
    const worker = new Worker(new URL('./simulator-worker.ts', import.meta.url), { type: 'module' });
    const tasks = wrap<Tasks>(worker);
    this.#started = { worker, tasks };
    // An error without a message is how a browser says that it didn't get the script.
    worker.onerror = ({ message }) => {
      if (message) return this.#fail(new Error(message));
      worker.terminate();
      setTimeout(() => this.#started?.worker === worker && this.#start(), FETCH_AGAIN_SOON_MS);
    };
    for (const pending of this.#pendingTasks) pending.send(tasks);
  }

  #fail(error: Error): void {
    for (const pending of this.#pendingTasks) pending.reject(error);
    this.stop();
  }
}

const shared = new SimulatorWorker();

export const simulate = (assumed: Assumptions, run: number): Promise<Ending> =>
  shared.run((tasks) => tasks.runOf(assumed, run));

export const recordingOfRun = async (assumed: Assumptions, run: number): Promise<Blob> =>
  new Blob([await shared.run((tasks) => tasks.recordRun(assumed, run, trueTime()))]);

export const storyOfRun = (assumed: Assumptions, run: number): Promise<StoryView> =>
  shared.run((tasks) => tasks.storyOfRun(assumed, run));

export const usualOutcomes = (lab: string, settings: object, nodes: number): Promise<Outcomes | null> =>
  shared.run((tasks) => tasks.outcomesOf(lab, settings, nodes));

/** With `before`, the story says what is different from the round with those changes. */
export type PlayAgain = (
  changes: readonly MessageAction[],
  before: readonly MessageAction[] | null,
) => Promise<WhatIf | null>;

export const canRepeat = (lab: string, recorded: RecordedRound): Promise<boolean> =>
  shared.run((tasks) => tasks.canRepeat(lab, recorded));

export const roundToChange = (lab: string, played: ClassRound): Promise<RoundToChange | null> =>
  shared.run((tasks) => tasks.findRound(lab, played));

export const playAgain =
  (lab: string, round: SimulatedRound): PlayAgain =>
  (changes, before) =>
    shared.run((tasks) => tasks.playAgain(lab, round, changes, before));

/** Null if the simulator doesn't know the lab. */
export type ResultWith = (changes: readonly MessageAction[]) => Promise<Pick<WhatIf, 'result'> | null>;

/** Plays in a worker of its own, so that no click has to wait for it. The signal ends that worker. */
export function playInBackground(lab: string, round: SimulatedRound, signal: AbortSignal): ResultWith {
  const worker = new SimulatorWorker();
  signal.addEventListener('abort', () => worker.stop());
  return (changes) => worker.run((tasks) => tasks.playForResult(lab, { ...round, changes }));
}

export const playPuzzle = (puzzle: string, changes: readonly MessageAction[]): Promise<PlayedPuzzle | null> =>
  shared.run((tasks) => tasks.playPuzzle(puzzle, changes));

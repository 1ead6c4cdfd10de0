import { type Remote, wrap } from 'comlink';
import type { Assumptions, RunEnding } from '#src/lesson/lab-kit/system-models.ts';
import type { SampleRound } from '#src/course/handbook/sample-round.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';
import type { OutcomeCounts } from '#src/simulator/rounds/lab-statistics.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { PlayedPuzzle } from '#src/simulator/what-if/puzzle.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { RealRound, RoundToChange } from '#src/simulator/what-if/round-to-change.ts';
import type { SimulatedRound, WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import { workerName } from '../connection/own-labs.ts';
import { URGENT_DOWNLOAD_RETRY_MS } from './retry-download.ts';
import type { SimulatorTasks } from './simulator-worker.ts';

/**
 * Runs the deterministic simulator in a worker (`simulator-worker.ts`, which describes each task). If a task throws
 * there, its promise rejects here. A round is one playing of a lab, and `changes` say which of its messages are to be
 * treated differently, such as lost or delayed.
 */

interface PendingTask {
  send(tasks: Remote<SimulatorTasks>): void;
  reject(error: Error): void;
}

/** Does one task after the other, in a worker that starts when the first task comes. */
class SimulatorWorker {
  /** Comlink doesn't notice when a worker fails as a whole, and would leave its tasks waiting for ever. */
  readonly #pendingTasks = new Set<PendingTask>();
  #running: { readonly worker: Worker; readonly tasks: Remote<SimulatorTasks> } | null = null;

  run<Result>(call: (tasks: Remote<SimulatorTasks>) => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const pending: PendingTask = {
        send: (tasks) =>
          void call(tasks)
            .finally(() => this.#pendingTasks.delete(pending))
            .then(resolve, reject),
        reject,
      };
      this.#pendingTasks.add(pending);
      if (this.#running === null) this.#start();
      else pending.send(this.#running.tasks);
    });
  }

  /** Terminates the worker. The promises of pending tasks never settle. */
  stop(): void {
    this.#running?.worker.terminate();
    this.#running = null;
    this.#pendingTasks.clear();
  }

  #start(): void {
    const worker = new Worker(new URL('./simulator-worker.ts', import.meta.url), {
      type: 'module',
      name: workerName(),
    });
    const tasks = wrap<SimulatorTasks>(worker);
    this.#running = { worker, tasks };
    // An error without a message is how a browser says that it didn't get the script.
    worker.onerror = ({ message }) => {
      if (message) return this.#fail(new Error(message));
      worker.terminate();
      setTimeout(() => this.#running?.worker === worker && this.#start(), URGENT_DOWNLOAD_RETRY_MS);
    };
    for (const pending of this.#pendingTasks) pending.send(tasks);
  }

  #fail(error: Error): void {
    for (const pending of this.#pendingTasks) pending.reject(error);
    this.stop();
  }
}

const sharedWorker = new SimulatorWorker();

/** Starts the worker, and has it load all that it takes to play these labs and puzzles. */
export const prepareSimulator = (labs: readonly string[], puzzles: readonly string[]): Promise<void> =>
  sharedWorker.run((tasks) => tasks.prepare(labs, puzzles));

/** Simulates an algorithm under a system model. The assumptions and `runNumber` determine all that happens. */
export const simulate = (assumptions: Assumptions, runNumber: number): Promise<RunEnding> =>
  sharedWorker.run((tasks) => tasks.runOf(assumptions, runNumber));

/** The run of `simulate` as a trace file, for the replay page. */
export const recordingOfRun = async (assumptions: Assumptions, runNumber: number): Promise<Blob> =>
  new Blob([await sharedWorker.run((tasks) => tasks.recordRun(assumptions, runNumber, trueTime()))]);

/** The run of `simulate` as a space-time diagram. */
export const timelineOfRun = (assumptions: Assumptions, runNumber: number): Promise<Timeline> =>
  sharedWorker.run((tasks) => tasks.timelineOfRun(assumptions, runNumber));

/** How often each outcome occurs if a lab is played many times. */
export const usualOutcomes = (lab: string, settings: object, nodeCount: number): Promise<OutcomeCounts | null> =>
  sharedWorker.run((tasks) => tasks.outcomesOf(lab, settings, nodeCount));

/** Replays a round with `changes`, and says how it differs from the same round under `baselineChanges`. */
export type PlayAgain = (
  changes: readonly MessageAction[],
  baselineChanges: readonly MessageAction[] | null,
) => Promise<WhatIfResult | null>;

/** Whether the simulator can reproduce a round that a class has played. */
export const canRepeat = (lab: string, recorded: RecordedRound): Promise<boolean> =>
  sharedWorker.run((tasks) => tasks.canRepeat(lab, recorded));

/** The round that the button ‘What if?’ replays with changes: the class's own, or a simulated one like it. */
export const roundToChange = (lab: string, realRound: RealRound): Promise<RoundToChange | null> =>
  sharedWorker.run((tasks) => tasks.findRound(lab, realRound));

export const playAgain =
  (lab: string, round: SimulatedRound): PlayAgain =>
  (changes, baselineChanges) =>
    sharedWorker.run((tasks) => tasks.playAgain(lab, round, changes, baselineChanges));

/** Replays a round with `changes`, and only returns its result. Null if the simulator doesn't know the lab. */
export type ResultWith = (changes: readonly MessageAction[]) => Promise<Pick<WhatIfResult, 'result'> | null>;

/** Plays in a worker of its own, so that no click has to wait for it. The signal ends that worker. */
export function playInBackground(lab: string, round: SimulatedRound, signal: AbortSignal): ResultWith {
  const worker = new SimulatorWorker();
  signal.addEventListener('abort', () => worker.stop());
  return (changes) => worker.run((tasks) => tasks.playForResult(lab, { ...round, changes }));
}

/** A puzzle is a fixed round in which a student tries to reach a goal by changing messages. */
export const playPuzzle = (puzzle: string, changes: readonly MessageAction[]): Promise<PlayedPuzzle | null> =>
  sharedWorker.run((tasks) => tasks.playPuzzle(puzzle, changes));

/** The round that the handbook shows for a lab in which teams play. */
export const playSample = (lab: string): Promise<SampleRound | null> =>
  sharedWorker.run((tasks) => tasks.playSample(lab));

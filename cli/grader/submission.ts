import { fork } from 'node:child_process';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { GradingListener, StepResult } from './result.ts';

/**
 * Each student's submission is graded in a process of its own, so that nothing it causes can end the others. The
 * process isn't what confines the student's code: `sandbox/sandbox.ts` does that. Its limits are only a backstop for
 * what the sandbox can't count, such as one endless call of a built-in function. They depend on the computer, so a
 * submission that hits one gets no mark at all, rather than a low one.
 */

/** The argument that makes a program grade one submission. */
const GRADING_FLAG = '--grade-submission';

/** This heap is for the simulator and the checks. The sandbox's memory for the student's code comes on top. */
const MAX_HEAP_MB = 512;

/** QuickJS's functions run on Node's stack, which is made so large that QuickJS's own limit comes first. */
const STACK_MB = 256;

const CPU_CHECK_EVERY_MS = 200;
const MICROSECONDS_PER_SECOND = 1e6;

interface GradingJob {
  readonly request: unknown;
  readonly maxCpuSeconds: number;
}

/** What the grading process sends to its parent. */
type GradingUpdate =
  | { readonly result: StepResult }
  | { readonly progress: number }
  /** The last update: null if grading is complete, or else why it couldn't be finished. */
  | { readonly end: string | null };

export interface GradingEnd {
  /** Null, or why grading couldn't be finished. An unfinished submission gets no mark. */
  readonly unfinishedReason: string | null;
  readonly cpuSeconds: number;
}

export interface GradingProcess {
  /** Never rejects. */
  readonly end: Promise<GradingEnd>;
  stop(): void;
}

export interface GradingWatcher {
  /** @param cpuSeconds the processor time since the previous result */
  onResult(result: StepResult, cpuSeconds: number): void;
  onProgress?(fraction: number): void;
}

/**
 * Starts a process that grades one submission.
 *
 * @param program a file that calls `serveGrading`
 */
export function startGrading(
  program: string,
  request: unknown,
  maxCpuSeconds: number,
  watcher: GradingWatcher,
): GradingProcess {
  const child = fork(program, [GRADING_FLAG], { env: {}, execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  let isOver = false;
  const stop = () => {
    isOver = true;
    child.kill('SIGKILL');
  };
  const end = new Promise<GradingEnd>((resolve) => {
    let [cpuSeconds, cpuSecondsAtLastResult] = [0, 0];
    const finish = (unfinishedReason: string | null) => {
      stop();
      resolve({ unfinishedReason, cpuSeconds });
    };
    child.on('message', (update: GradingUpdate & { readonly cpuSeconds: number }) => {
      if (isOver) return;
      ({ cpuSeconds } = update);
      if ('end' in update) return finish(update.end);
      if ('progress' in update) return watcher.onProgress?.(update.progress);
      watcher.onResult(update.result, cpuSeconds - cpuSecondsAtLastResult);
      cpuSecondsAtLastResult = cpuSeconds;
    });
    child.on('error', ({ message }) => finish(`The process that judges it failed: ${message}.`));
    child.on('close', (code, signal) => finish(`The process that judged it ended early, with ${signal ?? code}.`));
    child.once('spawn', () => child.send({ request, maxCpuSeconds } satisfies GradingJob));
  });
  return { end, stop };
}

export const isGradingProcess = (): boolean => !isMainThread || process.argv[2] === GRADING_FLAG;

/**
 * The entry point of the grading process. Its main thread only enforces limits. A worker runs the same program again
 * and does the grading, since only a worker's stack size can be set.
 */
export async function serveGrading<GradingRequest>(
  program: string,
  grade: (request: GradingRequest, listener: GradingListener) => Promise<void>,
): Promise<void> {
  if (isMainThread) return void process.once('message', (job: GradingJob) => superviseWorker(program, job));
  const post = (update: GradingUpdate) => parentPort?.postMessage(update);
  await grade(workerData as GradingRequest, {
    onResult: (result) => post({ result }),
    onProgress: (progress) => post({ progress }),
  });
  post({ end: null });
}

function superviseWorker(program: string, { request, maxCpuSeconds }: GradingJob): void {
  const cpuSeconds = () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / MICROSECONDS_PER_SECOND;
  };
  const send = (update: GradingUpdate) => process.send?.({ ...update, cpuSeconds: cpuSeconds() });
  const resourceLimits = { maxOldGenerationSizeMb: MAX_HEAP_MB, stackSizeMb: STACK_MB };
  const worker = new Worker(program, { workerData: request, resourceLimits });
  worker.on('message', send);
  worker.on('error', ({ code, message }: NodeJS.ErrnoException) => {
    const isOutOfMemory = code === 'ERR_WORKER_OUT_OF_MEMORY';
    send({
      end: isOutOfMemory ? `Judging it took more than ${MAX_HEAP_MB} MB of memory.` : `The judge failed: ${message}`,
    });
  });
  setInterval(() => {
    if (cpuSeconds() > maxCpuSeconds) send({ end: `It took more than ${maxCpuSeconds} s of processor time.` });
  }, CPU_CHECK_EVERY_MS);
  // Nobody is waiting for the result any more.
  process.on('disconnect', () => process.exit());
}

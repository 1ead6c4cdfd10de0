import { fork } from 'node:child_process';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { GradingListener, StepResult } from './result.ts';

/**
 * Each submission is graded in a process of its own, so that nothing it causes can end the others. The process isn't
 * what confines a student's code: `sandbox.ts` does that. Its limits are only a backstop for what the sandbox can't
 * count, such as one endless call of a built-in function. They depend on the computer, so they never lead to a mark.
 */

/** The argument that makes a program grade one submission. */
const GRADING_FLAG = '--grade-submission';

/** For the simulator and the checks. The nodes' own memory comes on top. */
const MAX_HEAP_MB = 512;

/** QuickJS's functions run on Node's stack, which is made so large that QuickJS's own limit comes first. */
const STACK_MB = 256;

const CHECK_EVERY_MS = 200;

interface Job {
  readonly order: unknown;
  /** Of processor time. */
  readonly maxSeconds: number;
}

type Report =
  | { readonly result: StepResult }
  | { readonly progress: number }
  /** Null, or why grading couldn't be finished. */
  | { readonly end: string | null };

export interface GradingEnd {
  /** Null, or why grading couldn't be finished. An unfinished submission gets no mark. */
  readonly unfinished: string | null;
  /** Of processor time. */
  readonly seconds: number;
}

export interface Grading {
  /** Never rejects. */
  readonly end: Promise<GradingEnd>;
  stop(): void;
}

export interface GradingWatcher {
  /** @param seconds of processor time since the previous result */
  onResult(result: StepResult, seconds: number): void;
  onProgress?(share: number): void;
}

/** @param program a file that calls `serveGrading` if `isGradingProcess()` */
export function startGrading(program: string, order: unknown, maxSeconds: number, watcher: GradingWatcher): Grading {
  const child = fork(program, [GRADING_FLAG], { env: {}, execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  let isOver = false;
  const stop = () => {
    isOver = true;
    child.kill('SIGKILL');
  };
  const end = new Promise<GradingEnd>((resolve) => {
    let [seconds, atLastResult] = [0, 0];
    const finish = (unfinished: string | null) => {
      stop();
      resolve({ unfinished, seconds });
    };
    child.on('message', (report: Report & { readonly seconds: number }) => {
      if (isOver) return;
      ({ seconds } = report);
      if ('end' in report) return finish(report.end);
      if ('progress' in report) return watcher.onProgress?.(report.progress);
      watcher.onResult(report.result, seconds - atLastResult);
      atLastResult = seconds;
    });
    child.on('error', ({ message }) => finish(`The process that judges it failed: ${message}.`));
    child.on('close', (code, signal) => finish(`The process that judged it ended early, with ${signal ?? code}.`));
    child.once('spawn', () => child.send({ order, maxSeconds } satisfies Job));
  });
  return { end, stop };
}

export const isGradingProcess = (): boolean => !isMainThread || process.argv[2] === GRADING_FLAG;

/**
 * The process's main thread only enforces limits. A worker does the grading, since only a worker's stack size can be
 * set.
 */
export async function serveGrading<Order>(
  program: string,
  grade: (order: Order, listener: GradingListener) => Promise<void>,
): Promise<void> {
  if (isMainThread) return void process.once('message', (job: Job) => supervise(program, job));
  const post = (report: Report) => parentPort?.postMessage(report);
  await grade(workerData as Order, {
    onResult: (result) => post({ result }),
    onProgress: (progress) => post({ progress }),
  });
  post({ end: null });
}

function supervise(program: string, { order, maxSeconds }: Job): void {
  const seconds = () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  };
  const send = (report: Report) => process.send?.({ ...report, seconds: seconds() });
  const resourceLimits = { maxOldGenerationSizeMb: MAX_HEAP_MB, stackSizeMb: STACK_MB };
  const worker = new Worker(program, { workerData: order, resourceLimits });
  worker.on('message', send);
  worker.on('error', ({ code, message }: NodeJS.ErrnoException) => {
    const isFull = code === 'ERR_WORKER_OUT_OF_MEMORY';
    send({ end: isFull ? `Judging it took more than ${MAX_HEAP_MB} MB of memory.` : `The judge failed: ${message}` });
  });
  setInterval(() => {
    if (seconds() > maxSeconds) send({ end: `It took more than ${maxSeconds} s of processor time.` });
  }, CHECK_EVERY_MS);
  // Nobody is waiting for the result any more.
  process.on('disconnect', () => process.exit());
}

import { Worker } from 'node:worker_threads';

/** A round takes about half a second. It's the processor's time, so that a busy laptop doesn't fail a good lab. */
const MAX_SECONDS = 5;

export const endlessLoopText = (when: string): string =>
  `The lab was still running here after ${MAX_SECONDS} seconds, ${when}. Look for a loop that never ends.`;

/**
 * Calls back once the time is up, even in the middle of an endless loop. Only a debugger in another thread can interrupt
 * a loop like that. The callback gets an error with the loop on its stack, and has to end the process.
 *
 * @returns a function that starts the time anew
 */
export function watchForEndlessLoops(onLoop: (error: Error) => never): () => void {
  Error.stackTraceLimit = 100;
  Object.assign(globalThis, { onTimeUp: () => onLoop(new Error()) });
  const restartCount = new Int32Array(new SharedArrayBuffer(4));
  const watchdog = `
    const { workerData: restartCount } = process.getBuiltinModule('node:worker_threads');
    const session = new (process.getBuiltinModule('node:inspector').Session)();
    session.connectToMainThread();
    let [seenCount, start] = [0, process.cpuUsage()];
    setInterval(() => {
      if (restartCount[0] !== seenCount) [seenCount, start] = [restartCount[0], process.cpuUsage()];
      if (process.cpuUsage(start).user > ${MAX_SECONDS}e6) session.post('Runtime.evaluate', { expression: 'onTimeUp()' });
    }, 200);`;
  new Worker(watchdog, { eval: true, workerData: restartCount }).unref();
  return () => void Atomics.add(restartCount, 0, 1);
}

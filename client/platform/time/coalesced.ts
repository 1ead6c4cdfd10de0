import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Timers } from './timers.ts';

/**
 * Returns a function that schedules `run` once, however often it's called meanwhile. If `run` returns true, it's
 * scheduled again.
 */
export function coalesced(timers: Pick<Timers, 'after'>, waitMs: () => Milliseconds, run: () => boolean): () => void {
  let isScheduled = false;
  const request = (): void => {
    if (isScheduled) return;
    isScheduled = true;
    timers.after(waitMs(), () => {
      isScheduled = false;
      if (run()) request();
    });
  };
  return request;
}

/** Between two steps of long work, the page's other tasks get this long. */
const STEP_GAP_MS: Milliseconds = 10;

/** Returns a function that has `step` called again and again, until that returns false. */
export const inSteps = (timers: Pick<Timers, 'after'>, step: () => boolean): (() => void) =>
  coalesced(timers, () => STEP_GAP_MS, step);

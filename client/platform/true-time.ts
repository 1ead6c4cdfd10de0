import type { Milliseconds } from '#src/vocabulary.ts';

/** Unaffected by faults of the node's clocks. */
export function trueTime(): Milliseconds {
  return performance.timeOrigin + performance.now();
}

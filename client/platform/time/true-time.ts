import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The real time since 1970, which faults of the node's clocks don't affect. */
export function trueTime(): Milliseconds {
  return performance.timeOrigin + performance.now();
}

import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The device's time since 1970. It's ‘true’ in that the skew and drift which a teacher injects don't affect it. */
export function trueTime(): Milliseconds {
  return performance.timeOrigin + performance.now();
}

import type { Milliseconds } from '#src/node/vocabulary.ts';

/** A measured duration, rounded: '8 ms', '0.4 ms', '3.4 s', '2 min'. */
export function roundedDuration(ms: Milliseconds): string {
  if (ms < 1) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  return `${Math.floor(ms / 60_000)} min`;
}

/** '10:42:07.310', in local time. */
export function timeOfDay(wallClockMs: Milliseconds): string {
  const date = new Date(wallClockMs);
  return `${date.toTimeString().slice(0, 8)}.${String(date.getMilliseconds()).padStart(3, '0')}`;
}

/** '10:42:07', for a running clock. */
export function timeToTheSecond(wallClockMs: Milliseconds): string {
  return timeOfDay(wallClockMs).slice(0, -4);
}

/** '10:42' */
export function timeToTheMinute(wallClockMs: Milliseconds): string {
  return timeToTheSecond(wallClockMs).slice(0, -3);
}

import type { Milliseconds } from '#src/node/vocabulary.ts';

/** '8 ms', '0.4 ms', '3.4 s', '2 min'. */
export function duration(ms: Milliseconds): string {
  if (ms < 1) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  return `${Math.floor(ms / 60_000)} min`;
}

/** '10:42:07.310', in local time. */
export function timeOfDay(wall: Milliseconds): string {
  const at = new Date(wall);
  return `${at.toTimeString().slice(0, 8)}.${String(at.getMilliseconds()).padStart(3, '0')}`;
}

/** '10:42:07', for a running clock. */
export function secondOfDay(wall: Milliseconds): string {
  return timeOfDay(wall).slice(0, -4);
}

/** '10:42' */
export function minuteOfDay(wall: Milliseconds): string {
  return secondOfDay(wall).slice(0, -3);
}

import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The ticks and labels of a time axis. */

/** Maps times to pixels. `from` and `to` are the visible period. */
export interface TimeAxis {
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  x(at: Milliseconds): number;
}

/** The intervals that ticks can be apart. Beyond the last, they're a whole number of hours apart. */
const TICK_STEPS_MS: readonly Milliseconds[] = [
  0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000,
  300_000, 600_000, 900_000, 1_800_000, 3_600_000,
];

const HOUR_MS: Milliseconds = 3_600_000;

/** The smallest distance between two ticks, so that their labels don't touch. */
const MIN_TICK_GAP_PX = 90;

/** The ticks in the visible period. `start` is labelled 0, and there are no ticks before it. */
export function ticksOf(layout: TimeAxis, start: Milliseconds) {
  const { from, to } = layout;
  const pxPerMs = (layout.x(to) - layout.x(from)) / (to - from);
  const wholeHoursMs = () => HOUR_MS * Math.ceil(MIN_TICK_GAP_PX / (HOUR_MS * pxPerMs));
  const stepMs = TICK_STEPS_MS.find((ms) => ms * pxPerMs >= MIN_TICK_GAP_PX) ?? wholeHoursMs();
  const firstTick = Math.ceil(Math.max(0, from - start) / stepMs);
  const isLabelledInMs = stepMs < 100 && to - start <= 1_000;
  const ticks = Array.from({ length: Math.max(0, Math.floor((to - start) / stepMs) - firstTick + 1) }, (_, i) => {
    const elapsedMs = (firstTick + i) * stepMs;
    const label = isLabelledInMs
      ? `${Number(elapsedMs.toFixed(1))} ms`
      : formatElapsed(elapsedMs, stepMs).replace('.0 s', ' s');
    return { x: layout.x(start + elapsedMs), label };
  });
  // On an axis that isn't linear, some ticks are too close to the one before.
  let previousX = -Infinity;
  return ticks.filter(({ x }) => {
    if (x - previousX < MIN_TICK_GAP_PX / 2) return false;
    previousX = x;
    return true;
  });
}

/** '12 s', '12.40 s', '2:05', '1:02:05', with as many decimals as it takes to tell times `stepMs` apart. */
export function formatElapsed(elapsedMs: Milliseconds, stepMs: Milliseconds): string {
  if (elapsedMs < 0) return `−${formatElapsed(-elapsedMs, stepMs)}`;
  const decimals = Math.max(0, Math.ceil(3 - Math.log10(stepMs)));
  const seconds = Number((elapsedMs / 1_000).toFixed(decimals));
  if (seconds < 60) return `${seconds.toFixed(decimals)} s`;
  const secondsText = (seconds % 60).toFixed(decimals).padStart(decimals === 0 ? 2 : decimals + 3, '0');
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
  return hours === 0 ? `${minutes}:${secondsText}` : `${hours}:${String(minutes).padStart(2, '0')}:${secondsText}`;
}

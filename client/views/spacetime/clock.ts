import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { DiagramLayout } from './arrows.ts';

const STEPS: readonly Milliseconds[] = [
  0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000,
  300_000, 600_000, 900_000, 1_800_000, 3_600_000,
];

const HOUR: Milliseconds = 3_600_000;

/** The smallest distance between two ticks, so that their labels don't touch. */
const TICK_PX = 90;

/** The ticks of a time axis. `start` is labelled 0, and there are no ticks before it. */
export function ticksOf(layout: DiagramLayout, start: Milliseconds) {
  const { from, to } = layout;
  const pxPerMs = (layout.x(to) - layout.x(from)) / (to - from);
  const hours = () => HOUR * Math.ceil(TICK_PX / (HOUR * pxPerMs));
  const step = STEPS.find((each) => each * pxPerMs >= TICK_PX) ?? hours();
  const first = Math.ceil(Math.max(0, from - start) / step);
  const isShort = step < 100 && to - start <= 1_000;
  const ticks = Array.from({ length: Math.max(0, Math.floor((to - start) / step) - first + 1) }, (_, i) => {
    const sinceMs = (first + i) * step;
    const label = isShort ? `${Number(sinceMs.toFixed(1))} ms` : clockLabel(sinceMs, step).replace('.0 s', ' s');
    return { x: layout.x(start + sinceMs), label };
  });
  // On an axis that draws quiet times shorter, some ticks are too close to the one before.
  let last = -Infinity;
  return ticks.filter(({ x }) => {
    if (x - last < TICK_PX / 2) return false;
    last = x;
    return true;
  });
}

/** '12 s', '12.40 s', '2:05', '1:02:05', with as many decimals as `step` needs. */
export function clockLabel(sinceMs: Milliseconds, step: Milliseconds): string {
  if (sinceMs < 0) return `−${clockLabel(-sinceMs, step)}`;
  const decimals = Math.max(0, Math.ceil(3 - Math.log10(step)));
  const seconds = Number((sinceMs / 1_000).toFixed(decimals));
  if (seconds < 60) return `${seconds.toFixed(decimals)} s`;
  const rest = (seconds % 60).toFixed(decimals).padStart(decimals === 0 ? 2 : decimals + 3, '0');
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
  return hours === 0 ? `${minutes}:${rest}` : `${hours}:${String(minutes).padStart(2, '0')}:${rest}`;
}

import type { TraceEvent } from '#src/node/trace/event.ts';
import type { SpaceTimeView } from './space-time.svelte.ts';

export const SPACE_TIME_KEYS = [
  { key: 'Space', does: 'stop the picture, or follow what happens' },
  { key: '.', does: 'step to the next event' },
  { key: ',', does: 'step to the previous one' },
  { key: '← →', does: 'along a lifeline; without a selection, through time' },
  { key: '↑ ↓', does: 'to the line above or below' },
  { key: '+ −', does: 'more or less detail' },
  { key: 'Home End', does: 'to the beginning, or to now' },
] as const;

/** True if the key did something. */
export function handleKey(key: string, view: SpaceTimeView, selected: TraceEvent | null): boolean {
  const direction = ['.', 'ArrowRight', 'ArrowDown'].includes(key) ? 1 : -1;
  const isSideways = key === 'ArrowLeft' || key === 'ArrowRight';
  if (key === ' ') view.follow(!view.following);
  else if (key === '.' || key === ',') view.step(direction);
  else if (isSideways && selected) view.step(direction, [selected.node]);
  else if (isSideways) view.scrollBy((-direction * view.width) / 5);
  else if (selected && key.startsWith('Arrow')) view.stepAcross(direction);
  else if (selected && key === 'Escape') view.select(null);
  else if (key === '+' || key === '=') view.zoomBy(1);
  else if (key === '-') view.zoomBy(-1);
  else if (key === 'Home') view.scrollBy(Infinity);
  else if (key === 'End') view.follow(true);
  else return false;
  return true;
}

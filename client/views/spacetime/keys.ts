import type { TraceEvent } from '#src/node/trace/event.ts';
import type { SpaceTimeView } from './space-time.svelte.ts';

/** The keyboard shortcuts of the space-time diagram, as the help dialog lists them. */
export const SPACE_TIME_KEYS = [
  { key: 'Space', action: 'stop the picture, or follow what happens' },
  { key: '.', action: 'step to the next event' },
  { key: ',', action: 'step to the previous one' },
  { key: '← →', action: 'along a lifeline; without a selection, through time' },
  { key: '↑ ↓', action: 'to the line above or below' },
  { key: '+ −', action: 'more or less detail' },
  { key: 'Home End', action: 'to the beginning, or to now' },
] as const;

/** This many presses of an arrow key scroll by the diagram's width. */
const PRESSES_PER_WIDTH = 5;

/** Carries out a shortcut. Returns false if the key isn't one. */
export function handleKey(key: string, view: SpaceTimeView, selected: TraceEvent | null): boolean {
  const direction = ['.', 'ArrowRight', 'ArrowDown'].includes(key) ? 1 : -1;
  const isSideways = key === 'ArrowLeft' || key === 'ArrowRight';
  if (key === ' ') view.followPresent(!view.isFollowingPresent);
  else if (key === '.' || key === ',') view.stepToEvent(direction);
  else if (isSideways && selected) view.stepToEvent(direction, [selected.node]);
  else if (isSideways) view.scrollBackByPx((-direction * view.width) / PRESSES_PER_WIDTH);
  else if (selected && key.startsWith('Arrow')) view.stepToRow(direction);
  else if (selected && key === 'Escape') view.select(null);
  else if (key === '+' || key === '=') view.zoomInBySteps(1);
  else if (key === '-') view.zoomInBySteps(-1);
  else if (key === 'Home') view.scrollBackByPx(Infinity);
  else if (key === 'End') view.followPresent(true);
  else return false;
  return true;
}

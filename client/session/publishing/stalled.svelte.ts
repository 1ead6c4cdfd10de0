/**
 * Tracks which sources of a page's data have stalled, because making their latest snapshot threw. Snapshots are made in
 * a timer, where no error boundary catches that. The page would silently go on showing old data, so `Page.svelte` reads
 * this list and warns that it's out of date.
 */

interface SnapshotSource {
  publishNextFrame(): void;
}

let stalled = $state.raw<readonly SnapshotSource[]>([]);

export const stalledSources = (): readonly SnapshotSource[] => stalled;

export function setStalled(source: SnapshotSource, isStalled: boolean): void {
  if (stalled.includes(source) !== isStalled)
    stalled = isStalled ? [...stalled, source] : stalled.filter((other) => other !== source);
}

/**
 * Tracks which sources of a page's data have stalled, because making their latest snapshot threw. Snapshots are made in
 * a timer, where no error boundary catches that. The page would silently go on showing old data, so `Page.svelte` reads
 * this list and warns that it's out of date.
 */

interface SnapshotSource {
  /** Makes another snapshot in the next frame. */
  publishNextFrame(): void;
}

/** The sources whose latest snapshot has failed. */
let sources = $state.raw<readonly SnapshotSource[]>([]);

export const stalledSources = (): readonly SnapshotSource[] => sources;

export function setStalled(source: SnapshotSource, isStalled: boolean): void {
  if (sources.includes(source) !== isStalled)
    sources = isStalled ? [...sources, source] : sources.filter((other) => other !== source);
}

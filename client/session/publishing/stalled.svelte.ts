/**
 * Snapshots are made in a timer, where no `Boundary` sees them throw. Without a word, the page would go on showing the
 * last one as if it were the present, so `Page.svelte` says that it's out of date.
 */

interface Source {
  /** Makes another snapshot in the next frame. */
  publishNextFrame(): void;
}

/** The sources whose latest snapshot has failed. */
let sources = $state.raw<readonly Source[]>([]);

export const stalledSources = (): readonly Source[] => sources;

export function setStalled(source: Source, isStalled: boolean): void {
  if (sources.includes(source) !== isStalled)
    sources = isStalled ? [...sources, source] : sources.filter((other) => other !== source);
}

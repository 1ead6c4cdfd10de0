/**
 * Something that makes snapshots for a page. That happens in a timer, where no `Boundary` catches an error. The page
 * would silently go on showing the last snapshot, so `Page.svelte` warns that it's out of date.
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

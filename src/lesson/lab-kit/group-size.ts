import type { DefinedLab } from './kinds.ts';

/** What follows from a lab's `group.size`. */

interface Sized {
  readonly group: Pick<DefinedLab['group'], 'size'>;
}

/** The whole class is one group, over the links that it has anyway. */
export const playsOverOverlay = ({ group }: Sized): boolean => group.size === 'whole class';

export const hasFixedSize = (lab: Sized): boolean => lab.group.size !== undefined && !playsOverOverlay(lab);

/** The sizes that the lab sets, which are used in rotation. Empty if the size of the class decides. */
export function fixedSizesOf({ group: { size } }: Sized, settings: object): readonly number[] {
  if (typeof size === 'function') return size(settings);
  return typeof size === 'number' ? [size] : [];
}

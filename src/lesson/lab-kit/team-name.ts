import type { NodeId } from '../../node/vocabulary.ts';

/**
 * The name of this node's group in a lab, such as ‘Pair 3’. Null if the class is one group, or the node only watches.
 *
 * @param hasFixedSizes whether the lab is made for pairs or small groups, and not for a whole class
 */
export function teamNameOf(groups: readonly (readonly NodeId[])[], id: NodeId, hasFixedSizes: boolean): string | null {
  const index = groups.findIndex((group) => group.includes(id));
  if (index === -1 || groups.length === 1) return null;
  const fixedSizeNoun = groups[index]!.length === 2 ? 'Pair' : 'Group';
  return `${hasFixedSizes ? fixedSizeNoun : 'Team'} ${index + 1}`;
}

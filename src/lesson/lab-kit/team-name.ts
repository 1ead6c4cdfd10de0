import type { NodeId } from '../../node/vocabulary.ts';

/**
 * What the projector and the phones call this node's group. Null if the class plays as one, or the node only watches.
 *
 * @param hasFixedSizes whether the lab is made for pairs or small groups, and not for a whole class
 */
export function teamNameOf(groups: readonly (readonly NodeId[])[], id: NodeId, hasFixedSizes: boolean): string | null {
  const index = groups.findIndex((group) => group.includes(id));
  if (index === -1 || groups.length === 1) return null;
  const smallKind = groups[index]!.length === 2 ? 'Pair' : 'Group';
  return `${hasFixedSizes ? smallKind : 'Team'} ${index + 1}`;
}

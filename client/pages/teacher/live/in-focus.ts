import type { NodeId } from '#src/node/vocabulary.ts';
import { otherEnd } from '#src/room/live/hops.ts';
import type { LiveClass } from '#src/room/live/live-class.ts';
import type { Selection } from '../../../views/stage/stage-state.svelte.ts';

export const neighboursOf = ({ links }: LiveClass, id: NodeId): NodeId[] =>
  links.flatMap((link) => (link.ends.includes(id) ? otherEnd(link, id) : []));

/** Whose messages the diagram shows while the teacher looks closer: a link's two ends, or a node between its neighbours. */
export function inFocusOf(
  live: LiveClass,
  { direction, nodes: [id] }: Selection,
  nameOf: (id: NodeId) => string | undefined,
): { readonly title: string; readonly ids: readonly NodeId[] } | null {
  if (direction)
    return { title: `${nameOf(direction.from)} and ${nameOf(direction.to)}`, ids: [direction.from, direction.to] };
  if (id === undefined) return null;
  const neighbours = neighboursOf(live, id);
  return { title: `${nameOf(id)}’s neighbours`, ids: neighbours.toSpliced(Math.floor(neighbours.length / 2), 0, id) };
}

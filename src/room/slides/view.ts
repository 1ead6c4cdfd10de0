import type { Actor, Arrow, Panel } from './slide.ts';

/** What one node can see of a picture. Two worlds in which that is the same are indistinguishable to it. */

export const hasArrived = ({ fate }: Arrow): boolean => fate !== 'lost' && fate !== 'flying';

export const canSee = (id: string, arrow: Arrow): boolean =>
  arrow.from === id || (arrow.to === id && hasArrived(arrow));

export function actorsIn({ picture }: Panel): readonly Actor[] {
  if (picture.kind === 'stage') return picture.rows.flat();
  return picture.kind === 'time' ? picture.lanes.map(({ actor }) => actor) : [];
}

export const arrowsIn = ({ picture }: Panel): readonly Arrow[] =>
  picture.kind === 'stage' || picture.kind === 'time' ? picture.arrows : [];

/** A node knows itself, what it has sent and what has reached it, but not what became of its own messages. */
function viewOf(panel: Panel, id: string): string | null {
  const self = actorsIn(panel).find((actor) => actor.id === id);
  const messages = arrowsIn(panel)
    .filter((arrow) => canSee(id, arrow))
    .map(({ from, to, carries }) => [from, to, carries]);
  return self ? JSON.stringify([self, messages]) : null;
}

export function looksTheSame([one, other]: readonly Panel[], id: string): boolean {
  if (!one || !other) return false;
  const view = viewOf(one, id);
  return view !== null && view === viewOf(other, id);
}

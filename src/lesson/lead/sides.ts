import type { NodeId } from '../../node/vocabulary.ts';
import { type ClassRound, MAX_SIDE_SIZE } from '../../room/activity/class-round.ts';
import { sideOf } from '../lab-kit/class-play.ts';
import { type Attendee, isAttending } from './presence.ts';

/** Who stands on which side of a class lab's wall. */

type Sides = ClassRound['sides'];

export const NO_SIDES: Sides = { blue: [], pink: [] };

/** A side is too small if it has less than this share of those who are awake. */
const MIN_SIDE_SHARE = 0.2;

/** Everybody stays on the side that they had in the lab before, unless one side has become too small. */
export function sidesFor(nodes: readonly Attendee[], before: Sides): Sides {
  const stillHere = (side: readonly NodeId[]) => side.filter((id) => nodes.some((node) => node.id === id));
  const awake = nodes.filter(isAttending);
  const canStay = Object.values(before).every(
    (side) => awake.filter(({ id }) => side.includes(id)).length >= MIN_SIDE_SHARE * awake.length,
  );
  return withLatecomers(nodes, canStay ? { blue: stillHere(before.blue), pink: stillHere(before.pink) } : NO_SIDES);
}

/**
 * Gives each node a side, those who are awake first. Returns the same object if all have one. Pink gets about three
 * nodes in seven: it saves last, and the longer list mustn't seem to win.
 */
export function withLatecomers(nodes: readonly Attendee[], sides: Sides): Sides {
  const countOn = (side: readonly NodeId[]) => nodes.filter(({ id }) => side.includes(id)).length;
  return nodes
    .filter(({ id }) => sideOf({ sides }, id) === null)
    .sort((a, b) => +isAttending(b) - +isAttending(a))
    .reduce((before, { id }) => {
      const side = 4 * countOn(before.pink) + 1 < 3 * countOn(before.blue) ? 'pink' : 'blue';
      return before[side].length < MAX_SIDE_SIZE ? { ...before, [side]: [...before[side], id] } : before;
    }, sides);
}

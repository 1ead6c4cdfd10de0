import type { Move } from './moves.ts';
import { isSharedThing, type ThingId, type ThingName } from './things.ts';

/**
 * How a thing on an engine's list differs from what the class has meant:
 *
 *     missing     its owner's last move put it on, yet it's gone
 *     back        its owner's last move took it off, yet it's there
 *     duplicate   each copy after the first
 *     not given   it would be missing or back, but the engine never got that move, so it isn't to blame
 */
export const WRONG_MARKS = ['missing', 'back', 'duplicate', 'not given'] as const;
export type WrongMark = (typeof WRONG_MARKS)[number];
export type ThingMark = 'right' | WrongMark;

export interface MarkedThing {
  readonly thing: ThingId;
  readonly name: ThingName;
  readonly mark: ThingMark;
}

export interface MarkedList {
  /** In the engine's order, with each copy. */
  readonly present: readonly MarkedThing[];
  /** The things that belong on the list, but aren't there. */
  readonly absent: readonly MarkedThing[];
}

/** @param lastMoves each owner's last move of their own thing */
export function markedList(
  things: readonly ThingId[],
  lastMoves: ReadonlyMap<ThingId, Move>,
  wasGiven: (move: Move) => boolean,
): MarkedList {
  const earlier = new Set<ThingId>();
  const present = things.map((thing): MarkedThing => {
    const isDuplicate = earlier.has(thing);
    earlier.add(thing);
    if (isSharedThing(thing)) return { thing, name: thing, mark: isDuplicate ? 'duplicate' : 'right' };
    // A thing is only on a list after a move of its owner.
    const move = lastMoves.get(thing)!;
    const mark = move.kind === 'on' ? 'right' : wasGiven(move) ? 'back' : 'not given';
    return { thing, name: move.name, mark: isDuplicate ? 'duplicate' : mark };
  });
  const absent = [...lastMoves.values()]
    .filter(({ kind, thing }) => kind === 'on' && !earlier.has(thing))
    .map((move): MarkedThing => ({
      thing: move.thing,
      name: move.name,
      mark: wasGiven(move) ? 'missing' : 'not given',
    }));
  return { present, absent };
}

export const countOf = ({ present, absent }: MarkedList, mark: ThingMark): number =>
  [...present, ...absent].filter((each) => each.mark === mark).length;

import type { Milliseconds } from '../../node/vocabulary.ts';
import { type BoardAction, type Edit, MAX_POSITION } from '../merge/edit.ts';
import {
  isOwnThingName,
  isSharedThing,
  type OwnThingName,
  type SharedThing,
  type ThingId,
  type ThingName,
} from './things.ts';

/**
 * The three moves of the live class's list. Each deletes every copy of one thing that its author's replica has. `on`
 * then inserts one at the end, and `front` one at the front.
 *
 * Invariant: `on` and `off` can't name a classmate's thing, because their thing is their author's.
 */
export type Intent =
  { readonly kind: 'on' | 'off'; readonly name: OwnThingName } | { readonly kind: 'front'; readonly name: SharedThing };

export interface Move {
  readonly kind: Intent['kind'];
  readonly name: ThingName;
  readonly thing: ThingId;
  /** The edit of the board that carries it. */
  readonly edit: Edit;
}

/** An honest phone makes one move in this time. With a shorter wait, the lists change faster than anybody can read them. */
export const MOVE_EVERY_MS: Milliseconds = 5_000;

const LIST_KEY = 'things';

export function actionOf({ kind, name }: Intent): BoardAction {
  if (kind === 'off') return { do: 'remove', key: LIST_KEY, item: name };
  return { do: 'insert', key: LIST_KEY, position: kind === 'front' ? 0 : MAX_POSITION, item: name };
}

/** Null for any other edit, which only a student's console makes. */
export function moveOf(edit: Edit): Move | null {
  const { action, author } = edit;
  if (action.key !== LIST_KEY || (action.do !== 'insert' && action.do !== 'remove')) return null;
  const name = action.item;
  if (isOwnThingName(name)) return { kind: action.do === 'insert' ? 'on' : 'off', name, thing: author.node, edit };
  return isSharedThing(name) && action.do === 'insert' ? { kind: 'front', name, thing: name, edit } : null;
}

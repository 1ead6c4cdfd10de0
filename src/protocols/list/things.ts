import type { NodeId } from '../../node/vocabulary.ts';

/** The things on the live class's list. They're pictures, so a thing fits on a link, and nobody can write an insult. */

/** These never leave the list, and anybody may move one to the front. A new list has them in this order. */
export const SHARED_THINGS = ['pizza', 'guitar', 'umbrella'] as const;
export type SharedThing = (typeof SHARED_THINGS)[number];

/** The lead deals these to the students, in this order. In a hall they repeat, but each thing is still one student's. */
export const OWN_THING_NAMES = [
  'cake',
  'bike',
  'key',
  'fish',
  'rocket',
  'flower',
  'apple',
  'book',
  'mug',
  'tent',
  'anchor',
  'bell',
  'boat',
  'camera',
  'carrot',
  'gift',
  'hammer',
  'lamp',
  'shirt',
  'star',
  'car',
  'tree',
  'plane',
  'trophy',
  'moon',
  'flag',
  'cactus',
  'ball',
  'balloon',
  'burger',
  'pencil',
  'sofa',
  'trumpet',
  'mushroom',
  'magnet',
  'hat',
  'shoe',
  'ladder',
  'robot',
  'train',
  'bed',
  'snowman',
  'puzzle',
  'feather',
  'tractor',
  'cherry',
  'ice cream',
  'die',
] as const;
export type OwnThingName = (typeof OWN_THING_NAMES)[number];

export type ThingName = SharedThing | OwnThingName;

/** What the engines store of a thing: the name of a shared one, or else the id of its owner's node. */
export type ThingId = SharedThing | NodeId;

export const isSharedThing = (id: unknown): id is SharedThing => SHARED_THINGS.includes(id as SharedThing);

export const isOwnThingName = (name: unknown): name is OwnThingName => OWN_THING_NAMES.includes(name as OwnThingName);

/** @param number a seat's `thing` */
export const ownThingName = (number: number): OwnThingName => OWN_THING_NAMES[number % OWN_THING_NAMES.length]!;

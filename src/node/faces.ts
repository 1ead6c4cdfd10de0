import * as v from 'valibot';

/**
 * The animals whose pictures stand for nodes, in the order in which they're dealt. Heads come first, because whole bodies
 * blur when they're small. Each is also a default name, so it must be short, widely known, and no insult in a classroom.
 */
export const FACES = [
  'Fox',
  'Panda',
  'Koala',
  'Tiger',
  'Lion',
  'Owl',
  'Bear',
  'Wolf',
  'Rabbit',
  'Cat',
  'Hamster',
  'Mouse',
  'Zebra',
  'Penguin',
  'Parrot',
  'Octopus',
  'Dolphin',
  'Turtle',
  'Bee',
  'Giraffe',
  'Otter',
  'Eagle',
  'Swan',
  'Deer',
  'Lobster',
  'Duck',
  'Seal',
  'Llama',
  'Gecko',
  'Bison',
  'Dove',
  'Badger',
  'Leopard',
  'Shark',
  'Phoenix',
  'Squid',
  'Squirrel',
  'Peacock',
  'Flamingo',
  'Ladybird',
] as const;

export type Face = (typeof FACES)[number];

export const faceSchema = v.picklist(FACES, 'must be a face');

/** Whether this is a default name, with or without a number: ‘Otter’ or ‘Otter 2’. */
export const isDefaultName = (name: string): boolean => v.is(faceSchema, name.replace(/ \d+$/, ''));

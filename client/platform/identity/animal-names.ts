import { randomUnit } from '../random.ts';

/** Short, easy to tell apart when called across a room, and known from schoolbooks in many languages. */
export const ANIMALS = `
  Otter Heron Lynx Mole Wren Newt Ibex Tern Badger Crane Dingo Eagle Falcon Gecko Hare Iguana
  Jackal Koala Lemur Marten Ocelot Panda Quail Raven Seal Tapir Urchin Viper Walrus Yak Zebra
  Bison Camel Dove Elk Finch Gannet Hyena Jaguar Kiwi Llama Moose Ostrich Puffin Robin Stork
  Toad Vole Weasel Beaver Cobra Egret Ferret Gibbon Hornet Impala Kestrel Lark Magpie Nandu
  Oriole Python Rhino Swift
`
  .trim()
  .split(/\s+/);

export function animalName(taken: ReadonlySet<string>): string {
  const free = ANIMALS.filter((animal) => !taken.has(animal));
  if (free.length > 0) return free[Math.floor(randomUnit() * free.length)]!;
  for (let number = 2; ; number++) {
    const name = `${ANIMALS[Math.floor(randomUnit() * ANIMALS.length)]} ${number}`;
    if (!taken.has(name)) return name;
  }
}

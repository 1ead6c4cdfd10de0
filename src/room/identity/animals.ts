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

/** Whether this is one of the names that tabs are given. */
export const isAnimal = (name: string): boolean => ANIMALS.includes(name.replace(/ \d+$/, ''));
